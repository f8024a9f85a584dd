package com.deblox.dockermod.core.images;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.docker.TarReader;
import com.deblox.dockermod.base.formats.DockerFormat;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.io.input.TeeInputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Passes the archive of {@code docker save} on, and fails before its end unless it has
 * each file that its {@code manifest.json} names. The containerd store leaves out what it
 * lacks, and reports success for both the save and the load. Each version of Docker and
 * each store writes that file. For one reader.
 */
public final class CheckedImageArchive extends ProducedStream {

	private static final String MANIFEST = "manifest.json";

	private static final int MAX_MANIFEST = 1024 * 1024;

	/** Limits the memory. The names of an image with 127 layers need 40 kB. */
	private static final int MAX_NAMES = 2 * 1024 * 1024;

	private final InputStream tar;

	private final IntPredicate mayLack;

	/** What the reader has consumed since the last piece. */
	private final ByteArrayOutputStream consumed = new ByteArrayOutputStream();

	private final TarReader reader;

	private final byte[] buffer = new byte[64 * 1024];

	private final MessageDigest digest = Sha256.newDigest();

	private final Set<String> files = new HashSet<>();

	private int names;

	private JsonNode manifest = MissingNode.getInstance();

	/** The name of the file whose content comes next. */
	private @Nullable String file;

	private boolean isChecked;

	private volatile @Nullable String flaw;

	public CheckedImageArchive(InputStream tar) {
		this(tar, (layer) -> false);
	}

	/**
	 * Checks the archive of a copy.
	 * @param mayLack whether the receiver has the layer at a position, counted from the
	 * lowest
	 */
	public CheckedImageArchive(InputStream tar, IntPredicate mayLack) {
		this.tar = tar;
		this.mayLack = mayLack;
		this.reader = new TarReader(new TeeInputStream(tar, this.consumed));
	}

	/**
	 * Says what is wrong with the archive, if this stream has failed because of that. A
	 * daemon that reads it sees only a broken request.
	 */
	public @Nullable String flaw() {
		return this.flaw;
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		if (this.flaw != null) {
			throw new IOException(this.flaw);
		}
		if (this.isChecked) {
			int read = this.tar.read(this.buffer);
			return (read < 0) ? null : Arrays.copyOf(this.buffer, read);
		}
		this.consumed.reset();
		try {
			if (this.file != null) {
				readContent(this.file);
			}
			else {
				readHeader();
			}
		}
		catch (EOFException ex) {
			throw fail("is cut off");
		}
		return this.consumed.toByteArray();
	}

	private void readHeader() throws IOException {
		TarArchiveEntry entry = this.reader.next();
		if (entry == null) {
			checkManifest();
			this.isChecked = true;
			return;
		}
		this.names += entry.getName().length();
		if (this.names > MAX_NAMES) {
			throw fail("has too many files");
		}
		this.files.add(entry.getName());
		if (entry.getName().equals(MANIFEST) && entry.getSize() <= MAX_MANIFEST) {
			this.manifest = DockerFormat.readLeniently(this.reader.content().readAllBytes());
		}
		else if (!entry.isDirectory()) {
			this.file = entry.getName();
		}
	}

	private void readContent(String name) throws IOException {
		int read = this.reader.content().read(this.buffer);
		if (read >= 0) {
			this.digest.update(this.buffer, 0, read);
			return;
		}
		this.file = null;
		String actual = ImageArchive.BLOBS + HexFormat.of().formatHex(this.digest.digest());
		if (name.startsWith(ImageArchive.BLOBS) && !name.equals(actual)) {
			throw fail("has a file that does not match its digest");
		}
	}

	private void checkManifest() throws IOException {
		if (!this.manifest.has(0)) {
			throw fail("has no manifest");
		}
		for (JsonNode image : this.manifest) {
			List<String> layers = DockerFormat.texts(image.path("Layers"));
			long missing = IntStream.range(0, layers.size())
				.filter((i) -> !this.files.contains(layers.get(i)) && !this.mayLack.test(i))
				.count();
			if (missing > 0) {
				throw fail("lacks " + missing + " of its " + layers.size() + " layers");
			}
			if (!this.files.contains(image.path("Config").asString(""))) {
				throw fail("lacks its configuration");
			}
		}
	}

	private IOException fail(String reason) {
		this.flaw = "the saved image " + reason;
		return new IOException(this.flaw);
	}

	@Override
	public void close() throws IOException {
		this.tar.close();
	}

}
