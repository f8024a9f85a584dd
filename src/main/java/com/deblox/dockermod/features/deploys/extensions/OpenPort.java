package com.deblox.dockermod.features.deploys.extensions;

import java.util.stream.Stream;

import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.features.projectfiles.Findings;

/**
 * A port that a service publishes without an address. Docker opens it on all addresses of
 * the host, and passes by its firewall.
 *
 * @param published the port or the range of the host, or an empty string for any
 */
public record OpenPort(String service, String published, int target, String protocol) {

	public static Stream<OpenPort> allOf(ComposeService service) {
		return service.json()
			.path("ports")
			.valueStream()
			.filter((port) -> port.path("host_ip").asString("").isEmpty())
			.map((port) -> new OpenPort(service.name(), port.path("published").asString(""),
					port.path("target").asInt(0), port.path("protocol").asString("tcp")));
	}

	/**
	 * Reports the port.
	 * @param harm what everybody can do there, as a clause
	 */
	public void report(Findings findings, String harm) {
		String mapping = this.published + ":" + this.target + (this.protocol.equals("tcp") ? "" : "/" + this.protocol);
		findings.report(FindingKind.OPEN_PORT,
				"The service " + this.service + " publishes the port " + this.target
						+ " on all addresses of its host, past a firewall such as ufw, so that " + harm
						+ ": remove the port, which other services do not need, or write 127.0.0.1:" + mapping
						+ ". If you mean it, write 0.0.0.0:" + mapping + ".");
	}

}
