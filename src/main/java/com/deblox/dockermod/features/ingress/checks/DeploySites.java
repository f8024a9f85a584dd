package com.deblox.dockermod.features.ingress.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.SiteLabels;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.FileHosts;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.ingress.sites.IgnoredLabels;
import com.deblox.dockermod.features.projectfiles.Findings;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks the domains of a deploy's services, and names their addresses at its end.
 */
public record DeploySites(SitePlans plans, FileHosts hosts, SiteRisks risks) implements FeatureCheck {

	/** Reports the services that would not get the requests for their domains. */
	@Override
	public void checkPlan(Planned plan) {
		plan.model().services().forEach((name, service) -> {
			IgnoredLabels ignored = new IgnoredLabels(service.path("labels"), " of the service " + name);
			Stream.of(findIgnoredLabels(name, service), ignored.findIncomplete(), ignored.findUnknown(false))
				.flatMap(Function.identity())
				.forEach(plan.findings().of(FindingKind.IGNORED_LABEL));
			checkProtection(plan, name, service);
		});
		this.risks.check(plan);
		// before its build, the image of a service can still expose other ports
		findObstacles(services(plan, (service) -> !service.has("build")), plan.findings().of(FindingKind.BROKEN_SITE));
	}

	/** Reports a site whose password stands in the labels of another proxy. */
	private void checkProtection(Planned plan, String name, JsonNode service) {
		ObjectNode labels = JsonNodeFactory.instance.objectNode();
		service.path("deploy").path("labels").forEachEntry(labels::set);
		service.path("labels").forEachEntry(labels::set);
		this.plans.findLostProtection(labels)
			.ifPresent((reason) -> plan.findings()
				.report(FindingKind.IGNORED_PROTECTION, "The service " + name + " has a domain, and " + reason + "."));
	}

	/** A site would lack its domain or its password without a word. */
	static Stream<String> findIgnoredLabels(String name, JsonNode service) {
		return Stream.concat(new IgnoredLabels(service.path("labels"), " of the service " + name).findWrongNumber(),
				service.path("deploy")
					.path("labels")
					.propertyNames()
					.stream()
					.filter((label) -> SiteLabels.includes(label) && !service.path("labels").has(label))
					.map((label) -> "The label " + label + " of the service " + name
							+ " has no effect below deploy: move it to the labels of the service."));
	}

	/**
	 * Prints the address of each site once it gets requests.
	 * @return the obstacles that a new image or another project has brought since the
	 * check, and the sites that stay silent
	 */
	@Override
	public List<String> checkResult(Planned plan, Supplier<List<ContainerSummary>> containers,
			Consumer<String> output) {
		Map<String, SitePlans.Service> services = services(plan, (service) -> true);
		Deadline deadline = Deadline.in(SitePlans.START_TIME);
		List<ContainerSummary> rows = services.isEmpty() ? List.of() : containers.get();
		List<String> failures = new ArrayList<>();
		services.forEach((name, service) -> {
			List<String> addresses = this.plans.describe(service);
			List<String> ids = rows.stream()
				.filter((row) -> row.label(Labels.SERVICE).equals(name) && row.status().equals("running"))
				.map(ContainerSummary::id)
				.toList();
			Optional<String> known = this.plans.findMismatch(ids).filter((reason) -> !plan.isNewVersion().test(name));
			known.ifPresent(
					(reason) -> output.accept("The site of " + name + " does not work, because " + reason + "."));
			if (known.isEmpty() && !addresses.isEmpty() && !ids.isEmpty()) {
				this.plans.awaitRequests(ids, deadline)
					.ifPresentOrElse(
							(failure) -> failures
								.add("The service " + name + " gets no requests, because " + failure + "."),
							() -> addresses.forEach((address) -> output.accept("Site of " + name + ": " + address)));
			}
		});
		findObstacles(services, (text) -> {
			if (!plan.findings().has(new Findings.Fact(FindingKind.BROKEN_SITE, text))) {
				failures.add(text);
			}
		});
		return failures;
	}

	private void findObstacles(Map<String, SitePlans.Service> services, Consumer<String> report) {
		services.forEach((name, service) -> this.plans.findObstacles(service)
			.forEach((obstacle) -> report
				.accept("The domain of the service " + name + " cannot work, because " + obstacle + ".")));
		services
			.forEach(
					(name, service) -> services
						.forEach(
								(otherName, other) -> SitePlans.findShared(service.labels(), other.labels())
									.filter((address) -> name.compareTo(otherName) < 0)
									.ifPresent((address) -> report.accept("The services " + name + " and " + otherName
											+ " would share the requests for " + address
											+ ": give one of them another domain or path."))));
	}

	private Map<String, SitePlans.Service> services(Planned plan, Predicate<JsonNode> hasFinalImage) {
		Map<String, SitePlans.Service> services = new TreeMap<>();
		ProjectId project = plan.project();
		plan.model().services().forEach((name, service) -> {
			UnaryOperator<String> label = plan.model().service(name)::label;
			if (!label.apply(Labels.DOMAIN).isBlank()) {
				boolean spans = this.hosts.spans(plan.model(), service);
				boolean hasAddress = !service.path("network_mode")
					.asString("")
					.matches("host|none|(service|container):.*");
				services.put(name,
						new SitePlans.Service(Objects.toString(plan.caller().ownerOfNew(label.apply(Caller.OWNER)), ""),
								project.name(), service.path("labels"),
								hasFinalImage.test(service)
										? exposed(service, plan.images().apply(plan.model().imageOf(name))) : null,
								hasAddress ? (host) -> spans || host.equals(project.node()) : null));
			}
		});
		return services;
	}

	private static @Nullable List<String> exposed(JsonNode service, ImageDetails image) {
		return image.isMissing() ? null
				: Stream
					.of(image.config().path("ExposedPorts").propertyNames().stream(),
							service.path("expose").valueStream().map(ComposeText::of),
							service
								.path("ports")
								.valueStream()
								.map((port) -> port.path("target").asString("") + "/"
										+ port.path("protocol").asString("tcp")))
					.flatMap(Function.identity())
					.toList();
	}

}
