package com.deblox.dockermod.lab;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests on the lab's three hosts. Each begins with all of them up and empty.
 */
@Tag("lab")
public abstract class LabTests {

	public static final Lab lab = Lab.running();

	public static final LabNode node1 = lab.node("node1");

	public static final LabNode node2 = lab.node("node2");

	public static final LabNode node3 = lab.node("node3");

	private boolean broken;

	private List<OutageCheck> checks = List.of();

	/** Says that the test breaks something, so that it is repaired whatever happens. */
	public void breaks(String... verb) {
		this.broken = true;
		lab.run(verb);
	}

	/**
	 * Takes {@code node3} through one outage. Each step runs the checks in their order.
	 * @param failure the verb of {@code script/cluster} that starts the outage
	 * @param remedy the verb that ends it
	 */
	public void outage(String failure, String remedy, OutageCheck... checks) throws Exception {
		this.checks = List.of(checks);
		for (OutageCheck check : checks) {
			check.before();
		}
		breaks(failure, "node3");
		for (OutageCheck check : checks) {
			check.during();
		}
		lab.run(remedy, "node3");
		awaitWhole();
		for (OutageCheck check : checks) {
			check.after();
		}
	}

	@AfterEach
	public void repair() {
		try {
			if (this.broken) {
				lab.repair();
				awaitWhole();
				LabLosses.awaitReturns();
			}
		}
		finally {
			this.checks.forEach(OutageCheck::clean);
			this.checks = List.of();
		}
	}

	@BeforeEach
	void empty() {
		awaitWhole();
		LabLosses.giveUp();
		Person.revokeAll(node1);
		removeContainers();
		lab.nodes().forEach((node) -> await(30).until(() -> node.listedIds().isEmpty()));
		forgetProjects();
	}

	/**
	 * Forgets the deploys of earlier tests. A prune would spare their volumes, and a
	 * deploy under the same name would miss their data.
	 */
	public static void forgetProjects() {
		JsonNode listed = node1.send("GET", "/cluster/projects?all=true").json();
		for (String list : List.of("projects", "ofUsers")) {
			for (JsonNode project : listed.path(list)) {
				String owner = project.path("owner").asString();
				node1.send("DELETE", "/cluster/projects/" + project.path("name").asString() + "/files?node="
						+ project.path("dockerInstance").asString() + (owner.isEmpty() ? "" : "&owner=" + owner));
			}
		}
		forgetMounts();
	}

	/** A backup would miss the data that an earlier volume of the same name had. */
	public static void forgetMounts() {
		node1.send("DELETE", "/cluster/backups/mounts");
	}

	/** Removes all containers, on all hosts at the same time. */
	public static void removeContainers() {
		atOnce(Lab.NODES.size(), (i) -> {
			LabDaemon engine = lab.engines().get(i);
			engine.removeAll();
			return engine;
		});
	}

	/**
	 * Ends the failed deploys and backups of earlier tests, of which the doctor warns.
	 */
	public static void endProblems() {
		await(60).untilAsserted(() -> {
			List<JsonNode> left = new ArrayList<>();
			for (JsonNode problem : node1.send("GET", "/cluster/problems").json().path("problems")) {
				String kind = problem.path("kind").asString();
				if (kind.equals("deploy-failed") && !problem.has("owner")) {
					node1.send("DELETE", "/cluster/projects/" + problem.path("project").asString() + "/files?node="
							+ problem.path("dockerInstance").asString());
					left.add(problem);
				}
				else if (kind.equals("backup-failed")) {
					forgetProjects();
					lab.docker("node1", "volume", "prune", "-af");
					left.add(problem);
				}
				else if (problem.has("containerId")) {
					left.add(problem);
				}
			}
			assertThat(left).isEmpty();
		});
	}

	public static void awaitWhole() {
		for (LabNode node : lab.nodes()) {
			await(60).ignoreExceptions().alias(node.name() + " sees the whole cluster").untilAsserted(() -> {
				assertThat(Lab.NODES).map(node::stateOf).containsOnly("up");
				JsonNode list = node.list().json();
				assertThat(list.path("complete").asBoolean()).as("%s %s", list.path("error"), list.path("nodes"))
					.isTrue();
			});
		}
	}

	/**
	 * Waits up to the given time, but at least 30 seconds, because the machine can be
	 * slow. By default, Awaitility waits for an interval before it checks a condition.
	 * The intervals grow, because many checks start a program, which takes CPU time from
	 * the nodes.
	 */
	public static ConditionFactory await(int seconds) {
		return Awaitility.await()
			.atMost(Duration.ofSeconds(Math.max(seconds, 30)))
			.pollDelay(Duration.ZERO)
			.pollInterval((polls, previous) -> Duration.ofMillis(Math.min(50L * polls, 500)));
	}

	public static Set<String> idsOfEngines() {
		return lab.engines().stream().flatMap((engine) -> engine.ids().stream()).collect(Collectors.toSet());
	}

	/** Runs the calls concurrently, and returns all their results. */
	public static <T> List<T> atOnce(int times, IndexedCall<T> call) {
		try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
			List<Future<T>> pending = IntStream.range(0, times)
				.mapToObj((i) -> threads.submit((Callable<T>) () -> call.call(i)))
				.toList();
			List<T> results = new ArrayList<>();
			for (Future<T> one : pending) {
				results.add(one.get());
			}
			return results;
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException(ex.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	/** One of several concurrent calls. */
	public interface IndexedCall<T> {

		T call(int index) throws Exception;

	}

}
