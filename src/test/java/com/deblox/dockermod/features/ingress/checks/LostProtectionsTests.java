package com.deblox.dockermod.features.ingress.checks;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.features.ingress.IngressBeans;
import com.deblox.dockermod.features.ingress.sites.DomainLabels;
import com.deblox.dockermod.features.ingress.sites.Middleware;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class LostProtectionsTests {

	private static final Map<String, Middleware> STORED = Map.of("office",
			new Middleware("office", "{\"ipAllowList\": {\"sourceRange\": [\"10.0.0.0/8\"]}}"), "zip",
			new Middleware("zip", "{\"compress\": {}}"));

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					/admin=office      | /admin=zip         | x.a.test/admin loses its protection by office, and will be open to everybody.
					=zip /admin=office | =zip               | x.a.test/admin loses its protection by office, and will be open to everybody.
					=office            | =office /admin=zip | x.a.test/admin loses its protection by office, and will be open to everybody.
					=office            | =staff             | x.a.test loses its protection by office, and will be behind staff.
					=zip /admin=office | =office            | ''
					/admin=office      | /adm=zip           | ''
					*/admin=office     | */admin=office =zip | x.a.test/admin loses its protection by office, and will be open to everybody.
					*=zip =office      | *=zip              | x.a.test loses its protection by office, and will be open to everybody.
					*=office =office   | *=office           | ''
					""")
	void compareNamesEachAddressThatAnswersWithoutItsProtection(String before, String after, String warning) {
		assertThat(String.join("",
				new LostProtections(STORED::get).compare(routes(before), routes(after), List.of()).toList()))
			.isEqualTo(warning);
	}

	@Test
	void emptyLabelOpensOnlyItsOwnRoutesOnPurpose() {
		List<SiteAddress> opened = DomainLabels
			.openedIn(IngressBeans.labels("domain=x.a.test", "domain.api=x.a.test/api", "middlewares.api="));
		assertThat(new LostProtections(STORED::get).compare(routes("=office /api=office"), routes("=zip /api=zip"),
				opened))
			.containsExactly("x.a.test loses its protection by office, and will be open to everybody.");
		assertThat(DomainLabels
			.openedIn(IngressBeans.labels("domain=x.a.test", "domain.api=x.a.test/api", "middlewares="))).hasSize(2);
		assertThat(DomainLabels.openedIn(IngressBeans.labels("middlewares="))).isEmpty();
	}

	@Test
	void findBypassesNamesTheExactNamesWithoutTheProtectedPathOfTheirWildcard() {
		assertThat(new LostProtections(STORED::get)
			.findBypasses(IngressBeans.labels("domain=a.test,*.a.test,x.a.test,y.a.test",
					"domain.admin=*.a.test/admin,y.a.test/admin", "middlewares.admin=office")))
			.singleElement()
			.asString()
			.startsWith("x.a.test/admin is open to everybody");
	}

	private static List<LostProtections.Route> routes(String text) {
		return Stream.of(text.split(" ", -1))
			.map((route) -> route.split("=", -1))
			.map((parts) -> new LostProtections.Route(
					new SiteAddress(parts[0].startsWith("*") ? "*.a.test" : "x.a.test", parts[0].replace("*", "")),
					List.of(parts[1])))
			.toList();
	}

}
