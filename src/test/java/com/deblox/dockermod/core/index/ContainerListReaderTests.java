package com.deblox.dockermod.core.index;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

import com.deblox.dockermod.QuickRun;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.networks.ChosenAddresses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests the properties that the index takes from a daemon's list.
 */
class ContainerListReaderTests {

	private static final NodeName NODE = new NodeName("node1");

	private static final long NOW = 1_800_000_000;

	private static final String CONTAINER = """
			{"Id": "abc", "Names": ["/db/alias", "/web", "/other/link", "/web2"], "Image": "shop:1.2",
			 "ImageID": "sha256:1", "Command": "serve --password hidden", "Created": 1700000000, "State": "running",
			 "Env": ["PASSWORD=hidden"],
			 "Mounts": [{"Type": "volume", "Name": "data", "Source": "/var/lib/docker/volumes/data/_data"},
			            {"Type": "volume", "Name": "0123456789012345678901234567890123456789012345678901234567890123"},
			            {"Type": "bind", "Source": "/srv/web"}, {"Type": "tmpfs"}], "Ports": [{"PrivatePort": 80}], "Status": "Up 5 minutes",
			 "Labels": {"dockermod.owner": "ann", "com.docker.compose.project": "shop",
			            "com.docker.compose.service": "web", "secret": "hidden", "dockermod.request": "1"}}""";

	private final ContainerListReader reader = new ContainerListReader(JsonMapper.shared(), NODE,
			(id) -> id.equals("abc") ? "ann" : null, new ChosenAddresses(ContainerListReaderTests::inspect));

	@Test
	void readKnowsThePathsThatNoMountWrites() {
		ContainerEntry entry = Objects.requireNonNull(read("""
				[{"Id": "abc", "Mounts": [{"Type": "bind", "Source": "/conf", "RW": false},
				{"Type": "bind", "Source": "/both", "RW": false}, {"Type": "bind", "Source": "/both", "RW": true}]}]""")
			.get("abc"));
		assertThat(List.of("/both", "/conf", "/other")).filteredOn(entry::onlyReads).containsExactly("/conf");
	}

	@Test
	void readKeepsWhereToLookAndNoSecrets() {
		ContainerEntry entry = Objects.requireNonNull(read("[" + CONTAINER + "]").get("abc"));
		assertThat(entry)
			.isEqualTo(new ContainerEntry("abc", NODE, List.of("web", "web2"), "shop:1.2", "running", null, null,
					NOW - 300, Map.of("dockermod.owner", "ann", "com.docker.compose.project", "shop",
							"com.docker.compose.service", "web"),
					1_700_000_000, List.of(), List.of("/srv/web", "data")));
		assertThat(entry.toString()).doesNotContain("hidden");
		assertThat(entry.isRunning()).isTrue();
	}

	@Test
	void readFindsTheTraitsOfComposeContainers() {
		Map<String, ContainerEntry> entries = read(
				"""
						[{"Id":"tied","Labels":{"com.docker.compose.oneoff":"True","dockermod.traits":"",
						  "com.docker.swarm.constraints":"[\\"a==~b\\",\\"c!=d\\"]","com.docker.swarm.affinities":"[\\"a==b\\"]"},
						  "Ports":[{"PublicPort":80}],"Mounts":[{"Type":"volume","Name":"%s"}],
						  "NetworkSettings":{"Networks":{"net":{"IPAMConfig":{"IPv4Address":"10.0.0.9"}}}}},
						 {"Id":"free","Labels":{"com.docker.compose.oneoff":"False","com.docker.swarm.constraints":"[\\"a==~b\\"]"},
						  "Ports":[{"PrivatePort":80}],"Mounts":[{"Type":"volume","Name":"data"}],
						  "NetworkSettings":{"Networks":{"net":{"IPAMConfig":{"IPv4Address":"10.0.0.8"}},"other":{"IPAMConfig":{}}}}}]"""
					.formatted("a".repeat(64)));
		assertThat(ReplicaTrait.of(Objects.requireNonNull(entries.get("tied")))).containsExactly(ReplicaTrait.values());
		assertThat(Objects.requireNonNull(entries.get("tied")).labels()).as("the names that other versions read")
			.containsEntry("dockermod.traits",
					"ONE_OFF,ANONYMOUS_VOLUME,PUBLISHED_PORT,FIXED_ADDRESS,CONSTRAINT,AFFINITY");
		assertThat(ReplicaTrait.of(Objects.requireNonNull(entries.get("free")))).isEmpty();
	}

