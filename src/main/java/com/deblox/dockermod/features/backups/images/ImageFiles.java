package com.deblox.dockermod.features.backups.images;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.archive.PieceFiles;
import com.deblox.dockermod.base.archive.StableHeaders;
import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.core.images.CheckedImageArchive;
import com.deblox.dockermod.core.provisioning.PullResponse;
import com.deblox.dockermod.features.backups.unpacked.UnpackedArchive;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperCommand;
import org.jspecify.annotations.Nullable;

/**
 * Returns the output of {@code docker save} for some images as the files of a tar
 * archive, in pieces like a dump.
 */
public final class ImageFiles extends ProducedStream {

	private final Iterator<Map.Entry<String, DataHost>> images;

	private volatile @Nullable EngineResponse saved;

	private volatile boolean isClosed;

	private String id = "";

	private @Nullable PieceFiles pieces;

	/** Takes the ids of the images, each with a host that has it. */
	ImageFiles(Map<String, DataHost> images) {
		this.images = images.entrySet().iterator();
	}

	public static String tree(String id) {
		return "images/" + id.replaceFirst("^sha256:", "").replaceAll("\\W", "");
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		try {
			while (this.pieces != null || this.images.hasNext()) {
				this.pieces = Objects.requireNonNullElseGet(this.pieces, this::open);
				byte[] piece = this.pieces.next();
				if (piece != null) {
					return piece;
				}
				Objects.requireNonNull(this.saved).close();
				this.pieces = null;
			}
			return null;
		}
		catch (DaemonError | IOException ex) {
			throw new IOException("The image " + this.id + " cannot be saved (" + ex.getMessage()
					+ "): repeat the backup, or leave the images out (--no-images)", ex);
		}
	}

	private PieceFiles open() {
		Map.Entry<String, DataHost> image = this.images.next();
		this.id = image.getKey();
		EngineResponse response = patient(image.getValue()).stream("GET", DockerPath.of("images", this.id, "get"), null,
				StreamOptions.ANSWER);
		this.saved = response;
		if (this.isClosed) {
			response.close();
		}
		return new PieceFiles(StableHeaders.withFixedTimes(new CheckedImageArchive(response.body())), tree(this.id),
				"the daemon has sent nothing");
	}

	/**
	 * Gives a helper's host an image of the archive that it has unpacked, and returns the
	 * id that it has there.
	 * @throws DaemonError if it is not whole, or the daemon refuses it
	 */
	static String load(String id, UnpackedArchive unpacked) {
		try (HelperCommand tar = unpacked.openPieces(tree(id))) {
			return load(new CheckedImageArchive(tar), unpacked.host());
		}
	}

	/** Whether an image of the archive has all its layers. */
	static boolean isWhole(String id, UnpackedArchive unpacked) {
		try (HelperCommand tar = unpacked.openPieces(tree(id))) {
			new CheckedImageArchive(tar).transferTo(OutputStream.nullOutputStream());
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	private static String load(CheckedImageArchive archive, DataHost host) {
		String error = null;
		try (EngineResponse response = patient(host).stream("POST", DockerPath.of("images", "load").with("quiet", "1"),
				null, StreamOptions.of(archive))) {
			PullResponse.Progress progress = PullResponse.read(response.body());
			String loaded = progress.loadedId();
			if (loaded != null && archive.flaw() == null) {
				return loaded;
			}
			error = progress.loadError();
		}
		catch (DaemonError | EngineException ex) {
			if (archive.flaw() == null) {
				throw ex;
			}
		}
		throw new DaemonError(ErrorCode.CONFLICT.status(),
				String.valueOf((archive.flaw() != null) ? archive.flaw() : error));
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
