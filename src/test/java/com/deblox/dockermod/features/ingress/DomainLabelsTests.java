package com.deblox.dockermod.features.ingress;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.ingress.sites.DomainLabels;
import com.deblox.dockermod.features.ingress.sites.IgnoredLabels;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

class DomainLabelsTests {

	private final ObjectNode json = JsonNodeFactory.instance.objectNode();

	private final ObjectNode labels = this.json.putObject("Config").putObject("Labels").put(Labels.DOMAIN, "shop.test");

	private final ContainerDetails container = new ContainerDetails(this.json);

	@Test
	void labelsOfImagesAndOfComposeRunDoNotCount() {
		this.labels.put(Labels.PORT, "80").put(Caller.OWNER, "ada");
		assertThat(read())
			.isEqualTo(new DomainLabels("", List.of(new DomainLabels.Route(new SiteAddress("shop.test", ""), 80,
					List.of(), new Replica.Options("http", false))), null, SiteAddress.parseAll("shop.test")));
		assertThat(DomainLabels.of(this.container, Labels.PORT::equals).sites()).isEmpty();
		assertThat(DomainLabels.of(this.container, Labels.DOMAIN::equals).mistake()).hasMessageContaining("no port");
		this.labels.put(Labels.ONE_OFF, "True");
		assertThat(read().sites()).isEmpty();
	}

	@Test
	void mistakeLeavesTheAddressesThatTheContainerItselfNames() {
		this.labels.put(Labels.DOMAIN, "shop.test,https://wrong.test")
			.put(Labels.DOMAIN + ".api", "shop.test/api")
			.put(Labels.DOMAIN + ".image", "image.test");
		assertThat(DomainLabels.of(this.container, (label) -> !label.endsWith(".image")).named())
			.isEqualTo(SiteAddress.parseAll("shop.test,shop.test/api"));
	}

	@Test
	void portWithoutLabelIsTheOnlyExposedTcpPort() {
		ObjectNode ports = this.json.withObjectProperty("Config")
			.putObject("ExposedPorts")
			.putNull("81/tcp")
			.putNull("53/udp");
		assertThat(read().routes().getFirst().port()).isEqualTo(81);
		ports.putNull("82/tcp");
		assertThat(read().mistake()).hasMessageContaining("several ports");
		this.labels.put(Labels.PORT, "65536");
		assertThat(read().mistake()).hasMessageContaining("is no port");
	}

	@Test
	void middlewaresThatCannotCountCloseTheSite() {
		this.labels.put(Labels.PORT, "80").put(Labels.MIDDLEWARES, "office, password");
		assertThat(read().routes().getFirst().middlewares()).containsExactly("office", "password");
		DomainLabels inherited = DomainLabels.of(this.container, (label) -> !label.equals(Labels.MIDDLEWARES));
		assertThat(inherited.sites()).isEmpty();
		assertThat(inherited.mistake()).hasMessageContaining("comes from its image");
		for (String wrong : List.of("password@file", "a,", "a b", "a,".repeat(10) + "a")) {
			this.labels.put(Labels.MIDDLEWARES, wrong);
			assertThat(read().sites()).isEmpty();
			assertThat(read().mistake()).hasMessageContaining("dockermod.middlewares is wrong");
		}
	}

	@Test
	void domainsMayBeSeparatedAsInABlockOfYaml() {
		assertThat(SiteAddress.parseAll(" a.test. b.test/api,\nc.test,\n")).map(SiteAddress::toString)
			.containsExactly("a.test", "b.test/api", "c.test");
	}

	@Test
	void labelsMayBeWrittenAsInABrowserOrInExpose() {
		this.labels.put(Labels.DOMAIN, "Bücher.test/@me").put(Labels.PORT, "80/tcp");
		assertThat(read().sites()).map(SiteAddress::toString).containsExactly("xn--bcher-kva.test/@me");
		assertThat(read().routes().getFirst().port()).isEqualTo(80);
	}

	@Test
	void createWarnsOfLabelsThatCannotWork() {
		assertThat(LabelWarnings.find(this.container, (name) -> null)).isEmpty();
		this.labels.put(Labels.PORT, "http").put("dockermod.middleware", "staff");
		assertThat(String.join(" ", LabelWarnings.find(this.container, (name) -> null))).contains("is no port",
				"has no effect");
	}

	@Test
	void namedRouteTakesWhatItLacksFromTheOthers() {
		this.labels.setAll(IngressBeans.labels("port=80", "middlewares=staff", "domain.a=a.test", "port.a=81",
				"scheme.a=h2c", "domain.b=b.test", "middlewares.b="));
		assertThat(read().routes())
			.map((route) -> route.options().scheme() + " " + route.port() + " " + route.middlewares())
			.containsExactly("http 80 [staff]", "h2c 81 [staff]", "http 80 []");
		assertThat(DomainLabels.of(this.container, (label) -> !label.endsWith("middlewares.b")).routes()).hasSize(3)
			.allMatch((route) -> route.middlewares().contains("staff"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			prot=80             | did you mean dockermod.port?
			middleware.admin=a  | did you mean dockermod.middlewares.admin?
			admin.middlewares=a | did you mean dockermod.middlewares.admin?
			protocol=https      | did you mean dockermod.scheme?
			port.console=81     | add the label dockermod.domain.console
			scheme=grpc         | write http or https or h2c
			domain.a=shop.test  | two of its labels name shop.test
			""")
	void createNamesTheFixForALabel(String label, String fix) {
		this.labels.setAll(IngressBeans.labels(label, "home=a"));
		assertThat(LabelWarnings.find(this.container, (name) -> null)).singleElement().asString().contains(fix);
	}

	@ParameterizedTest
	@CsvSource({ "middleware.admin, shop.test/admin", "midlewares, shop.test/admin", "middlewares.admin, ''" })
	void routeThatWouldLoseItsMiddlewaresIsIncomplete(String label, String domain) {
		this.labels.put("dockermod." + label, "staff").put("dockermod.domain.admin", domain);
		assertThat(new IgnoredLabels(this.labels, "").findIncomplete()).singleElement()
			.asString()
			.contains("dockermod." + label + " has no effect");
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "https://shop.test", "*.test", "a.*.shop.test", "*a.shop.test", "*.*.shop.test", "**.shop.test",
					"shop", "10.0.0.1", "shop.test:80", "a.test/../b", "a.test`", "straße.test", "a..test", "," })
	void wrongDomainIsAMistake(String domain) {
		this.labels.put(Labels.DOMAIN, domain);
		assertThat(read().mistake()).hasMessageContaining("is no domain");
	}

	private DomainLabels read() {
		return DomainLabels.of(this.container, (label) -> true);
	}

}
