package com.deblox.dockermod.features.ingress.checks;

import java.util.Map;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.ingress.sites.Middleware;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.projectfiles.Findings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Tests for {@link OpenSiteCheck}. */
class OpenSiteCheckTests {

	@ParameterizedTest
	@CsvSource({ "basicAuth, , true", "ipAllowList, , true", "compress, , false", "basicAuth, 127.0.0.1, false",
			"basicAuth, 0.0.0.0, false" })
	void checkPlanReportsOnlyAProtectedSiteWithoutAnAddress(String type, @Nullable String address, boolean isOpen) {
		Middleware middleware = mock();
		given(middleware.type()).willReturn(type);
		IngressStore store = mock();
		given(store.middleware("staff")).willReturn(middleware);
		ObjectNode service = JsonMapper.shared().createObjectNode();
		service.putObject("labels").put(Labels.DOMAIN, "shop.example.com").put("dockermod.middlewares", "staff");
		service.putArray("ports").addObject().put("target", 80).put("published", "8000").put("host_ip", address);
		Findings findings = new Findings();
		ObjectNode model = JsonMapper.shared().createObjectNode();
		model.putObject("services").set("db", service);
		new OpenSiteCheck(store).checkPlan(new FeatureCheck.Planned(new ProjectId("p", "", "a"), Caller.NODE,
				new ComposeModel("p", "/srv", model), Map.of(), (name) -> true,
				(name) -> new ImageDetails(MissingNode.getInstance()), false, findings, false));
		assertThat(findings.objections()).hasSize(isOpen ? 1 : 0)
			.allSatisfy((text) -> assertThat(text).contains("without the password", "127.0.0.1:8000:80"));
	}

}
