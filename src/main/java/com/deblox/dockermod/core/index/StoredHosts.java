package com.deblox.dockermod.core.index;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.KnownHosts;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A text of the {@link OtherHostsFile}. Other versions read the names in its JSON.
 *
 * @param containers those of the other hosts
 * @param resources their volumes and networks
 * @param ownCopies see {@link ContainerIndex#ownCopies()}
 * @param removed the {@linkplain Entry#key keys} of those entries of earlier texts that
 * are gone
 */
record StoredHosts(KnownHosts known, List<Container> containers, List<Resource> resources, List<String> ownCopies,
		@Nullable List<String> removed) {

	static StoredHosts of(KnownHosts known, Collection<Entry> entries, List<String> ownCopies, List<String> removed) {
		return new StoredHosts(known,
				entries.stream().filter(Container.class::isInstance).map(Container.class::cast).toList(),
				entries.stream().filter(Resource.class::isInstance).map(Resource.class::cast).toList(), ownCopies,
				removed);
	}

	boolean hasIndex() {
		return !this.containers.isEmpty() || !this.resources.isEmpty()
				|| (this.removed != null && !this.removed.isEmpty());
	}

	/** The text of a large cluster would not fit into the heap without compression. */
	String encode() {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (OutputStream out = new GZIPOutputStream(bytes)) {
			JsonMapper.shared().writeValue(out, this);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return Base64.getEncoder().encodeToString(bytes.toByteArray());
	}

	/** Applies the texts of a file in their order. */
	static StoredHosts decode(List<String> texts) throws IOException {
		Map<String, Entry> entries = new HashMap<>();
		KnownHosts known = KnownHosts.NONE;
		List<String> ownCopies = List.of();
		for (String text : texts) {
			try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
				StoredHosts stored = JsonMapper.shared().readValue(in, StoredHosts.class);
				Objects.requireNonNullElse(stored.removed, List.<String>of()).forEach(entries::remove);
				stored.containers.forEach((one) -> entries.put(one.key(), one));
				stored.resources.forEach((one) -> entries.put(one.key(), one));
				known = stored.known;
				ownCopies = stored.ownCopies;
			}
		}
		return of(known, entries.values(), ownCopies, List.of());
	}

	/** A container, a volume or a network of a host. */
	sealed interface Entry {

		String node();

		/** Differs for all entries of a cluster. */
		String key();

	}

	/** A {@link ContainerEntry} without the details of its state. */
	record Container(String id, String node, List<String> names, String image, String state, Map<String, String> labels,
			long created, List<String> networks, @Nullable List<String> files) implements Entry {

		static Container of(ContainerEntry entry) {
			return new Container(entry.id(), entry.node().value(), entry.names(), entry.image(), entry.state(),
					entry.labels(), entry.created(), entry.networks(), entry.files());
		}

		@Override
		public String key() {
			return this.node + " container " + this.id;
		}

		ContainerEntry entry() {
			return new ContainerEntry(this.id, new NodeName(this.node), this.names, this.image, this.state, null, null,
					0, this.labels, this.created, this.networks, this.files);
		}

	}

	/** A {@link ResourceEntry}. */
	record Resource(boolean volume, String name, String node, String project, @Nullable String owner, String storage,
			String network, @Nullable String home) implements Entry {

		static Resource of(ResourceEntry entry) {
			return new Resource(entry.kind() == ResourceEntry.Kind.VOLUME, entry.name(), entry.node().value(),
					entry.project(), entry.owner(), entry.storage().toString(),
					(entry.network() != null) ? entry.network().text() : "", entry.home().value());
		}

		@Override
		public String key() {
			return this.node + (this.volume ? " volume " : " network ") + this.name;
		}

		ResourceEntry entry() {
			return new ResourceEntry(this.volume ? ResourceEntry.Kind.VOLUME : ResourceEntry.Kind.NETWORK, this.name,
					new NodeName(this.node), this.project, this.owner, VolumeStorage.parse(this.storage),
					NetworkDefinition.ofText(this.network))
				.withHome(this.home);
		}

	}

}
