package com.deblox.dockermod.features.deploys;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.compose.FileHosts;
import com.deblox.dockermod.features.ingress.LabelWarnings;
import com.deblox.dockermod.features.ingress.SitePlans;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks the domains of a deploy's services, and names their addresses at its end.
 */
record DeploySites(SitePlans plans, FileHosts hosts, DeployImages images) {

	/**
	 * Objects to a service that would not get the requests for its domains. An unchanged
	 * one only gets a warning.
	 */
	void check(DeployPlan plan, RequestContext context) {
		plan.model()
			.services()
			.forEach((name, service) -> findIgnoredLabels(name, service)
				.forEach((text) -> plan.findings().object(text)));
		plan.model().services().forEach((name, service) -> checkProtection(plan, name, service));
		findObstacles(services(plan, false, context), (name, text) -> plan.findings()
			.objectOrWarn(plan.goal().order().rollbackTo() == null && plan.steps()
				.stream()
				.noneMatch((step) -> step.service().equals(name) && step.is(DeployStep.Action.KEEP)), text));
	}

	/**
	 * Objects to a site whose password stands in the labels of another proxy. One that
	 * already runs so only gets a warning.
	 */
	private void checkProtection(DeployPlan plan, String name, JsonNode service) {
		ObjectNode labels = JsonNodeFactory.instance.objectNode();
		service.path("deploy").path("labels").forEachEntry(labels::set);
		service.path("labels").forEachEntry(labels::set);
		this.plans.findLostProtection(labels).ifPresent((reason) -> {
			// no container shows the labels below deploy
			boolean isBelowDeploy = this.plans.findLostProtection(service.path("labels")).isEmpty();
			boolean runsSo = plan.containers()
				.getOrDefault(name, List.of())
				.stream()
				.anyMatch((row) -> Stream.of(Labels.DOMAIN, Labels.MIDDLEWARES)
					.allMatch((label) -> row.label(label).equals(labels.path(label).asString("")))
						&& (isBelowDeploy || this.plans.findLostProtection(row.labels()).isPresent()));
			plan.findings().objectOrWarn(!runsSo, "The service " + name + " has a domain, and " + reason + ".");
		});
	}

	/** A site would lack its domain or its password without a word. */
	static Stream<String> findIgnoredLabels(String name, JsonNode service) {
		return Stream.concat(LabelWarnings.findMisspelled(service.path("labels"), " of the service " + name), Stream
			.of(Labels.DOMAIN, Labels.PORT, Labels.MIDDLEWARES)
			.filter((label) -> service.path("deploy").path("labels").has(label) && !service.path("labels").has(label))
			.map((label) -> "The label " + label + " of the service " + name
					+ " has no effect below deploy: move it to the labels of the service."));
	}

	/**
	 * Prints the address of each site once it gets requests.
	 * @throws DeployFailure if a new image or another project has brought an obstacle
	 * since the check, or if a site stays silent
	 */
	void finish(DeployRun run, ProjectContainers containers) {
		Map<String, SitePlans.Service> services = services(run.plan(), true, run.context());
		Deadline deadline = Deadline.in(SitePlans.START_TIME);
		List<ContainerSummary> rows = services.isEmpty() ? List.of()
				: run.current(containers.list(run.project(), run.context()));
		List<String> failures = new ArrayList<>();
		services.forEach((name, service) -> {
			List<String> addresses = this.plans.describe(service);
			List<String> ids = rows.stream()
				.filter((row) -> row.label(Labels.SERVICE).equals(name) && row.status().equals("running"))
				.map(ContainerSummary::id)
				.toList();
			if (!addresses.isEmpty() && !ids.isEmpty()) {
				this.plans.awaitRequests(ids, deadline)
					.ifPresentOrElse(
							(failure) -> failures
								.add("The service " + name + " gets no requests, because " + failure + "."),
							() -> addresses
								.forEach((address) -> run.progress().print("Site of " + name + ": " + address)));
			}
		});
		findObstacles(services, (name, text) -> {
			if (!run.plan().findings().objections().contains(text)
					&& !run.plan().findings().warnings().contains(text)) {
				failures.add(text);
			}
		});
		if (!failures.isEmpty()) {
			throw DeployFailure.partial(String.join("\n", failures) + "\nApart from that, the new version of "
					+ run.project().name() + " runs.", List.of());
		}
	}

	private void findObstacles(Map<String, SitePlans.Service> services, BiConsumer<String, String> report) {
		services.forEach((name, service) -> this.plans.findObstacles(service)
			.forEach((obstacle) -> report.accept(name,
					"The domain of the service " + name + " cannot work, because " + obstacle + ".")));
		services.forEach((name, service) -> services
			.forEach((otherName, other) -> SitePlans.findShared(service.domains(), other.domains())
				.filter((address) -> name.compareTo(otherName) < 0)
				.ifPresent((address) -> report.accept(name, "The services " + name + " and " + otherName
						+ " would share the requests for " + address + ": give one of them another domain or path."))));
	}

	/** Before its build, the image of a service can still expose other ports. */
	private Map<String, SitePlans.Service> services(DeployPlan plan, boolean isBuilt, RequestContext context) {
		Map<String, SitePlans.Service> services = new TreeMap<>();
		ProjectId project = plan.goal().project();
		plan.model().services().forEach((name, service) -> {
			UnaryOperator<String> label = (key) -> ComposeModel.text(service.path("labels").path(key));
			if (!label.apply(Labels.DOMAIN).isBlank()) {
				boolean spans = this.hosts.spans(plan.model(), service);
				boolean hasAddress = !service.path("network_mode")
					.asString("")
					.matches("host|none|(service|container):.*");
				services.put(name, new SitePlans.Service(
						Objects.toString(context.caller().ownerOfNew(label.apply(Caller.OWNER)), ""), project.name(),
						label.apply(Labels.DOMAIN), label.apply(Labels.PORT), label.apply(Labels.MIDDLEWARES),
						(isBuilt || !service.has("build"))
								? exposed(service, this.images.find(plan.model().imageOf(name), context)) : null,
						hasAddress ? (host) -> spans || host.equals(project.node()) : null));
			}
		});
		return services;
	}

	private static @Nullable List<String> exposed(JsonNode service, ImageDetails image) {
		return image.isMissing() ? null
				: Stream
					.of(image.config().path("ExposedPorts").propertyNames().stream(),
							service.path("expose").valueStream().map(ComposeModel::text),
							service
								.path("ports")
								.valueStream()
								.map((port) -> port.path("target").asString("") + "/"
										+ port.path("protocol").asString("tcp")))
					.flatMap(Function.identity())
					.toList();
	}

}
