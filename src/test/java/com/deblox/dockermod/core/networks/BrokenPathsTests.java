package com.deblox.dockermod.core.networks;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class BrokenPathsTests {

	private final NavigableMap<String, String> reports = new TreeMap<>();

	private final BrokenPaths paths = paths();

	/** A report is its node, and the hosts that it misses. The node z is lost. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			a>c b>c c>ab | a | abc | c   | c c
			a>b b>a      | b | ab  | a   | b
			a>b b>a      | a | b   | a   | b
			a>bc b>a c>a | a | abc | b c | a a
			a>bc b>a c>a | a | bc  | a   | a a
			b>c          | a | abc | c   | c
			z>ab         | a | abz | ''  | ''
			""")
	void hostThatFewestReachIsCutOffUnlessItIsTheHomeWithContainers(String reported, String home, String running,
			String cutOff, String blamed) {
		for (String report : reported.split(" ", -1)) {
			report(report.substring(0, 1),
					new PathReport(0,
							Stream.of(report.substring(2).split("", 0))
								.map((other) -> new PathReport.Path(other, List.of("net"), 5702, 0, 1370, 1))
								.toList(),
							null));
		}
		assertThat(
				words(this.paths.findCutOff("net", new NodeName(home), (node) -> running.contains(node.value()) ? 1 : 0)
					.keySet()
					.stream()))
			.isEqualTo(cutOff);
		assertThat(words(this.paths.all().stream().map(BrokenPaths.Pair::host))).isEqualTo(blamed);
		assertThat(this.paths.findCutOff("other", null, (node) -> 0)).isEmpty();
	}

	@Test
	void hostWithoutDockersRulesIsCutOffInEachNetwork() {
		report("a", new PathReport(1, List.of(), null));
		assertThat(this.paths.findCutOff("net", null, (node) -> 0))
			.isEqualTo(Map.of(new NodeName("a"), PathReport.LOST_RULES));
	}

	private void report(String node, PathReport report) {
		this.reports.put(node, JsonMapper.shared().writeValueAsString(report));
	}

	private static String words(Stream<NodeName> nodes) {
		return nodes.map(NodeName::value).collect(Collectors.joining(" "));
	}

	private BrokenPaths paths() {
		MirroredMap<String> shared = mock();
		given(shared.all()).willReturn(this.reports);
		Nodes nodes = mock();
		given(nodes.find(any(NodeName.class))).willAnswer((call) -> {
			NodeName name = call.getArgument(0);
			return mock(Node.class,
					(method) -> method.getMethod().getName().equals("name") ? name : name.value().equals("z"));
		});
		return new BrokenPaths(shared, nodes);
	}

}
