package com.deblox.dockermod.cli;

import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Each released spelling keeps its meaning, and a newer one does the same. */
class SpellingsTests {

	private final FakeNode node = new FakeNode().cluster("lab", "secret")
		.json("/cluster/containers", "{\"containers\": []}")
		.json("/cluster/nodes/a/undrain", "{}")
		.json("/cluster/nodes/a/register", "{}")
		.json("/cluster/domains", "{}")
		.json("/cluster/ingress", "{}")
		.json("/cluster/domains/a.test/renew", "{}")
		.json("/cluster/domains/authority", "{\"certificate\": \"of domains\"}")
		.json("/cluster/ingress/certificates", "{\"names\": [\"a.test\"]}")
		.json("/cluster/ingress/certificates/a.test", "{}")
		.json("/cluster/projects/shop/deploys", "{\"deploys\": [{\"number\": 7, \"by\": \"ann\"}]}");

	@AfterEach
	void close() {
		this.node.close();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					backup shop --stop                         | backups create shop --stop           | POST /cluster/backups?stop=true
					backup run                                 | backups create run                   | POST /cluster/backups
					backup ls --dry-run                        | backups create ls --dry-run          | POST /cluster/backups/preview
					backup --verify missing.tar                | backups verify missing.tar           | missing.tar
					restore missing.tar                        | backups restore missing.tar          | missing.tar
					ingress add-certificate LICENSE LICENSE    | certificates add LICENSE LICENSE     | has your certificate for a.test
					ingress remove-certificate a.test --force  | certificates rm a.test --force       | Your certificate for a.test is removed.
					domains renew a.test                       | certificates renew a.test            | asks for a new certificate for a.test.
					domains authority                          | certificates domains-ca              | of domains
					authority                                  | certificates cluster-ca              | BEGIN CERTIFICATE
					drain a                                    | nodes drain a                        | POST /cluster/nodes/a/drain
					undrain a                                  | node undrain a                       | a takes new containers again.
					register a                                 | nodes register a                     | a is in the pool.
					unregister a                               | nodes unregister a                   | /cluster/nodes/a
					rebalance                                  | nodes rebalance                      | POST /cluster/rebalance
					rollback --list shop                       | history -p shop                      | NUMBER
					rollback --list -q shop                    | history ls -q --project shop         | 7
					rollback --show 7 shop                     | history 7 -p shop                    | Deploy 7 by ann
					rollback shop --dry-run                    | rollback -p shop --dry-run           | POST /cluster/projects/shop/rollback
					projects rm shop                           | projects rm -p shop                  | GET /cluster/projects/shop/files
					share shop                                 | share -p shop                        | POST /cluster/shares
					ps -f label=com.docker.compose.project=a   | ps -p a                              | GET /cluster/containers
					secret ls --project-name @pom.xml          | secret ls --project @pom.xml         | pom.xml
					share --list                               | share ls                             | GET /cluster/shares
					move --list -q                             | move ls -q                           | GET /cluster/moves
					failover                                   | failover ls                          | GET /cluster/restarts
					nodes -q ls                                | nodes list -q                        | GET /cluster/nodes
					domains                                    | domains ls                           | DOMAIN
					ingress                                    | ingress ls                           | GET /cluster/ingress
					problems                                   | problems ls                          | GET /cluster/problems
					limits                                     | limits ls                            | GET /cluster/limits
					audit                                      | audit ls                             | GET /cluster/audit
					backups --directory /nonexistent           | backups ls --directory /nonexistent  | backups setup
					""")
	void bothSpellingsAskAndPrintTheSame(String released, String newer, String meaning) {
		CommandResult expected = run(released);
		List<String> requests = List.copyOf(this.node.requests);
		assertThat(requests + expected.out() + expected.err()).contains(meaning).doesNotContain("--help");
		this.node.requests.clear();
		assertThat(run(newer)).isEqualTo(expected);
		// where ls can be a project, the command names the cluster and looks for it
		this.node.requests.removeIf(
				(request) -> request.matches("GET /cluster/(containers.*|authority)") && !requests.contains(request));
		assertThat(this.node.requests).isEqualTo(requests);
	}

	@ParameterizedTest
	@CsvSource({ "move ls, POST /cluster/moves?preview=true", "share ls, POST /cluster/shares" })
	void lsWhenProjectHasThatNameMeansTheProject(String command, String request) {
		this.node.json("/cluster/containers", "{\"total\": 1, \"containers\": [{\"name\": \"ls-web-1\"}]}");
		run(command);
		assertThat(this.node.requests).contains(request);
	}

	@ParameterizedTest
	@ValueSource(strings = { "backups -p shop create", "backups create shop --directory /backups",
			"rollback shop -p wiki", "history -p shop --to 1" })
	void runWhenOptionWouldBeIgnoredSendsNothing(String command) {
		assertThat(run(command).status()).isEqualTo(ExitStatus.USAGE);
		assertThat(this.node.requests).isEmpty();
	}

	@Test
	void helpListsDailyCommandsFirstAndEachFamilyOnce() {
		assertThat(run("help").lines()).filteredOn((line) -> line.matches(" {2}[a-z]+ {2,}[A-Z].*"))
			.map((line) -> line.strip().split(" ", -1)[0])
			.startsWith("deploy", "status", "logs")
			.doesNotContain("backup", "restore", "drain", "authority")
			.hasSizeLessThan(39);
		assertThat(run("help ingress").out()).doesNotContain("add-certificate");
		assertThat(run("help drain").out()).contains("'dockermod nodes drain' is the same command.");
	}

	private CommandResult run(String command) {
		return CommandResult.at(this.node, command.split(" ", -1));
	}

}
