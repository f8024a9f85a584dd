package com.deblox.dockermod.core.index;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.KnownHosts;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The content of the {@link OtherHostsFile}. Other versions read the names in its JSON.
 *
 * @param containers those of the other hosts
 * @param resources their volumes and networks
 * @param ownCopies see {@link ContainerIndex#ownCopies()}
 */
record StoredHosts(KnownHosts known, List<Container> containers, List<Resource> resources, List<String> ownCopies) {

	/** The text of a large cluster would not fit into the heap without compression. */
	String encode() throws IOException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (OutputStream out = new GZIPOutputStream(bytes)) {
			JsonMapper.shared().writeValue(out, this);
		}
		return Base64.getEncoder().encodeToString(bytes.toByteArray());
	}

	static StoredHosts decode(String text) throws IOException {
		try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
			return JsonMapper.shared().readValue(in, StoredHosts.class);
		}
	}

	/** A {@link ContainerEntry} without the details of its state. */
	record Container(String id, String node, List<String> names, String image, String state, Map<String, String> labels,
			long created, List<String> networks, @Nullable List<String> files) {

		static Container of(ContainerEntry entry) {
			return new Container(entry.id(), entry.node().value(), entry.names(), entry.image(), entry.state(),
					entry.labels(), entry.created(), entry.networks(), entry.files());
		}

		ContainerEntry entry() {
			return new ContainerEntry(this.id, new NodeName(this.node), this.names, this.image, this.state, null, null,
					0, this.labels, this.created, this.networks, this.files);
		}

	}

	/** A {@link ResourceEntry}. */
	record Resource(boolean volume, String name, String node, String project, @Nullable String owner, String storage,
			String network, @Nullable String home) {

		static Resource of(ResourceEntry entry) {
			return new Resource(entry.kind() == ResourceEntry.Kind.VOLUME, entry.name(), entry.node().value(),
					entry.project(), entry.owner(), entry.storage().toString(),
					(entry.network() != null) ? entry.network().text() : "", entry.home().value());
		}

		ResourceEntry entry() {
			return new ResourceEntry(this.volume ? ResourceEntry.Kind.VOLUME : ResourceEntry.Kind.NETWORK, this.name,
					new NodeName(this.node), this.project, this.owner, VolumeStorage.parse(this.storage),
					NetworkDefinition.ofText(this.network))
				.withHome(this.home);
		}

	}

}
