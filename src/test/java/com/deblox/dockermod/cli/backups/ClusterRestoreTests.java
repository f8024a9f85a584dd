package com.deblox.dockermod.cli.backups;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

import com.deblox.dockermod.QuickRun;
import com.deblox.dockermod.Slow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Restores a cluster from the repository that a night has filled.
 */
class ClusterRestoreTests {

	private static final String RESTORE = "cluster restore fake:storage";

	private static final Map<String, String> DATA = Map.of("shop", "orders", "wiki", "pages");

	private final FakeBackupCluster lost = new FakeBackupCluster("old");

	private FakeBackupCluster cluster = new FakeBackupCluster("new");

	private BackupHost host;

	@BeforeEach
	void backUp(@TempDir Path home) throws IOException {
		this.lost.projects.putAll(DATA);
		this.lost.networks.add("outside");
		this.lost.ingressHosts.add("old");
		this.lost.secret = "swordfish";
		this.host = new BackupHost(home);
		this.host.connect(this.lost);
		this.host.run(0, "backups setup fake:storage");
		this.host.run(0, "backups run");
		this.host.nextNight();
		this.host.connect(this.cluster);
	}

	@AfterEach
	void close() {
		this.lost.close();
		this.cluster.close();
	}

	@Slow
	@Test
	void restoreBringsAllBackAndItsRepetitionKeepsNewData() {
		assertThat(this.host.run(0, RESTORE + " --dry-run")).containsPattern("shop .* new +would be restored");
		assertThat(this.cluster.steps).isEmpty();
		assertThat(this.cluster.secret).isEmpty();
		assertThat(this.host.run(0, RESTORE)).contains("new serves the domains", "The cluster is back");
		assertAllIsBack();
		this.cluster.projects.put("shop", "new orders");
		assertThat(this.host.run(0, RESTORE)).containsPattern("shop .* restored earlier");
		assertThat(this.cluster.projects).containsEntry("shop", "new orders");
	}

	@Slow
	@Test
	void restoreThatLosesItsNodeAtAnyRequestIsFinishedByItsRepetition() {
		this.host.run(0, RESTORE);
		// the last request only releases the lease
		int requests = this.cluster.node.requests.size() - 1;
		assertThat(requests).isGreaterThan(10);
		for (int answered = 0; answered < requests; answered += QuickRun.STRIDE) {
			this.cluster.close();
			this.cluster = new FakeBackupCluster("new");
			this.host.connect(this.cluster);
			AtomicInteger left = new AtomicInteger(answered);
			this.cluster.isDown = (request) -> left.getAndDecrement() <= 0;
			assertThat(this.host.run(3, RESTORE)).doesNotContain("The cluster is back");
			this.cluster.isDown = (request) -> false;
			this.cluster.holder = "";
			repeat();
			assertAllIsBack();
		}
	}

	/** The user decides about a project whose restore nobody has reported. */
	private void repeat() {
		Optional<String> unreported = this.cluster.projects.keySet()
			.stream()
			.filter((name) -> !this.cluster.restored.contains(name))
			.findFirst();
		unreported.ifPresent(
				(name) -> assertThat(this.host.run(4, RESTORE)).contains("Keep it with --skip 'project " + name + "'"));
		this.host.run(0, RESTORE + unreported.map(" --skip "::concat).orElse(""));
	}

	@Slow
	@Test
	void repetitionTakesTheSameBackupsAlthoughANightHasSavedAnEmptyNamesake() {
		this.cluster.refused.add("shop");
		assertThat(this.host.run(4, RESTORE)).containsPattern("shop .* failed").containsPattern("wiki .* restored");
		this.cluster.refused.clear();
		this.cluster.projects.put("shop", "");
		assertThat(this.host.run(4, "backups run --try")).contains("shop has not come back");
		assertThat(this.host.run(4, RESTORE)).containsPattern("shop .* exists");
		this.cluster.projects.remove("shop");
		this.host.run(0, RESTORE);
		assertAllIsBack();
	}

	@Test
	void restoreThatLosesItsLeaseBeginsNoFurtherProject() {
		this.cluster.isDown = (request) -> {
			if (request.endsWith("/restore")) {
				this.cluster.holder = "other";
			}
			return false;
		};
		assertThat(this.host.run(4, RESTORE)).contains("has ended early").containsPattern("wiki .* restored");
		assertThat(this.cluster.projects).containsOnlyKeys("wiki");
		assertThat(this.cluster.awaited).containsExactly("shop");
	}

	@Slow
	@Test
	void restoresNameTheNewerBackupThatTheyPassOver() {
		this.lost.projects.put("shop", "newer orders");
		this.lost.incomplete.add("shop");
		this.host.connect(this.lost);
		this.host.run(4, "backups run");
		String id = this.host.run(0, "backups -p shop -q").lines().toList().getLast();
		String advice = "'dockermod backups restore shop --at " + id + " --replace'";
		this.host.connect(this.cluster);
		assertThat(this.host.run(0, RESTORE + " --dry-run")).contains(advice);
		assertThat(this.host.run(0, RESTORE + " --dry-run --at yesterday")).doesNotContain("newest");
		assertThat(this.host.run(0, RESTORE)).contains(advice).containsOnlyOnce("(not the newest)");
		assertAllIsBack();
		this.host.env.put("RESTIC_REPOSITORY", "fake:storage");
		assertThat(this.host.run(0, "backups restore shop new --at latest")).contains(advice);
		assertThat(this.host.run(4, "backups restore shop new --at " + id)).contains("A volume is missing")
			.doesNotContain("newest");
		assertThat(this.cluster.projects).containsEntry("shop", "newer orders");
	}

	@Test
	void refusedIngressCostsNoProject() {
		this.cluster.node.error("/cluster/ingress/hosts", 409, "{\"error\": \"Port 80 is taken\"}");
		assertThat(this.host.run(4, RESTORE)).contains("Port 80 is taken").containsPattern("ingress .* incomplete");
		assertThat(this.cluster.projects).isEqualTo(DATA);
	}

	private void assertAllIsBack() {
		assertThat(this.cluster.projects).isEqualTo(DATA);
		assertThat(this.cluster.steps).containsOnlyOnce("restore shop", "restore wiki");
		assertThat(this.cluster.networks).containsExactly("outside");
		assertThat(this.cluster.ingressHosts).containsExactly("new");
		assertThat(this.cluster.secret).isEqualTo("swordfish");
		assertThat(this.cluster.awaited).isEmpty();
		assertThat(this.cluster.holder).isEmpty();
	}

}
