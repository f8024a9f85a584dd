package com.deblox.dockermod.features.names;

import java.net.InetAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.FirewallChain;
import com.deblox.dockermod.core.networks.Subnet;
import com.deblox.dockermod.features.names.NameTable.Entry;
import com.deblox.dockermod.features.names.NameTable.Network;

/**
 * Writes and reads the file of a {@link NameTable}. A line is a keyword, and fields that
 * blanks separate. A field is a list of URL-encoded texts that commas separate. During an
 * upgrade, two versions read the file, so a reader skips unknown keywords and further
 * fields.
 */
public final class NameTableFormat {

	private NameTableFormat() {
	}

	public static List<String> write(NameTable table) {
		List<String> lines = new ArrayList<>();
		lines.add(line("host", table.forwarders(), new TreeSet<>(table.forwarded()), new TreeSet<>(table.reloading()),
				new TreeSet<>(table.devices())));
		table.firewall().forEach((chain) -> lines.add(line("chain", chain.table(), chain.hook(), chain.rules())));
		for (Network network : table.networks()) {
			lines.add(line("network", network.name(), network.subnet(), network.share(), network.isInternal(),
					network.device(), network.neighbours()));
			for (Entry entry : network.entries()) {
				List<String> links = List.copyOf(new TreeSet<>(entry.links().keySet()));
				lines.add(line("entry", entry.holder(), entry.rank(), entry.address(), entry.address6(),
						entry.isLasting(), entry.state(), entry.names(), links,
						links.stream().map(entry.links()::get).toList()));
			}
		}
		return lines;
	}

	private static String line(Object... fields) {
		return Stream.of(fields)
			.map((field) -> ((field instanceof Collection<?> texts) ? texts : List.of(field)).stream()
				.map((text) -> URLEncoder.encode(String.valueOf(text), StandardCharsets.UTF_8))
				.collect(Collectors.joining(",")))
			.collect(Collectors.joining(" "));
	}

	/** Leaves out each line that it cannot read, with the entries of such a network. */
	public static NameTable read(List<String> lines) {
		NameTable host = NameTable.NONE;
		List<FirewallChain> chains = new ArrayList<>();
		List<Network> networks = new ArrayList<>();
		List<Entry> entries = new ArrayList<>();
		for (String line : lines) {
			Fields fields = new Fields(List.of(line.split(" ", -1)));
			try {
				switch (fields.text(0)) {
					case "host" -> host = new NameTable(List.of(), fields.list(1), Set.copyOf(fields.list(2)),
							Set.copyOf(fields.list(3)), Set.copyOf(fields.list(4)), List.of());
					case "chain" -> chains.add(new FirewallChain(fields.text(1), fields.text(2), fields.list(3)));
					case "network" -> {
						entries = new ArrayList<>();
						networks.add(new Network(fields.text(1), fields.subnet(2), fields.subnet(3),
								Boolean.parseBoolean(fields.text(4)), fields.text(5), fields.list(6), entries));
					}
					case "entry" -> entries.add(readEntry(fields));
					default -> {
						// a line of a later version
					}
				}
			}
			catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
				// the other names still resolve
			}
		}
		return new NameTable(networks, host.forwarders(), host.forwarded(), host.reloading(), host.devices(), chains);
	}

	private static Entry readEntry(Fields fields) {
		Map<String, String> links = new HashMap<>();
		List<String> targets = fields.texts(9);
		List<String> names = fields.list(8);
		for (int i = 0; i < names.size(); i++) {
			links.put(names.get(i), targets.get(i));
		}
		return new Entry(fields.text(1), Integer.parseInt(fields.text(2)), fields.address(3),
				fields.text(4).isEmpty() ? "" : fields.address(4), Boolean.parseBoolean(fields.text(5)),
				NameTable.State.valueOf(fields.text(6)), fields.list(7), links);
	}

	/** The fields of a line. A missing or wrong one throws an exception. */
	private record Fields(List<String> all) {

		String text(int index) {
			return texts(index).getFirst();
		}

		List<String> list(int index) {
			return this.all.get(index).isEmpty() ? List.of() : texts(index);
		}

		List<String> texts(int index) {
			return Stream.of(this.all.get(index).split(",", -1))
				.map((text) -> URLDecoder.decode(text, StandardCharsets.UTF_8))
				.toList();
		}

		String address(int index) {
			Objects.requireNonNull(InetAddress.ofLiteral(text(index)));
			return text(index);
		}

		Subnet subnet(int index) {
			Subnet subnet = Subnet.parse(text(index));
			if (subnet == null) {
				throw new IllegalArgumentException("no subnet");
			}
			return subnet;
		}

	}

}
