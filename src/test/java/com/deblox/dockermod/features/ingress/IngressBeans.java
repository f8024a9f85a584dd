package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.cluster.replication.SealedFile;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.features.ingress.store.IngressEntry;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;
import com.deblox.dockermod.server.security.CertificateAuthority;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The beans of this package that the API needs, and values for its tests.
 */
@Import({ Sites.class, SiteCheck.class })
public class IngressBeans {

	/** To derive its key takes longer than most tests. */
	private static final CertificateAuthority AUTHORITY = CertificateAuthority.forSites("test");

	@Bean
	public IngressStore ingressStore(TestNode node, Clock clock) throws IOException {
		Path folder = Files.createTempDirectory(Path.of("target"), "ingress");
		return new IngressStore(new DurableMap<>(node.hazelcast, node.handlers, String.valueOf(folder.getFileName()),
				new SealedFile(new DurableFile(folder.resolve("ingress")), TestMembers.SECRET), IngressEntry.class,
				node.nodes.self(), clock), node.nodes.self(), clock);
	}

	/** Returns labels such as {@code port=80}, with the prefix of DockerMod. */
	public static ObjectNode labels(String... labels) {
		ObjectNode json = JsonNodeFactory.instance.objectNode();
		Stream.of(labels)
			.map((label) -> label.split("=", 2))
			.forEach((label) -> json.put("dockermod." + label[0], label[1]));
		return json;
	}

	public static SiteCertificate certificate(String source, String name, Instant now) {
		KeyPair keys = CertificateAuthority.newKey();
		return SiteCertificate.of(source,
				List.of(AUTHORITY.issueForSite(name, keys.getPublic(), now, Duration.ofDays(89))), keys.getPrivate());
	}

}
