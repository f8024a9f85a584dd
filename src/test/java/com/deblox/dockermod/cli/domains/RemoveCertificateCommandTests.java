package com.deblox.dockermod.cli.domains;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RemoveCertificateCommandTests {

	@Test
	void dryRunWhenAWildcardNeedsTheCertificateFails() {
		try (FakeNode node = new FakeNode().cluster("lab", "secret").json("/cluster/ingress", """
				{"dependents": [{"domain": "*.a.test", "certificate": "a.test", "problem": "no HTTP challenge"}]}""")) {
			CommandResult result = CommandResult.at(node, "certificates", "remove", "a.test", "--dry-run");
			assertThat(result.status()).isOne();
			assertThat(result.err()).contains("would stay, because the site *.a.test needs it");
			assertThat(CommandResult.at(node, "certificates", "remove", "b.test", "--dry-run").status()).isZero();
		}
	}

}
