package com.deblox.dockermod.features.deploys.plan;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.containers.ProjectHooks;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployReport;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells why the services of a project change. Compose's hash only tells that they do, so
 * the history has a digest of each setting.
 *
 * @param history the deploys of the project that have ended, the newest first
 * @param imageIds returns the id of an image, or an empty string
 */
public record ServiceChanges(Goal goal, List<Deploy> history, Map<String, List<ContainerSummary>> existing,
		UnaryOperator<String> imageIds) {

	private static final String IMAGE = "image";

	private static final String MOUNTED = "image at ";

	private static final int MOST_PARTS = 40;

	private static final int MOST_SHOWN = 6;

	/** Describes a service for the history. */
	public DeployReport.Service describe(String name) {
		return new DeployReport.Service(
				replicas(name).map((row) -> row.label(Labels.CONFIG_HASH)).findFirst().orElse(""), settings(name),
				AnonymousVolumes.of(this.goal.model().service(name), replicas(name)), null);
	}

	private Stream<ContainerSummary> replicas(String name) {
		return this.existing.getOrDefault(name, List.of())
			.stream()
			.filter((row) -> !TemporaryName.isRetired(row.name()));
	}

	private Map<String, String> settings(String name) {
		ObjectNode service = this.goal.model().entry("services", name).deepCopy().asObject();
		service.remove(List.of("scale", "build", "pull_policy"));
		service.withObjectProperty("deploy").remove("replicas");
		Map<String, String> texts = new TreeMap<>();
		service.forEachEntry((key, value) -> {
			switch ((value.size() <= MOST_PARTS) ? key : "") {
				case "environment" ->
					value.forEachEntry((variable, text) -> texts.put("variable " + variable, text.toString()));
				case "volumes" ->
					value.forEach((mount) -> texts.put("mount " + new ComposeMount(mount).target(), mount.toString()));
				default -> texts.put(key, value.toString());
			}
		});
		mountedImages(this.goal.model().service(name)).forEach((target, image) -> texts.put(MOUNTED + target,
				this.goal.model().services().containsKey(image) ? imageIdOf(image) : this.imageIds.apply(image)));
		this.goal.model().secrets().versions(name).forEach((secret, id) -> texts.put("secret " + secret, id));
		texts.replaceAll((key, text) -> Sha256.hex(text).substring(0, DockerFormat.SHORT_ID));
		return texts;
	}

	/**
	 * Returns the images that a service mounts, by their paths. A service's name stands
	 * for its image.
	 */
	private static Map<String, String> mountedImages(ComposeService service) {
		return service.mounts()
			.filter(ComposeMount::isImage)
			.collect(Collectors.toMap(ComposeMount::target, ComposeMount::source, (one, other) -> other));
	}

	/**
	 * Returns the images of the mounts and of {@code pre_start}, unless a service has
	 * them.
	 */
	public static Stream<String> otherImages(ComposeModel model, ComposeService service) {
		return Stream.concat(
				mountedImages(service).values().stream().filter((name) -> !model.services().containsKey(name)),
				service.json()
					.path(ProjectHooks.PRE_START)
					.valueStream()
					.map((hook) -> ComposeText.of(hook.path("image"))));
	}

	private Optional<Deploy> last() {
		return this.history.stream().filter((deploy) -> deploy.state() == Deploy.State.DONE).findFirst();
	}

	/**
	 * Finds the record of a service, unless somebody has given it other containers since.
	 */
	private Optional<DeployReport.Service> recorded(String name) {
		return last().map((deploy) -> deploy.described().services().get(name))
			.filter((had) -> replicas(name).allMatch((row) -> row.label(Labels.CONFIG_HASH).equals(had.hash())));
	}

	/**
	 * Returns the hash that an unchanged container of each service has. With a mounted
	 * image, only the history can tell it, because some versions of compose hash that
	 * image's id, and others do not.
	 */
	Map<String, String> hashes() {
		Map<String, String> hashes = new HashMap<>(this.goal.hashes());
		hashes.replaceAll((name, hash) -> replicas(name).anyMatch((row) -> row.hasLabel(Labels.EDITED)) ? ""
				: recorded(name).filter((had) -> !mountedImages(this.goal.model().service(name)).isEmpty())
					.map((had) -> had.settings().equals(settings(name)) ? had.hash() : "")
					.orElse(hash));
		return hashes;
	}

	/**
	 * Whether the replicas of a service differ from those that the last deploy has left.
	 */
	boolean hasDrifted(DeployStep step) {
		String name = step.service();
		boolean isRecorded = recorded(name).isPresent();
		return newImage(name).isPresent() || replicas(name).count() > step.containers()
				|| replicas(name).anyMatch((row) -> row.hasLabel(Labels.EDITED)
						|| !(isRecorded || row.label(Labels.CONFIG_HASH).equals(this.goal.hashes().get(name))));
	}

	List<String> newImages(List<DeployStep> plan) {
		return plan.stream()
			.filter((step) -> step.is(DeployStep.Action.RECREATE))
			.flatMap((step) -> newImage(step.service()).stream())
			.distinct()
			.toList();
	}

	/** Returns the id of the image that a service gets, or an empty string. */
	String imageIdOf(String service) {
		Deploy.Image kept = this.goal.keptImages().get(service);
		return (kept != null) ? kept.id() : this.imageIds.apply(this.goal.model().imageOf(service));
	}

	/** Returns the id of a service's image, if one of its containers has another one. */
	private Optional<String> newImage(String name) {
		return Optional.of(imageIdOf(name))
			.filter((id) -> !id.isEmpty() && replicas(name).anyMatch((row) -> !row.imageId().equals(id)));
	}

	/** Adds the causes to a step, and what its client may not expect. */
	DeployStep explain(DeployStep planned) {
		String name = planned.service();
		DeployStep step = planned.is(DeployStep.Action.RECREATE) ? planned.because(causes(name))
				: planned.is(DeployStep.Action.SCALE)
						? planned.because(List.of("from " + replicas(name).count() + " to " + planned.containers()))
						: planned;
		if (step.is(DeployStep.Action.KEEP) && step.containers() == 0 && !this.goal.request().isRestart()) {
			List<String> causes = causesOfTask(name);
			step = causes.isEmpty() ? step
					: step.because(causes).withNote("It has no container, and its next run gets this version.");
		}
		step = explainImage(step);
		if (this.goal.model().entry("services", name).at("/deploy/mode").asString("").equals("global")) {
			step = step.withNote("Compose ignores 'mode: global': set deploy.replicas instead.");
		}
		List<String> volumes = AnonymousVolumes.leftBy(step, replicas(name));
		return volumes.isEmpty() ? step
				: step.withNote("It leaves data behind in the anonymous volume " + String.join(" and ", volumes)
						+ ", which a prune removes once no deploy in the history has it."
						+ (this.goal.project().owner().isEmpty() ? ""
								: " Only an administrator can then reach that, and no rollback."));
	}

	private DeployStep explainImage(DeployStep planned) {
		String name = planned.service();
		DeployStep step = planned;
		if (step.is(DeployStep.Action.RECREATE) && this.goal.request().rollbackTo() == null
				&& newImage(name).filter((id) -> isWithdrawn(name, id)).isPresent()) {
			step = step.withNote("It gets an image again that a rollback has withdrawn.");
		}
		if (step.containers() > 0 && this.goal.keptImages().containsKey(name)
				&& !List.of("", imageIdOf(name)).contains(this.imageIds.apply(step.image()))) {
			step = step.withNote("It keeps its image for the sake of its data, although " + step.image()
					+ " means another version by now. To change that, deploy with --pull always.");
		}
		return step;
	}

	/** No container shows the former version of a task, so only the history can. */
	private List<String> causesOfTask(String name) {
		Optional<Deploy.Image> had = last().map((deploy) -> deploy.images().get(name));
		if (had.isEmpty()) {
			return this.goal.model().service(name).isScheduled() ? List.of("new") : List.of();
		}
		return shorten(compare(name,
				Optional.of(imageIdOf(name)).filter((id) -> !id.isEmpty() && !id.equals(had.get().id()))));
	}

	private Set<String> compare(String name, Optional<String> newImage) {
		Set<String> causes = new LinkedHashSet<>();
		recorded(name).ifPresent((had) -> causes.addAll(differences(had.settings(), settings(name))));
		describeImage(name, newImage).ifPresent((change) -> {
			causes.remove(IMAGE);
			causes.add(change);
		});
		if (this.goal.outdated().contains(name)) {
			causes.addAll(last()
				.map((deploy) -> differences(deploy.versions().getOrDefault(name, Map.of()),
						this.goal.versions().getOrDefault(name, Map.of())))
				.filter((names) -> !names.isEmpty())
				.orElse(List.of("files")));
		}
		return causes;
	}

	private Optional<String> describeImage(String name, Optional<String> newImage) {
		// a rollback can name an image by its digest
		String next = this.history.stream()
			.filter((deploy) -> Objects.equals(deploy.number(), this.goal.request().rollbackTo()))
			.flatMap((deploy) -> Stream.ofNullable(deploy.images().get(name)))
			.map(Deploy.Image::name)
			.findFirst()
			.orElse(this.goal.model().imageOf(name));
		return last().map((deploy) -> deploy.images().get(name))
			.filter((had) -> replicas(name).allMatch((row) -> row.imageId().equals(had.id())))
			.map(Deploy.Image::name)
			.or(() -> replicas(name).map(ContainerSummary::imageName).findFirst())
			.filter((former) -> !former.isEmpty() && !former.startsWith("sha256:")
					&& !ImageReference.asListed(former).equals(ImageReference.asListed(next)))
			.map((former) -> IMAGE + " changes from " + former + " to " + next)
			.or(() -> newImage.map((id) -> IMAGE + " changes to another version of " + next + " ("
					+ id.replaceFirst("^\\w+:(.{12}).*", "$1") + ")"));
	}

	private List<String> causes(String name) {
		Set<String> causes = compare(name, newImage(name));
		if (replicas(name).anyMatch((row) -> row.hasLabel(Labels.EDITED))) {
			causes.add("undoes an update");
		}
		if (this.goal.request().isRestart()) {
			causes.add("restart");
		}
		if (causes.isEmpty()) {
			causes.add(this.goal.request().draft().recreate() ? "forced"
					: recorded(name).isPresent() ? "a network, a volume or a container that it uses" : "settings");
		}
		return shorten(causes);
	}

	private static List<String> shorten(Set<String> causes) {
		return Stream
			.concat(causes.stream().sorted(Comparator.comparing((cause) -> !cause.startsWith(IMAGE))).limit(MOST_SHOWN),
					Stream.of((causes.size() - MOST_SHOWN) + " more").filter((more) -> causes.size() > MOST_SHOWN))
			.toList();
	}

	private static List<String> differences(Map<String, String> before, Map<String, String> now) {
		return Stream.concat(before.keySet().stream(), now.keySet().stream())
			.filter((key) -> !Objects.equals(before.get(key), now.get(key)))
			.sorted()
			.toList();
	}

	/** Whether the last deploy of an image has failed, or a rollback has replaced it. */
	private boolean isWithdrawn(String service, String id) {
		boolean isRolledBack = false;
		for (Deploy deploy : this.history) {
			boolean isDone = deploy.state() == Deploy.State.DONE;
			if (deploy.described().newImages().contains(id)
					|| Stream.ofNullable(deploy.images().get(service)).anyMatch((image) -> image.id().equals(id))) {
				return isRolledBack || !isDone;
			}
			isRolledBack = isDone ? deploy.rollbackTo() != null : isRolledBack;
		}
		return false;
	}

}
