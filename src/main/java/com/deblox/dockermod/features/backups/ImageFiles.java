package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.BackupChecksums;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperCommand;
import com.deblox.dockermod.features.helpers.HelperContainer;
import org.jspecify.annotations.Nullable;

/**
 * Returns the output of {@code docker save} for some images as the files of a tar
 * archive, in pieces like a dump.
 */
final class ImageFiles extends ProducedStream {

	/**
	 * The field of the manifest with the ids of the saved images, and their folder in the
	 * archive.
	 */
	static final String FIELD = "images";

	private static final int PIECE = 1024 * 1024;

	private static final Pattern LOADED = Pattern.compile("Loaded image ID: (sha256:[0-9a-f]{64})");

	private final Iterator<Map.Entry<String, DataHost>> images;

	private volatile @Nullable EngineResponse saved;

	private volatile boolean isClosed;

	private String id = "";

	private long pieces;

	/** Takes the ids of the images, each with a host that has it. */
	ImageFiles(Map<String, DataHost> images) {
		this.images = images.entrySet().iterator();
	}

	static String tree(String id) {
		return FIELD + "/" + id.replaceFirst("^sha256:", "").replaceAll("\\W", "");
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		try {
			while (this.saved != null || this.images.hasNext()) {
				EngineResponse current = Objects.requireNonNullElseGet(this.saved, this::open);
				byte[] piece = current.body().readNBytes(PIECE);
				if (piece.length > 0) {
					return BackupChecksums.file(String.format(Locale.ROOT, "%s/%09d", tree(this.id), ++this.pieces),
							piece);
				}
				current.close();
				this.saved = null;
			}
			return null;
		}
		catch (DaemonError | IOException ex) {
			throw new IOException("The image " + this.id + " cannot be saved (" + ex.getMessage()
					+ "): repeat the backup, or leave the images out (--no-images)", ex);
		}
	}

	private EngineResponse open() {
		Map.Entry<String, DataHost> image = this.images.next();
		this.id = image.getKey();
		this.pieces = 0;
		EngineResponse response = patient(image.getValue()).stream("GET", DockerPath.of("images", this.id, "get"), null,
				StreamOptions.ANSWER);
		this.saved = response;
		if (this.isClosed) {
			response.close();
		}
		return response;
	}

	/**
	 * Gives a helper's host an image of the archive that it has unpacked, and returns the
	 * id that it has there.
	 */
	static String load(String id, HelperContainer unpacked) {
		try (HelperCommand tar = unpacked.open(List.of(tree(id)), "dump");
				EngineResponse response = patient(unpacked.host()).stream("POST",
						DockerPath.of("images", "load").with("quiet", "1"), null, StreamOptions.of(tar))) {
			String output = new String(response.readBody(), StandardCharsets.UTF_8);
			Matcher loaded = LOADED.matcher(output);
			if (output.contains("errorDetail") || !loaded.find()) {
				throw RestoreCheck
					.refusal(unpacked.host().name() + " cannot load the image " + id + ": " + output.strip());
			}
			return loaded.group(1);
		}
	}

	private static EngineClient patient(DataHost host) {
		return EngineClient.of(host.client().engine(), host.client().context(),
				() -> Deadline.whileActive(HelperCommand.SILENCE));
	}

	@Override
	public void close() {
		this.isClosed = true;
		EngineResponse current = this.saved;
		if (current != null) {
			current.close();
		}
	}

}
