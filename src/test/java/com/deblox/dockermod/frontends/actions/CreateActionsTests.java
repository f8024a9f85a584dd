package com.deblox.dockermod.frontends.actions;

import java.util.List;

import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.MergePatch;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.PullPolicy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.frontends.actions.ActionFixtures.NODE1;
import static com.deblox.dockermod.frontends.actions.ActionFixtures.NODE2;
import static com.deblox.dockermod.frontends.actions.ActionFixtures.failure;
import static com.deblox.dockermod.frontends.actions.ActionFixtures.response;
import static org.assertj.core.api.Assertions.assertThat;

class CreateActionsTests {

	private static final String CREATED = "{\"Id\":\"adda8bf8\",\"Warnings\":[]}\n";

	private final ActionFixtures actions = new ActionFixtures();

	@BeforeEach
	void createsSucceed() {
		this.actions.creations = List.of(response(NODE2, 201, CREATED));
	}

	@Test
	void createWhenImageOnlyOrdersThatImage() {
		ActionResult result = this.actions.execute("{\"action\":\"create-container\",\"image\":\"ubuntu\"}");
		CreateOrder order = this.actions.orders.getFirst();
		assertThat(order.spec().toString()).isEqualTo("{\"Image\":\"ubuntu\"}");
		assertThat(order.name()).isNull();
		assertThat(order.instances()).isNull();
		assertThat(order.node()).isNull();
		assertThat(order.pull()).isEqualTo(PullPolicy.MISSING);
		assertThat(order.registryAuth()).isEqualTo("c2VjcmV0");
		assertThat(order.context()).isEqualTo(ActionFixtures.CONTEXT);
		assertThat(result.status()).isEqualTo(200);
		assertThat(ActionFixtures.text(result)).contains("\"Response\":{\"Body\":" + CREATED + "}")
			.endsWith("\"dockerInstance\":\"node2\",\"statusCode\":201}");
	}

	@Test
	void createWhenAllFieldsAreSetOrdersThem() {
		this.actions.execute("""
				{"action":"create-container","template":"test","image":"alpine:3","name":"/web","pull":"always",
				"dockerInstance":"node1","instances":2,
				"overrides":{"Cmd":null,"HostConfig":{"Memory":18446744073709551615,"X":1e400}}}""");
		CreateOrder order = this.actions.orders.getFirst();
		assertThat(order.spec().path("Image").asString()).isEqualTo("alpine:3");
		assertThat(order.spec().has("Cmd")).isFalse();
		assertThat(order.spec().path("Labels").path("dockermod.template").asString()).isEqualTo("test");
		assertThat(order.spec().path("HostConfig").toString())
			.isEqualTo("{\"Memory\":18446744073709551615,\"X\":1E+400}");
		assertThat(order.name()).isEqualTo("web");
		assertThat(order.pull()).isEqualTo(PullPolicy.ALWAYS);
		assertThat(order.node()).isEqualTo(NODE1);
		assertThat(order.instances()).isEqualTo(2);
	}

	@Test
	void createWhenFieldsHaveAnotherCaseOrdersWhatTheDaemonReads() {
		this.actions.execute("""
				{"action":"create-container","template":"test",
				"overrides":{"cmd":null,"hostConfig":{"binds":["data:/data"]}}}""");
		this.actions.execute("""
				{"action":"create-raw-container","body":{"image":"busybox","hostConfig":{"binds":["data:/data"]}}}""");
		assertThat(this.actions.orders).hasSize(2).allSatisfy((order) -> {
			assertThat(order.volumes()).containsExactly("data");
			assertThat(order.spec().propertyNames()).contains("Image").doesNotContain("Cmd", "cmd");
		});
	}

	@Test
	void createWhenTemplateOnlyOrdersItsSpec() {
		this.actions.execute("{\"action\":\"create-container\",\"template\":\"test\"}");
		assertThat(this.actions.orders.getFirst().spec().path("Image").asString()).isEqualTo("busybox");
	}

	@Test
	void createWhenOneInstanceIsRequestedReturnsList() {
		ActionResult result = this.actions
			.execute("{\"action\":\"create-container\",\"image\":\"ubuntu\",\"instances\":1}");
		assertThat(ActionFixtures.json(result).path("containers").size()).isEqualTo(1);
		assertThat(result.status()).isEqualTo(200);
	}

	@Test
	void createWhenSomeFailReportsEach() {
		this.actions.creations = List.of(response(NODE1, 201, CREATED), failure(NODE2, ErrorCode.TIMEOUT),
				response(NODE2, 409, "{\"message\":\"Conflict.\"}"));
		ActionResult result = this.actions
			.execute("{\"action\":\"create-container\",\"image\":\"ubuntu\",\"instances\":3}");
		assertThat(result.status()).isEqualTo(207);
		assertThat(ActionFixtures.json(result).at("/containers/0/Response/Body/Id").asString()).isEqualTo("adda8bf8");
		assertThat(ActionFixtures.json(result).at("/containers/1/requestId").asString())
			.isEqualTo(ActionFixtures.ID.value());
		assertThat(ActionFixtures.json(result).at("/containers/1/error").asString()).contains("TIMEOUT");
		assertThat(ActionFixtures.json(result).at("/containers/2/error").asString()).isEqualTo("Conflict.");
	}

	@Test
	void createWhenDaemonRefusesSpecPassesErrorOn() {
		this.actions.creations = List.of(response(NODE1, 400, "{\"message\":\"invalid spec\"}"));
		ActionResult result = this.actions
			.execute("{\"action\":\"create-raw-container\",\"body\":{\"Image\":\"a\",\"Cmd\":5}}");
		assertThat(result.status()).isEqualTo(400);
		assertThat(ActionFixtures.json(result).path("error").asString()).isEqualTo("invalid spec");
	}

	@Test
	void createRawKeepsBody() {
		String body = "{\"zeta\":1.10,\"Image\":\"a\",\"Env\":[\"X=\u00e9\"],\"n\":null}";
		this.actions.execute("{\"action\":\"create-raw-container\",\"body\":" + body + ",\"pull\":\"never\"}");
		assertThat(this.actions.orders.getFirst().spec().toString()).isEqualTo(body);
		assertThat(this.actions.orders.getFirst().pull()).isEqualTo(PullPolicy.NEVER);
	}

	/** From the appendix of RFC 7396. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
			{"a":"b"}          | {"a":"c"}                    | {"a":"c"}
			{"a":"b"}          | {"b":"c"}                    | {"a":"b","b":"c"}
			{"a":"b"}          | {"a":null}                   | {}
			{"a":"b","b":"c"}  | {"a":null}                   | {"b":"c"}
			{"a":["b"]}        | {"a":"c"}                    | {"a":"c"}
			{"a":"c"}          | {"a":["b"]}                  | {"a":["b"]}
			{"a":{"b":"c"}}    | {"a":{"b":"d","c":null}}     | {"a":{"b":"d"}}
			{"a":[{"b":"c"}]}  | {"a":[1]}                    | {"a":[1]}
			{"e":null}         | {"a":1}                      | {"e":null,"a":1}
			{}                 | {"a":{"bb":{"ccc":null}}}    | {"a":{"bb":{}}}
			""")
	void mergeFollowsTheStandard(String target, String patch, String expected) {
		ObjectNode changed = (ObjectNode) JsonMapper.shared().readTree(target);
		MergePatch.apply((ObjectNode) JsonMapper.shared().readTree(patch), changed);
		assertThat(changed).hasToString(expected);
	}

}
