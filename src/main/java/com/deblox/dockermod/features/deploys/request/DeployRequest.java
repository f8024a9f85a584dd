package com.deblox.dockermod.features.deploys.request;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.compose.FileVersions;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployNotes;
import com.deblox.dockermod.features.deploys.history.DeployReport;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.FolderChange;
import com.deblox.dockermod.features.projectfiles.FolderUse;
import com.deblox.dockermod.features.projectfiles.Origin;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.ProjectTree;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A request to bring a project to the state of some files: an apply, a deploy or a
 * rollback.
 *
 * @param layout where the project will be
 * @param rollbackTo the number of the deploy whose files these are, or {@code null}
 */
public record DeployRequest(Origin origin, ProjectDraft draft, ProjectLayout layout, Images images, Files files,
		@Nullable Long rollbackTo, Extras extras) {

	static DeployRequest apply(ProjectDraft draft, ProjectLayout layout, Map<String, String> pinned) {
		return apply(Origin.OPENED, draft, layout, pinned, null, null);
	}

	/** Returns the request that creates all containers of an interrupted deploy again. */
	public static DeployRequest repeat(Deploy deploy, Map<String, String> files, Map<String, String> pinned) {
		return apply(Origin.OPENED, ProjectDraft.forced(files, deploy.layout()), deploy.layout(), pinned,
				deploy.rollbackTo(), null);
	}

	private static DeployRequest apply(Origin origin, ProjectDraft draft, ProjectLayout layout,
			Map<String, String> pinned, @Nullable Long rollbackTo, @Nullable String original) {
		JsonNode none = MissingNode.getInstance();
		return new DeployRequest(origin, draft, layout, Images.missing(pinned, none),
				new Files(ProjectTree.of(draft.files()), ProjectTree.EMPTY, Map.of(), new Findings()), rollbackTo,
				new Extras("", DeployNotes.NONE, List.of(), none, none, original, null));
	}

	/**
	 * Whether the files belong into the folder on the host, and not only to the cluster.
	 */
	public boolean savesInFolder() {
		return this.draft.onHost();
	}

	/** Whether the files were read in the project's folder. */
	public boolean isFromFolder() {
		return this.origin.isApply() ? savesInFolder() : this.origin == Origin.OWN_FOLDER;
	}

	/** Whether this is a rollback to the last deploy that only replaces some services. */
	public boolean isRestart() {
		return this.extras.restarted() != null;
	}

	public DeployOptions options() {
		return this.files.wanted().options();
	}

	public FolderChange change(ComposeModel model) {
		Set<String> services = model.services().keySet();
		List<String> texts = services.stream()
			.flatMap((service) -> new FileVersions(model).of(service, this.draft.files()).keySet().stream())
			.distinct()
			.toList();
		FolderUse use = new FolderUse(model.folder(), services.stream().flatMap(model::sourcesOf).toList(),
				model.writtenPaths(), texts);
		return new FolderChange(this.origin, this.files.wanted(), this.files.last(), this.files.host(), use,
				model::isSecret);
	}

	/**
	 * Returns the request that creates all containers anew, from the files of a backup.
	 */
	public static DeployRequest restore(SavedProject saved, Map<String, String> pinned, @Nullable String original) {
		return apply(Origin.BACKUP, ProjectDraft.forced(saved.files(), saved.layout()), saved.layout(), pinned, null,
				original);
	}

	/**
	 * The sides of a {@link FolderChange}. An apply has only the first, because its
	 * client has seen the others.
	 *
	 * @param findings those of the search for the folder and its settings
	 */
	public record Files(ProjectTree wanted, ProjectTree last, Map<String, String> host, Findings findings) {

		/** Leaves out the texts, which can hold secrets. */
		@Override
		public String toString() {
			return this.wanted.toString();
		}

	}

	/**
	 * The fields of a request that no later deploy inherits.
	 *
	 * @param commit the git commit of the client's folder, or an empty string
	 * @param skipped the init services that do not run
	 * @param model the digests of the settings, as the client's compose has read them
	 * @param data the folders that the client takes for data, and does not send
	 * @param original in the preview of a copy, the project whose secrets it would get
	 * @param restarted in a restart, its services, or an empty list for all
	 */
	public record Extras(String commit, DeployNotes notes, List<String> skipped, JsonNode model, JsonNode data,
			@Nullable String original, @Nullable List<String> restarted) {

		static Extras of(JsonNode json) {
			return new Extras(DeployReport.readCommit(json.path("options")), DeployNotes.read(json.path("options")),
					DockerFormat.texts(json.path("skip")), json.at("/options/model"), json.at("/options/data"), null,
					json.has("services") ? DockerFormat.texts(json.path("services")) : null);
		}

	}

	/**
	 * Where the images come from.
	 *
	 * @param pull always, missing or never
	 * @param pullsLocal whether a pull also replaces the images that hosts have built
	 * @param replacesKept whether the services that keep data also get the newest images
	 * @param built the services whose images the client has built
	 * @param builtAs for each of these, a tag that only this build has set
	 * @param pinned the images that some services get, whatever the files say
	 * @param logins the client's own credentials, as under {@code auths} in
	 * {@code config.json}
	 */
	public record Images(String pull, boolean pullsLocal, boolean replacesKept, Set<String> built,
			Map<String, String> builtAs, Map<String, String> pinned, JsonNode logins) {

		static Images of(String pull, JsonNode json) {
			Map<String, String> builtAs = new TreeMap<>();
			json.at("/options/builtAs").forEachEntry((service, tag) -> builtAs.put(service, tag.asString("")));
			boolean pullsLocal = json.at("/options/pullsLocal").asBoolean(false);
			return new Images(pull, pullsLocal,
					pullsLocal || (json.path("pull").asString("").equals("always")
							&& !json.at("/options/sparesData").asBoolean(false)),
					Set.copyOf(DockerFormat.texts(json.path("built"))), builtAs, Map.of(), json.path("logins"));
		}

		static Images missing(Map<String, String> pinned, JsonNode logins) {
			return new Images("missing", false, false, Set.of(), Map.of(), pinned, logins);
		}

		/** Leaves out the credentials. */
		@Override
		public String toString() {
			return "Images[" + this.pull + "]";
		}

	}

}
