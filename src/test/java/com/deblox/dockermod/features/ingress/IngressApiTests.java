package com.deblox.dockermod.features.ingress;

import java.net.http.HttpRequest.BodyPublishers;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.List;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.frontends.api.ServedApi;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.Pem;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;

class IngressApiTests extends ServedApi {

	private static final String HOSTS = "/cluster/ingress/hosts";

	private static final String CERTIFICATES = "/cluster/ingress/certificates";

	private static final String MIDDLEWARES = "/cluster/ingress/middlewares/";

	@Test
	void hostIsAddedOnlyIfTheWholeRequestIsRight() {
		assertThat(post(HOSTS, "{\"nodes\": [\"node1\", \"nowhere\"]}").body()).contains("nowhere");
		assertThat(post(HOSTS, "{\"nodes\": [\"node1\"], \"email\": \"ops\"}").body()).contains("is no email");
		assertThat(post(HOSTS, "{\"node\": \"node1\"}").body()).contains("unknown field");
		assertThat(post(HOSTS, "{}").statusCode()).isEqualTo(400);
		assertThat(send("DELETE", HOSTS + "/node1").statusCode()).isEqualTo(404);
		assertThat(post(HOSTS, "{\"nodes\": [\"node1\"]}").body()).contains("node1", "starting");
		assertThat(send("DELETE", HOSTS + "/node1").body()).doesNotContain("node1");
	}

	@Slow
	@Test
	void certificateIsStoredOnlyIfAProxyCanUseIt() throws NoSuchAlgorithmException {
		SiteCertificate good = IngressBeans.certificate(SiteCertificate.OWN, "*.shop.test", Instant.now());
		SiteCertificate old = IngressBeans.certificate(SiteCertificate.OWN, "shop.test", Instant.EPOCH);
		assertThat(add(good.chain(), old.key())).contains("does not belong");
		assertThat(add(old.chain(), old.key())).contains("valid now");
		assertThat(add(good.key(), good.chain())).contains("certificate cannot be read");
		assertThat(add(good.chain(), "hidden")).contains("key cannot be read").doesNotContain("hidden");
		assertThat(
				add(good.chain() + Pem.of(List.of(CertificateAuthority.forSites("other").certificate())), good.key()))
			.contains("has signed none");
		assertThat(add(good.chain() + Pem.of(List.of(CertificateAuthority.forSites("test").certificate())), good.key()))
			.contains("expires");
		String issuer = Pem.of(List.of(CertificateAuthority.forSites("test").certificate()));
		assertThat(SiteCertificate.parse(issuer + good.chain(), good.key(), Instant.now()).chain())
			.isEqualTo(good.chain() + issuer);
		assertThat(add(issuer + good.chain(), good.key())).contains("expires").doesNotContain("warning");
		assertThat(add(good.chain(), Pem.of(KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate())))
			.contains("has the type Ed");
		assertThat(add(good.chain(), good.key())).contains("*.shop.test", "fullchain.pem").doesNotContain("PRIVATE");
		assertThat(send("DELETE", CERTIFICATES + "/*.shop.test").statusCode()).isEqualTo(200);
	}

	@Slow
	@Test
	void replaceKeysAnswersWithTheNewAuthority() {
		String first = send("POST", "/cluster/domains/authority/replace").body();
		assertThat(first).contains("BEGIN CERTIFICATE").doesNotContain("PRIVATE");
		assertThat(send("POST", "/cluster/domains/authority/replace").body()).isNotEqualTo(first);
	}

	@Test
	void grantWhenNameOrOwnerIsWrongIsRefused() {
		assertThat(send("PUT", "/cluster/domains/*/grant?owner=ada").body()).contains("is no domain");
		assertThat(send("PUT", "/cluster/domains/shop.test/grant?owner=").statusCode()).isEqualTo(400);
	}

	@Test
	void middlewareIsStoredOnlyIfAProxyCanUseItAndIsNeverShown() {
		String office = "{\"ipAllowList\": {\"sourceRange\": [\"192.0.2.0/24\"]}}";
		assertThat(put("a@file", office)).contains("is no name");
		assertThat(put("office", office.replace("24", "99"))).contains("is not stored", "sourceRange");
		assertThat(send("DELETE", MIDDLEWARES + "office").statusCode()).isEqualTo(404);
		assertThat(put("office", office)).contains("office", "ipAllowList").doesNotContain("192.0.2");
		assertThat(send("DELETE", MIDDLEWARES + "office").body()).doesNotContain("office");
	}

	@Test
	void trustWhenVisitorsCouldClaimAnAddressIsRefused() {
		assertThat(trust("{'headers': ['0.0.0.0/0']}")).contains("could claim any address");
		assertThat(trust("{'headers': ['::1'], 'proxyProtocol': ['::1']}")).contains("choose one");
		assertThat(trust("{'headers': ['10.0.0.1`)']}")).contains("is no address");
		assertThat(trust("{'headers': ['10.0.0.2', '10.0.0.1']}")).containsSubsequence("10.0.0.1", "10.0.0.2");
		assertThat(trust("{}")).contains("trustedProxies").doesNotContain("10.0.0");
	}

	private String trust(String body) {
		return send(
				request("PUT", "/cluster/ingress/trusted-proxies").PUT(BodyPublishers.ofString(body.replace('\'', '"')))
					.build())
			.body();
	}

	private String put(String name, String definition) {
		return send(request("PUT", MIDDLEWARES + name).PUT(BodyPublishers.ofString(definition)).build()).body();
	}

	private String add(String certificate, String key) {
		return post(CERTIFICATES,
				JsonNodeFactory.instance.objectNode().put("certificate", certificate).put("key", key).toString())
			.body();
	}

}
