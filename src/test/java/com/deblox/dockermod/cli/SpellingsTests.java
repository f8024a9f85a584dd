package com.deblox.dockermod.cli;

import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import com.deblox.dockermod.Slow;

import static org.assertj.core.api.Assertions.assertThat;

/** What users can type for a command, and what they are told if there is none. */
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

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					backups create --verify missing.tar        | backups verify missing.tar           | missing.tar
					certificates remove a.test --force         | certificates rm a.test --force       | Your certificate for a.test is removed.
					nodes undrain a                            | node undrain a                       | a takes new containers again.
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
	void bothSpellingsAskAndPrintTheSame(String one, String other, String meaning) {
		CommandResult expected = run(one);
		List<String> requests = List.copyOf(this.node.requests);
		assertThat(requests + expected.out() + expected.err()).contains(meaning).doesNotContain("--help");
		this.node.requests.clear();
		assertThat(run(other)).isEqualTo(expected);
		// where ls can be a project, the command names the cluster and looks for it
		this.node.requests.removeIf(
				(request) -> request.matches("GET /cluster/(containers.*|authority)") && !requests.contains(request));
		assertThat(this.node.requests).isEqualTo(requests);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			backups create run                | POST /cluster/backups
			backups create ls --dry-run       | POST /cluster/backups/preview
			certificates add LICENSE LICENSE  | has your certificate for a.test
			certificates renew a.test         | asks for a new certificate for a.test.
			certificates domains-ca           | of domains
			certificates cluster-ca           | BEGIN CERTIFICATE
			nodes register a                  | a is in the pool.
			""")
	void memberOfAFamilyGetsItsArguments(String command, String meaning) {
		CommandResult result = run(command);
		assertThat(this.node.requests + result.out() + result.err()).contains(meaning);
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			backup shop --stop                         | backups
			backup run                                 | backups
			backup deploy                              | backups
			restore shop.tar --replace                 | backups restore
			drain a --move                             | nodes drain
			undrain a                                  | nodes undrain
			rebalance                                  | nodes rebalance
			register a                                 | nodes register
			unregister a                               | nodes unregister
			authority                                  | certificates cluster-ca
			domains renew a.test                       | certificates renew
			domains authority                          | certificates domains-ca
			ingress add-certificate LICENSE LICENSE    | certificates add
			ingress remove-certificate a.test --force  | certificates remove
			""")
	void commandOutsideItsFamilySendsNothingAndSuggestsTheRightOne(String command, String meant) {
		CommandResult result = run(command);
		assertThat(result.status()).isEqualTo(ExitStatus.USAGE);
		assertThat(result.out()).isEmpty();
		assertThat(result.err()).startsWith("There is no command").contains("did you mean", "'" + meant + "'");
		assertThat(this.node.requests).isEmpty();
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
			.hasSizeLessThan(39);
	}

	private CommandResult run(String command) {
		return CommandResult.at(this.node, command.split(" ", -1));
	}

}