	/** A user has fixed one address, and a node has chosen the other. */
	private static EngineResponse inspect(EngineRequest request) {
		return EngineResponse.json(NODE, JsonMapper.shared()
			.readTree(
					"""
							{"NetworkSettings": {"Networks": {"fixed": {"IPAMConfig": {"IPv4Address": "10.0.0.9"}},
							"net": {"IPAMConfig": {"IPv4Address": "10.0.0.8"}, "DriverOpts": {"dockermod.address": "chosen"}}}}}"""));
	}

	@Test
	void readWhenAnImageHasTheOwnersLabelLeavesItOut() {
		assertThat(read("[{\"Id\":\"a\",\"Labels\":{\"dockermod.owner\":\"mallory\"}}]").get("a")).isNotNull()
			.extracting(ContainerEntry::owner)
			.isNull();
	}

	@Test
	void readTakesTheNetworksAndNoFieldOfAnInnerObject() {
		assertThat(
				read("""
						[{"Id":"a","HostConfig":{"Id":"inner","State":"inner"},"State":"exited","NetworkSettings":
						{"Networks":{"bridge":{"Aliases":["x"]},"shop":{"IPAMConfig":{"Networks":{"inner":{}}}},"db":null}}}]""")
					.get("a"))
			.isEqualTo(new ContainerEntry("a", NODE, List.of(), "", "exited", Map.of(), 0, List.of("shop", "db")));
	}

	@Test
	void readWhenFieldsHaveOtherTypesKeepsItsPlace() {
		long seed = QuickRun.seed();
		Random random = new Random(seed);
		for (int i = 0; i < 2000; i++) {
			String odd = "{%s,\"Id\":\"odd\",%s}".formatted(field(random, 3), field(random, 3));
			assertThat(read("[" + odd + "," + CONTAINER + "]")).as("seed %d: %s", seed, odd)
				.containsOnlyKeys("odd", "abc")
				.containsAllEntriesOf(read("[" + CONTAINER + "]"));
		}
	}

	private static String field(Random random, int depth) {
		List<String> names = List.of("Image", "State", "Status", "Created", "Names", "Labels", "NetworkSettings",
				"Networks", "Mounts", "Type", "Source", "dockermod.owner", "com.docker.compose.project");
		return "\"" + names.get(random.nextInt(names.size())) + "\":" + value(random, depth);
	}

	private static String value(Random random, int depth) {
		List<String> plain = List.of("null", "7", "1.5", "true", "\"bind\"", "[]", "{}");
		return switch ((depth > 0) ? random.nextInt(3) : 0) {
			case 0 -> plain.get(random.nextInt(plain.size()));
			case 1 -> "[" + value(random, depth - 1) + "," + value(random, depth - 1) + "]";
			default -> "{" + field(random, depth - 1) + "," + field(random, depth - 1) + "}";
		};
	}

	@Test
	void readKeepsTheDaemonsOrder() {
		assertThat(read("[{\"Id\":\"c\"},{\"Id\":\"a\"},{\"Id\":\"b\"}]").keySet()).containsExactly("c", "a", "b");
	}

	@Test
	void readWhenFieldsAreMissingTakesThemAsEmpty() {
		assertThat(read("[{\"Id\":\"a\",\"Names\":null,\"Labels\":null}]").get("a"))
			.isEqualTo(new ContainerEntry("a", NODE, List.of(), "", "", Map.of(), 0, List.of()));
	}

	@ParameterizedTest
	@ValueSource(strings = { "[]", "[ ]" })
	void readWhenThereAreNoneIsEmpty(String list) {
		assertThat(read(list)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "[{\"Id\":\"a\"},", "[{\"Id\":\"a\"}", "[{\"Id\":", "<html>" })
	void readWhenListBreaksOffIsRefused(String list) {
		assertThatExceptionOfType(JacksonException.class).isThrownBy(() -> read(list));
	}

	private Map<String, ContainerEntry> read(String list) {
		return this.reader.read(new ByteArrayInputStream(Requests.bytes(list)),
				new StateTimes((id) -> null, Map.of(), NOW));
	}

}
