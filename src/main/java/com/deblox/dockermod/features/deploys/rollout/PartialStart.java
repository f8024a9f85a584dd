package com.deblox.dockermod.features.deploys.rollout;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.compose.ComposeProgram;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.containers.ServiceHealth;
import com.deblox.dockermod.features.deploys.plan.DeployRun;

/**
 * Starts some services of a project that has no containers yet, with those that they
 * depend on. It is no deploy, because the node would finish a deploy after a crash, and
 * so start the other services too early.
 */
public record PartialStart(DeployRun run, ComposeCalls compose, ProjectContainers containers) {

	/**
	 * Starts the services, and removes the project's containers again if that or the work
	 * fails.
	 * @param work gets the containers once they run
	 */
	public void run(Set<String> services, Consumer<List<ContainerSummary>> work) {
		try {
			work.accept(start(services));
		}
		catch (RuntimeException ex) {
			try {
				call(Stream.of("down", "--timeout=1"));
			}
			catch (RuntimeException second) {
				// the caller finds the containers that are left
				ex.addSuppressed(second);
			}
			throw this.run.progress().conceal(ex);
		}
	}

	private List<ContainerSummary> start(Set<String> services) {
		Set<NodeName> hosts = ConcurrentHashMap.newKeySet();
		ServiceHealth health = this.containers.health(this.run.project(), Map.of(), this.run.context(),
				this.run.progress());
		this.compose.call(
				command(Stream.concat(Stream.of("up", "--detach", "--no-build", "--pull=never"), services.stream())),
				this.run.context().caller(), (next) -> (request) -> {
					EngineResponse response = next.execute(request);
					hosts.add(response.node());
					return response;
				}, this.run.progress()::printOfCompose);
		List<ContainerSummary> rows = this.containers
			.listAlsoOn(hosts.stream(), this.run.project(), this.run.context(), (lost) -> {
			})
			.stream()
			.filter((row) -> services.contains(row.label(Labels.SERVICE)))
			.toList();
		health.await(rows, this.run.progress());
		return rows;
	}

	private void call(Stream<String> words) {
		this.compose.call(command(words), this.run.context().caller(), UnaryOperator.identity(),
				this.run.progress()::printOfCompose);
	}

	private ComposeProgram.Command command(Stream<String> words) {
		return this.run.model().command(words.toArray(String[]::new));
	}

}
