package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * The other hosts of this host's overlays. The index names new ones. A cache file keeps
 * their reports over a restart of this node, during which their nodes can be down, too.
 * One thread changes it, and any thread may read it.
 */
final class Neighbours implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(Neighbours.class);

	private final OverlayDirectory directory;

	private final Neighbour.Transport transport;

	private final ChangeSignal signal;

	private final DurableFile file;

	private final Map<NodeName, Neighbour> neighbours = new ConcurrentSkipListMap<>();

	/** The content of the file, or {@code null} until this class has read it. */
	private @Nullable List<Stored> stored;

	Neighbours(OverlayDirectory directory, Neighbour.Transport transport, ChangeSignal signal, DurableFile file) {
		this.directory = directory;
		this.transport = transport;
		this.signal = signal;
		this.file = file;
	}

	/** Returns the neighbours, sorted by name. */
	Collection<Neighbour> all() {
		return this.neighbours.values();
	}

	/** Returns the neighbours that have a network, by their report or by the index. */
	List<Neighbour> of(LocalNetwork network) {
		Set<NodeName> holders = this.directory.holders(network);
		return all().stream()
			.filter((neighbour) -> holders.contains(neighbour.name())
					|| neighbour.report().networks().contains(network.id()))
			.toList();
	}

	/** Follows the hosts of these networks, and no others. */
	void update(List<LocalNetwork> networks) {
		List<String> ids = networks.stream().map(LocalNetwork::id).toList();
		if (this.stored == null) {
			load(ids);
		}
		Set<NodeName> wanted = new HashSet<>();
		networks.forEach((network) -> wanted.addAll(this.directory.holders(network)));
		all().stream()
			.filter((neighbour) -> !Collections.disjoint(neighbour.report().networks(), ids))
			.forEach((neighbour) -> wanted.add(neighbour.name()));
		wanted.removeIf(this.directory::isForgotten);
		for (Neighbour neighbour : all()) {
			if (!wanted.contains(neighbour.name())) {
				this.neighbours.remove(neighbour.name());
				neighbour.close();
			}
		}
		wanted.forEach((name) -> follow(name, ids));
	}

	private void follow(NodeName name, List<String> ids) {
		Neighbour known = this.neighbours.get(name);
		InetSocketAddress address = this.directory.address(name, (known != null) ? known.address() : null);
		if (address != null) {
			this.neighbours.put(name, (known != null) ? known.with(address, ids)
					: new Neighbour(name, address, ids, OverlayReport.NONE, this.transport, this.signal).start());
		}
	}

	private void load(List<String> ids) {
		List<Stored> stored = new ArrayList<>();
		this.stored = stored;
		try {
			for (String line : this.file.read()) {
				Stored one = JsonMapper.shared().readValue(line, Stored.class);
				NodeName name = new NodeName(one.name());
				this.neighbours.put(name, new Neighbour(name, new InetSocketAddress(one.host(), one.port()), ids,
						one.report(), this.transport, this.signal)
					.start());
				stored.add(one);
			}
		}
		catch (IOException | RuntimeException ex) {
			logger.warn("{} cannot be read, so the other nodes must send their names again: {}", this.file,
					ex.toString());
		}
	}

	/** Writes the cache file, if a report has changed. */
	void store() {
		List<Stored> now = all().stream()
			.map((neighbour) -> new Stored(neighbour.name().value(), neighbour.address().getHostString(),
					neighbour.address().getPort(), neighbour.report()))
			.toList();
		if (this.stored != null && !now.equals(this.stored)) {
			this.stored = now;
			try {
				this.file.write(now.stream().map(JsonMapper.shared()::writeValueAsString).toList());
			}
			catch (IOException ex) {
				logger.warn("{} cannot be written: {}", this.file, ex.toString());
			}
		}
	}

	@Override
	public void close() {
		all().forEach(Neighbour::close);
	}

	/**
	 * A line of the cache file. Later versions read the names of the components.
	 *
	 * @param name the name of the node
	 * @param host its address
	 * @param port its port for streams
	 * @param report its last report
	 */
	record Stored(String name, String host, int port, OverlayReport report) {
	}

}
