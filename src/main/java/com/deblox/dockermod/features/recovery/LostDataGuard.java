package com.deblox.dockermod.features.recovery;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.placement.ComposeProject;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.deploys.extensions.ProjectRecords;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.util.function.SingletonSupplier;

/**
 * Refuses what would start a service without the data that was lost with a host. A deploy
 * and a rollback learn that before their first change, and {@code --force} does not help,
 * because scripts always pass it. A job, a task and plain compose learn it at their
 * creates.
 */
public record LostDataGuard(LostParts parts, Holds holds, Locations locations,
		NodeName self) implements FeatureCheck, EngineFilter, ProjectRecords {

	private static final String CREATE_VOLUME = "POST /volumes/create";

	@Override
	public boolean checksRestores() {
		return false;
	}

	@Override
	public void checkPlan(Planned deploy) {
		ProjectName project = deploy.project().projectName();
		this.parts.checkRetired(project);
		BiConsumer<ComposeService, ComposeModel> check = (service, model) -> check(project, deploy.project().home(),
				service.name(),
				service.mounts()
					.filter((mount) -> mount.isVolume() && mount.hasSource())
					.map((mount) -> model.volume(mount.source()).name())
					.toList(),
				deploy.caller());
		deploy.model().allServices().forEach((service) -> check.accept(service, deploy.model()));
		deploy.model().tasks().forEach((name, model) -> check.accept(model.service(name), model));
	}

	@Override
	public List<String> checkResult(Planned deploy, Supplier<List<ContainerSummary>> containers,
			Consumer<String> output) {
		Supplier<List<ContainerSummary>> current = SingletonSupplier.of(containers)::obtain;
		this.parts.deployed(deploy.project().projectName(), deploy.project().home(),
				(service) -> !deploy.model().service(service).exists()
						|| current.get().stream().anyMatch((row) -> row.label(Labels.SERVICE).equals(service)));
		return List.of();
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /containers/create") || operation.name().equals(CREATE_VOLUME);
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		if (this.parts.open().findAny().isPresent()
				&& DockerFormat.readLeniently(request.body()) instanceof ObjectNode spec) {
			this.locations.nameOwner(spec, request.caller());
			ProjectName project = ProjectName.ofKey(ComposeProject.of(spec, request.caller()));
			if (!project.name().isEmpty() && request.caller().owns(project.owner())
					&& !this.holds.isRestoring(project.owner(), project.name())) {
				this.parts.checkRetired(project);
				CreateRequest create = new CreateRequest(spec);
				check(project, this.self, create.label(Labels.SERVICE), request.operation().name().equals(CREATE_VOLUME)
						? List.of(new VolumeDetails(spec).name()) : sourcesOf(create.settings()), request.caller());
			}
		}
		return next.execute(request);
	}

	private static List<String> sourcesOf(HostConfig settings) {
		return Stream
			.concat(settings.binds().stream().map((bind) -> bind.split(":", 2)[0]),
					settings.mounts().stream().map(MountRequest::source))
			.toList();
	}

	/** The service decides for a folder, because its path can change with the home. */
	private void check(ProjectName project, NodeName home, String service, List<String> volumes, Caller caller) {
		Stream<LostPart> own = this.parts.missedBy(project, home)
			.filter((part) -> part.missing()
				.stream()
				.anyMatch((data) -> data.services().contains(service)
						|| (data.isNamedVolume() && volumes.contains(data.source()))));
		Stream<LostPart> borrowed = this.parts.absent()
			.filter((part) -> !part.name().isEmpty() && !part.project().equals(project) && caller.owns(part.owner())
					&& part.missing()
						.stream()
						.anyMatch((data) -> data.isNamedVolume() && volumes.contains(data.source())
								&& !this.parts.hasReplacement(part, data)));
		Stream.concat(own, borrowed).findFirst().ifPresent((part) -> {
			throw new EngineException(ErrorCode.CONFLICT, null, LostParts.explain(part));
		});
	}

	@Override
	public void forget(ProjectName project) {
		this.parts.giveUp(project);
	}

}
