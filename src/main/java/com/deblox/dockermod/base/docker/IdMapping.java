package com.deblox.dockermod.base.docker;

import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.bytes.ProducedStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The ids that a daemon with {@code userns-remap} gives to the users of its containers.
 * The archives that such a daemon writes have the ids of the host, but those that it
 * reads must have the ids of the container (moby/moby#43698).
 *
 * @param user the id on the host of a container's user 0
 * @param group the id on the host of a container's group 0
 */
public record IdMapping(long user, long group) {

	/** The mapping of a daemon without {@code userns-remap}. */
	public static final IdMapping NONE = new IdMapping(0, 0);

	/** A daemon shows the ids only in the name of its data folder. */
	private static final Pattern FOLDER = Pattern.compile(".*/([0-9]{1,10})\\.([0-9]{1,10})");

	private static final int PIECE = 64 * 1024;

	/** Reads the response to {@code GET /info}. */
	public static IdMapping of(JsonNode info) {
		Matcher ids = FOLDER.matcher(info.path("DockerRootDir").asString(""));
		boolean isRemapped = SecurityOptions.of(info).has("userns");
		return (isRemapped && ids.matches()) ? new IdMapping(Long.parseLong(ids.group(1)), Long.parseLong(ids.group(2)))
				: NONE;
	}

	public boolean isRemapped() {
		return !equals(NONE);
	}

	/** Whether the owner of an entry from the daemon has ids in containers. */
	public boolean covers(TarArchiveEntry entry) {
		return entry.getLongUserId() >= this.user && entry.getLongGroupId() >= this.group;
	}

	/** Changes the owner of an entry from the daemon to the one that containers see. */
	public TarArchiveEntry toContainer(TarArchiveEntry entry) {
		entry.setUserId(toContainer(entry.getLongUserId(), this.user));
		entry.setGroupId(toContainer(entry.getLongGroupId(), this.group));
		return entry;
	}

	private static long toContainer(long id, long first) {
		return (id >= first) ? id - first : id;
	}

	/** Changes the owners in a whole archive. The caller closes the given stream. */
	public InputStream toContainer(InputStream archive) {
		return isRemapped() ? new MappedArchive(new TarReader(archive)) : archive;
	}

	private final class MappedArchive extends ProducedStream {

		private final TarReader reader;

		private @Nullable TarArchiveEntry current;

		private boolean isOver;

		MappedArchive(TarReader reader) {
			this.reader = reader;
		}

		@Override
		protected byte @Nullable [] next() throws IOException {
			TarArchiveEntry entry = this.current;
			if (entry != null) {
				byte[] piece = this.reader.content().readNBytes(PIECE);
				if (piece.length > 0) {
					return piece;
				}
				this.current = null;
				return new byte[TarHeaders.padding(entry)];
			}
			if (this.isOver) {
				return null;
			}
			entry = this.reader.next();
			this.current = entry;
			this.isOver = entry == null;
			return (entry != null) ? TarHeaders.of(toContainer(entry)) : new byte[TarHeaders.END];
		}

	}

}
