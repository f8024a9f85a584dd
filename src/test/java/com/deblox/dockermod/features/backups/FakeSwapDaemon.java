package com.deblox.dockermod.features.backups;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.HijackedConnection;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.HostVolumes;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A {@link FakeDataDaemon} with a disk, on which its helpers run a
 * {@link FakeSwapScript}.
 */
final class FakeSwapDaemon implements Engine {

	final FakeDataDaemon daemon = new FakeDataDaemon();

	final Map<String, String> disk = new ConcurrentHashMap<>();

	private final List<Exec> execs = new ArrayList<>();

	private final Map<String, String> folder;

	private final NodeName name;

	private final Runnable step;

	FakeSwapDaemon(NodeName name, Map<String, String> folder, Runnable step) {
		this.folder = folder;
		this.name = name;
		this.step = step;
	}

	/** Returns the folder of a volume, or a path as it is. */
	static String pathOf(String source) {
		return source.startsWith("/") ? source : "/volumes/" + HostVolumes.folder(source);
	}

	@Override
	public synchronized EngineResponse execute(EngineRequest request) {
		List<String> path = request.path().segments();
		if (path.getLast().equals("exec")) {
			this.execs.add(new Exec(new FakeSwapScript(this.disk, this.folder, mountsOf(path.get(1)), this.step),
					JsonMapper.shared().readTree(request.body())));
			return EngineResponse.json(this.name, Map.of("Id", String.valueOf(this.execs.size() - 1)));
		}
		if (path.getFirst().equals("exec")) {
			Exec exec = this.execs.get(Integer.parseInt(path.get(1)));
			return request.isRead() ? EngineResponse.json(this.name, Map.of("ExitCode", exec.code))
					: new EngineResponse(this.name, 200, Map.of(), exec, () -> exec.hasInput.complete(false), exec);
		}
		EngineResponse response = this.daemon.execute(request);
		List<String> volumes = this.daemon.volumes.keySet().stream().map(FakeSwapDaemon::pathOf).toList();
		this.disk.keySet().removeIf((one) -> one.startsWith("/volumes/") && !UnixPaths.isIn(one, volumes));
		volumes.forEach((one) -> this.disk.putIfAbsent(one, ""));
		return response;
	}

	private NavigableMap<String, String> mountsOf(String helper) {
		JsonNode container = Objects.requireNonNull(this.daemon.containers.get(helper), helper);
		NavigableMap<String, String> mounts = new TreeMap<>();
		container.path("Mounts")
			.forEach((mount) -> mounts.put(mount.path("Target").asString(), pathOf(mount.path("Name").asString())));
		container.at("/Config/HostConfig/Binds")
			.valueStream()
			.map((bind) -> bind.asString().split(":", 2))
			.forEach((bind) -> mounts.put(bind[1], bind[0]));
		return mounts;
	}

	/** A command that runs when its input has ended, and its output is read. */
	private static final class Exec extends ProducedStream implements HijackedConnection {

		private final FakeSwapScript script;

		private final List<String> words;

		private final ByteArrayOutputStream input = new ByteArrayOutputStream();

		private final CompletableFuture<Boolean> hasInput = new CompletableFuture<>();

		private volatile int code = -1;

		Exec(FakeSwapScript script, JsonNode spec) {
			this.script = script;
			this.words = DockerFormat.texts(spec.path("Cmd")).stream().skip(4).toList();
			if (!spec.path("AttachStdin").asBoolean()) {
				shutdownOutput();
			}
		}

		@Override
		protected byte @Nullable [] next() {
			if (this.code >= 0 || !this.hasInput.orTimeout(1, TimeUnit.MINUTES).join()) {
				return null;
			}
			try {
				String output = this.script.run(this.words.getFirst(), this.words.subList(1, this.words.size()),
						this.input.toString(StandardCharsets.UTF_8));
				this.code = 0;
				return Requests.bytes(output + "\n");
			}
			catch (EngineException ex) {
				this.code = 1;
				return null;
			}
		}

		@Override
		public OutputStream output() {
			return this.input;
		}

		@Override
		public void shutdownOutput() {
			this.hasInput.complete(true);
		}

	}

}
