package com.deblox.dockermod.features.problems;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.cluster.replication.ShardFixtures;
import com.deblox.dockermod.features.problems.Problem.Kind;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

class ProblemsCheckTests {

	private static final NodeName NODE = new NodeName("a");

	@ParameterizedTest
	@CsvSource({ "DISK_FULL, '', , 1", "RESTART_LOOP, c1, , 1", "DEPLOY_FAILED, '', , 1", "BACKUP_FAILED, '', ann, 1",
			"CHANGE_UNFINISHED, '', ann, 1", "RESTART_LOOP, c1, ann, 0", "DEPLOY_FAILED, '', ann, 0",
			"NODE_LOST, '', , 0", "CLONED, '', , 0", "CERTIFICATE_NEEDED, '', , 0" })
	void runWarnsOfWhatAdministratorsMustFixAndNoOtherCheckReports(Kind kind, String container, @Nullable String owner,
			int warnings) {
		assertThat(check(List.of(new Problem(kind, NODE, container, "shop", owner, 0, 0, "", "")))).hasSize(warnings);
	}

	@Test
	void runNamesTheReasonButNotTheOutput() {
		assertThat(check(List.of(new Problem(Kind.RESTART_LOOP, NODE, "c1", "web", null, 0, 3, "it ended", "secret"))))
			.containsExactly(Finding.warning("problems", "a",
					"web on a restarts again and again (3 restarts): it ended", "This began at 1970-01-01T00:00:00Z.",
					"find the cause with 'docker logs a/web', or remove the container"));
	}

	@Test
	void runWhenOneBackupServerIsLeftNamesTheCheckThatTheInstallerReads() {
		assertThat(check(List.of(Problem.of(Kind.BACKUP_HOST_LOST, NODE, Instant.EPOCH, "")))).map(Finding::check)
			.containsExactly("backup-host-lost");
	}

	@ParameterizedTest
	@CsvSource({ "DOMAIN_UNREACHABLE, shop.example.com", "CERTIFICATE_NEEDED, shop.example.com", "INGRESS_FAILING,",
			"DEPLOY_FAILED," })
	void shownToNamesTheSiteOfItsProblems(Kind kind, @Nullable String site) {
		assertThat(Problem.of(kind, NODE, "shop.example.com", "", Instant.EPOCH, "", "").shownTo(mock()).site())
			.isEqualTo(site);
	}

	@Test
	void runWhenThereAreManyListsTheMostSeriousAndCountsAll() {
		List<Problem> all = new ArrayList<>(Collections.nCopies(50, Problem.of(Kind.FAILED, NODE, Instant.EPOCH, "")));
		all.add(Problem.of(Kind.DISK_FULL, NODE, Instant.EPOCH, ""));
		assertThat(check(all)).map(Finding::what)
			.hasSize(ProblemsCheck.MOST + 1)
			.startsWith("a has a nearly full disk")
			.endsWith("The cluster has 51 such problems");
	}

	private static List<Finding> check(List<Problem> handedIn) {
		return new ProblemsCheck(new Problems(mock(), ShardFixtures.alone("a", Problem::node), mock(), mock(),
				() -> handedIn, Clock.systemUTC()))
			.run();
	}

}
