package com.deblox.dockermod.server.security;

import java.util.List;

import com.deblox.dockermod.base.settings.Ranges;
import com.deblox.dockermod.base.settings.WrongSettingException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The port with TLS from the cluster's own certificate authority.
 *
 * @param port the port at server.address with TLS from the cluster's own certificate
 * authority; 0 switches it off. Without this setting, a node that has a secret and serves
 * other hosts uses 2376
 * @param names further host names and addresses by which clients reach this node, for its
 * certificate. The certificate always has the node's addresses, its name, the names of
 * its host, and localhost
 * @param only whether other machines reach this node only with TLS. The plain port then
 * listens only on loopback
 */
@ConfigurationProperties("dockermod.tls")
record TlsProperties(@Nullable Integer port, @DefaultValue List<String> names, @DefaultValue("false") boolean only) {

	static final String PORT = "dockermod.tls.port";

	static final String NAMES = "dockermod.tls.names";

	private static final int MOST_NAMES = 100;

	TlsProperties {
		if (port != null) {
			Ranges.number(PORT, port, 0, Ranges.MAX_PORT);
		}
		if (names.size() > MOST_NAMES) {
			throw new WrongSettingException(NAMES + " has " + names.size() + " names: use at most " + MOST_NAMES);
		}
		for (String name : names) {
			if (NodeNames.encode(name) == null) {
				throw new WrongSettingException(NAMES + " has '" + name
						+ "': use host names or addresses without a port, as docker.example.com or 192.168.1.10");
			}
		}
	}

}
