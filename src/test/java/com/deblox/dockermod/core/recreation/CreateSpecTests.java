package com.deblox.dockermod.core.recreation;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CreateSpec}, with a recorded request and with a
 * {@link RecordInference}.
 */
class CreateSpecTests {

	private static final String ID = "0123456789abcdef".repeat(4);

	private final ObjectNode container = read("""
			{"Id": "%s", "Name": "/web", "Config": {"Image": "shop:1"}, "HostConfig": {"NetworkMode": "bridge"},
			 "NetworkSettings": {"Networks": {"bridge": {"IPAMConfig": null, "IPAddress": "172.17.0.2"}}}, "Mounts": []}
			""".formatted(ID));

	private final ObjectNode image = read("{\"Config\": {}}");

	/** The daemon's answer to any request. */
	private final ObjectNode answer = read("{\"Name\": \"server\"}");

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			Env          | ["A=1", "OFF", "PATH=/bin"]      | ["PATH=/bin", "A=2"]             | ["A=1", "OFF"]
			Env          | ["DATA=/old", "PATH=/bin"]       | ["PATH=/bin", "DATA=/old"]       | ["DATA=/old"]
			Env          | ["PATH=/bin", "DATA=/old"]       | ["PATH=/bin", "DATA=/old"]       | null
			Labels       | {"a": "1", "b": "2"}             | {"a": "1", "b": "3"}             | {"b": "2"}
			Volumes      | {"/a": {}, "/b": {}}             | {"/a": {}}                       | {"/b": {}}
			User         | "www"                            | "www"                            | null
			User         | "root"                           | "www"                            | "root"
			WorkingDir   | "/srv"                           | "/srv"                           | null
			StopSignal   | "SIGINT"                         | "SIGTERM"                        | "SIGINT"
			Healthcheck  | {"Test": ["CMD", "a"], "Retries": 9} | {"Test": ["CMD", "a"]}       | {"Retries": 9}
			Healthcheck  | {"Test": ["NONE"]}               | {"Test": ["CMD", "a"]}           | {"Test": ["NONE"]}
			Entrypoint   | ["a"]                            | ["a"]                            | null
			Entrypoint   | null                             | ["a"]                            | [""]
			Cmd          | ["a"]                            | ["a"]                            | null
			Cmd          | ["b"]                            | ["a"]                            | ["b"]
			""")
	void configLeavesOutWhatCameFromTheImage(String name, String ofContainer, String ofImage, String expected) {
		((ObjectNode) this.container.path("Config")).set(name, JsonMapper.shared().readTree(ofContainer));
		((ObjectNode) this.image.path("Config")).set(name, JsonMapper.shared().readTree(ofImage));
		JsonNode written = spec().path(name);
		assertThat(written.isMissingNode() ? "null" : written.toString())
			.isEqualTo(JsonMapper.shared().readTree(expected).toString());
	}

	@Test
	void commandOfTheImageStaysIfTheContainerHasItsOwnEntrypoint() {
		this.container.withObject("/Config").putArray("Entrypoint").add("mine");
		this.container.withObject("/Config").putArray("Cmd").add("serve");
		this.image.withObject("/Config").putArray("Cmd").add("serve");
		assertThat(spec().path("Cmd").path(0).asString()).isEqualTo("serve");
	}

	@ParameterizedTest
	@CsvSource({ "0123456789ab, bridge, false", "mine, bridge, true", "mine, host, true", "server, host, false",
			"mine, container:1, false" })
	void hostnameIsWrittenOnlyIfTheUserChoseIt(String hostname, String mode, boolean isWritten) {
		this.container.withObject("/Config").put("Hostname", hostname);
		this.container.withObject("/HostConfig").put("NetworkMode", mode);
		this.container.withObject("/NetworkSettings").remove("Networks");
		assertThat(spec().has("Hostname")).isEqualTo(isWritten);
	}

	@Test
	void requestDecidesAboutValuesOfTheImageAndOfTheDaemon() {
		this.container.set("Config", read("""
				{"Image": "shop:1", "Env": ["PATH=/bin", "DATA=/old"], "User": "www", "Cmd": ["run"], "Tty": true}
				"""));
		this.container.withObject("/HostConfig").put("Runtime", "nvidia").put("ShmSize", 5).put("Memory", 7);
		ObjectNode spec = CreateSpec.of(new ContainerDetails(this.container), read("""
				{"env": ["DATA=/old"], "CMD": "run", "User": null, "hostconfig": {"ShmSize": 5, "Memory": 1}}
				"""));
		assertThat(spec.deepCopy().remove(List.of("HostConfig", "NetworkingConfig"))).isEqualTo(read("""
				{"Image": "shop:1", "Env": ["DATA=/old"], "Cmd": ["run"], "Tty": true}
				"""));
		assertThat(spec.path("HostConfig").has("Runtime")).as("a default of the daemon").isFalse();
		assertThat(spec.at("/HostConfig/ShmSize").asInt()).isEqualTo(5);
		assertThat(spec.at("/HostConfig/Memory").asInt()).as("a later update").isEqualTo(7);
	}

	@Test
	void anonymousVolumeKeepsItsOptions() {
		this.container.withArray("/HostConfig/Mounts")
			.add(read("{\"Type\": \"volume\", \"Target\": \"/data/\", \"VolumeOptions\": {\"NoCopy\": true}}"));
		this.container.withArray("/Mounts")
			.add(read("{\"Type\": \"volume\", \"Name\": \"abc\", \"Destination\": \"/data\", \"RW\": true}"));
		assertThat(spec().at("/HostConfig/Mounts")).containsExactly(read("""
				{"Type": "volume", "Source": "abc", "Target": "/data/", "VolumeOptions": {"NoCopy": true}}
				"""));
	}

	@ParameterizedTest
	@CsvSource({ "dockermod.owner=ada, true, ada", "dockermod.owner=ada, false, ada", "'', true, ''", "'', false, ''" })
	void ownerStaysOnlyIfANodeHasWrittenIt(String proof, boolean isImageKnown, String owner) {
		this.container.withObject("/HostConfig").put("ContainerIDFile", proof);
		this.container.withObject("/Config/Labels").put(Caller.OWNER, "ada");
		this.image.withObject("/Config/Labels").put(Caller.OWNER, "ada");
		if (!isImageKnown) {
			this.image.removeAll();
		}
		assertThat(spec().path("Labels").path(Caller.OWNER).asString("")).isEqualTo(owner);
	}

	@Test
	void portsStayPublished() {
		this.container.withObject("/HostConfig/PortBindings").putArray("80/tcp").addObject().put("HostPort", "8080");
		ObjectNode spec = spec();
		CreateSpec.exposeBoundPorts(spec);
		assertThat(spec.path("ExposedPorts").propertyNames()).containsExactly("80/tcp");
	}

	@Test
	void networksKeepWhatTheUserChose() {
		this.container.set("NetworkSettings", read("""
				{"Networks": {"shop": {"IPAMConfig": {"IPv4Address": "10.1.0.9"}, "Aliases": ["db", "0123456789ab"],
				 "IPAddress": "10.1.0.9", "EndpointID": "1", "GwPriority": 3}}}
				"""));
		ObjectNode spec = spec();
		assertThat(spec.path("HostConfig").path("NetworkMode").asString()).as("it left the bridge").isEqualTo("shop");
		assertThat(spec.path("NetworkingConfig").path("EndpointsConfig").path("shop")).isEqualTo(read("""
				{"IPAMConfig": {"IPv4Address": "10.1.0.9"}, "GwPriority": 3, "Aliases": ["db"]}
				"""));
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			02:42:0a:01:00:09, 1,  26.1.5, macvlan, false
			02:00:00:00:00:07, 1,  26.1.5, bridge,  true
			7e:11:22:33:44:55, 1,  28.2.2, bridge,  false
			7e:11:22:33:44:55, 1,  28.2.2, macvlan, true
			7e:11:22:33:44:55, '', 28.2.2, bridge,  true
			00:16:3e:33:44:55, 1,  29.0.0, bridge,  true
			""")
	void macAddressOfAFurtherNetworkStaysUnlessTheDaemonHasGeneratedIt(String address, String endpoint, String version,
			String driver, boolean isKept) {
		this.answer.put("Version", version).put("Driver", driver);
		this.container.withObject("/NetworkSettings/Networks/lan")
			.put("MacAddress", address)
			.put("EndpointID", endpoint)
			.put("NetworkID", ID)
			.put("IPAddress", "10.1.0.9");
		assertThat(spec().at("/NetworkingConfig/EndpointsConfig/lan/MacAddress").asString(""))
			.isEqualTo(isKept ? address : "");
	}

	/** A daemon before version 29 refuses two spellings of the address. */
	@Test
	void macAddressOfTheFirstNetworkIsWrittenOnce() {
		this.container.withObject("/Config").put("MacAddress", "00:16:3E:33:44:55");
		this.container.withObject("/NetworkSettings/Networks/bridge").put("MacAddress", "00:16:3e:33:44:55");
		assertThat(spec().findValuesAsString("MacAddress")).containsExactly("00:16:3E:33:44:55");
	}

	@ParameterizedTest
	@CsvSource({ "bridge, true", "container:vpn, false" })
	void portsOfALostImageStayUnlessTheNetworkIsThatOfAContainer(String mode, boolean areKept) {
		this.image.removeAll();
		this.container.withObject("/Config/ExposedPorts").putObject("80/tcp");
		this.container.withObject("/HostConfig").put("NetworkMode", mode);
		assertThat(spec().has("ExposedPorts")).isEqualTo(areKept);
	}

	@Test
	void anonymousVolumesKeepTheirData() {
		// a path alone stands for a new volume
		this.container.withObject("/HostConfig").putArray("Binds").add("named:/named/").add("/data");
		this.container.withArray("/Mounts")
			.add(read("{\"Type\": \"volume\", \"Name\": \"named\", \"Destination\": \"/named\", \"RW\": true}"))
			.add(read("{\"Type\": \"volume\", \"Name\": \"%s\", \"Destination\": \"/data\", \"RW\": true}"
				.formatted(ID)));
		assertThat(spec().path("HostConfig").path("Binds").toString()).isEqualTo("[\"named:/named/\"]");
		assertThat(spec().path("HostConfig").path("Mounts")).containsExactly(
				read("{\"Type\": \"volume\", \"Source\": \"%s\", \"Target\": \"/data\", \"ReadOnly\": false}"
					.formatted(ID)));
	}

	@Test
	void linksNameTheNewContainer() {
		this.container.withObject("/HostConfig").putArray("Links").add("/db.dockermod-done:/web/database");
		assertThat(spec().path("HostConfig").path("Links").path(0).asString()).isEqualTo("db:database");
	}

	private ObjectNode spec() {
		Engine daemon = (request) -> EngineResponse.of(new NodeName("a"), 200, Map.of(),
				Requests.bytes(this.answer.toString()));
		return CreateSpec.of(new ContainerDetails(this.container),
				RecordInference
					.of(new ContainerDetails(this.container), new ImageDetails(this.image),
							new EngineClient(daemon, RequestContext.ofNode()))
					.spec());
	}

	private static ObjectNode read(String json) {
		return (ObjectNode) JsonMapper.shared().readTree(json);
	}

}
