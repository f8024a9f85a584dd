package com.deblox.dockermod.core.index;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes this node's volumes and networks into the shared map. It writes only
 * differences. Thread-safe.
 */
final class ResourceTracker {

	private static final Duration LIST_TIME = Duration.ofSeconds(30);

	private final NodeName self;

	private final Engine engine;

	private final IdentityGuard identity;

	private final ShardedMap<ResourceEntry> map;

	private final JsonMapper json;

	private final SharedFolders folders;

	private final UnaryOperator<ResourceEntry> withPresentHome;

	ResourceTracker(NodeName self, Engine engine, IdentityGuard identity, ShardedMap<ResourceEntry> map,
			JsonMapper json, SharedFolders folders, UnaryOperator<ResourceEntry> withPresentHome) {
		this.withPresentHome = withPresentHome;
		this.folders = folders;
		this.self = self;
		this.engine = engine;
		this.identity = identity;
		this.map = map;
		this.json = json;
	}

	/** The listener runs when another node has changed an entry of this one. */
	void onEdited(Runnable listener) {
		this.map.onEdited((key) -> listener.run());
	}

	/** Compares all volumes and networks of the daemon with the map. */
	synchronized void reconcile() {
		// read before the lists, so that a volume added meanwhile does not count as
		// removed
		Set<String> known = this.map.ownKeys();
		Map<String, ResourceEntry> actual = new HashMap<>();
		list("volumes", "/Volumes", (volume) -> addVolume(volume, actual));
		list("networks", "", (network) -> addNetwork(network, actual));
		if (!this.identity.verify()) {
			return;
		}
		this.map.replace(actual, known);
	}

	/**
	 * Reconciles, and waits until all nodes see the differences.
	 */
	void publish() {
		reconcile();
		this.map.awaitPeers();
	}

	/** A volume of a driver that spans hosts belongs to none of them. */
	private void addVolume(JsonNode volume, Map<String, ResourceEntry> entries) {
		String name = volume.path("Name").asString("");
		// a volume whose name is an id is anonymous
		if (!DockerFormat.isId(name) && !volume.path("Scope").asString("").equals("global")) {
			VolumeStorage storage = VolumeStorage.of(volume);
			boolean isOfHost = storage.kind() == VolumeStorage.Kind.HOST
					|| (storage.kind() == VolumeStorage.Kind.FOLDER && !this.folders.isShared(storage.folder()));
			ResourceEntry entry = entry(ResourceEntry.Kind.VOLUME, name, isOfHost, volume.path("Labels"), storage, null)
				.withHome(volume.path("Labels").path(Labels.HOME).asString(""));
			entries.put(entry.key(), this.withPresentHome.apply(entry));
		}
	}

	/** Only the node on which a compose project was first created records its project. */
	private void addNetwork(JsonNode network, Map<String, ResourceEntry> entries) {
		String name = network.path("Name").asString("");
		JsonNode labels = network.path("Labels");
		String id = labels.path(Labels.NETWORK_ID).asString("");
		if (!ContainerEntry.PREDEFINED_NETWORKS.contains(name)) {
			boolean isHome = labels.path(Labels.HOME).asString("").equals(this.self.value());
			ResourceEntry entry = entry(ResourceEntry.Kind.NETWORK, name, isHome, labels, VolumeStorage.HOST,
					id.isEmpty() ? null : NetworkDefinition.of(id, network));
			entries.put(entry.key(), entry);
		}
	}

	/** Images cannot set these labels, so the owner in them is right. */
	private ResourceEntry entry(ResourceEntry.Kind kind, String name, boolean isOfProject, JsonNode labels,
			VolumeStorage storage, @Nullable NetworkDefinition network) {
		String label = labels.path(Caller.OWNER).asString("");
		String owner = label.isEmpty() ? null : label.intern();
		String project = isOfProject
				? ProjectName.of(owner, ContainerEntry.indexed(labels.path(Labels.PROJECT).asString(""))).key() : "";
		return new ResourceEntry(kind, name, this.self, project, owner, storage, network);
	}

	/**
	 * Reads one row at a time, because nothing limits the anonymous volumes of users.
	 * @param pointer the place of the array in the answer
	 */
	private void list(String kind, String pointer, Consumer<JsonNode> reader) {
		EngineRequest request = EngineRequest.of("GET", DockerPath.of(kind), RequestContext.ofNode(),
				Deadline.in(LIST_TIME));
		try (EngineResponse response = this.engine.execute(request)) {
			if (response.isError()) {
				throw new EngineException(ErrorCode.ENGINE_BROKE_OFF, this.self,
						"The Docker engine of " + this.self + " answered " + response.status() + " to GET /" + kind);
			}
			ObjectReader rows = this.json.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
			try (JsonParser parser = this.json.createParser(response.body())) {
				for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
					if (token == JsonToken.START_ARRAY
							&& parser.streamReadContext().pathAsPointer().toString().equals(pointer)) {
						while (parser.nextToken() != JsonToken.END_ARRAY) {
							reader.accept(rows.readTree(parser));
						}
					}
				}
			}
		}
		catch (JacksonException ex) {
			throw EngineException.brokeOff(this.self, ex);
		}
	}

}
