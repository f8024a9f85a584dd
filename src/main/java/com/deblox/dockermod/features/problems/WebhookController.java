package com.deblox.dockermod.features.problems;

import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import com.deblox.dockermod.server.web.BodyReader;
import com.fasterxml.jackson.annotation.JsonInclude;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;

/**
 * Lets an administrator choose and test the receivers that the cluster calls. No response
 * has more of an address than its host.
 */
@ApiController
class WebhookController {

	private static final int MAX_BODY = 8 * 1024;

	private static final List<String> KINDS = List.of(Receiver.WEBHOOK, Receiver.HEARTBEAT);

	private final DurableMap<Receiver> receivers;

	private final Webhooks webhooks;

	private final HeartbeatSender heartbeat;

	private final RoleRights rights;

	private final NodeName self;

	WebhookController(DurableMap<Receiver> receivers, Webhooks webhooks, HeartbeatSender heartbeat, RoleRights rights,
			NodeName self) {
		this.receivers = receivers;
		this.webhooks = webhooks;
		this.heartbeat = heartbeat;
		this.rights = rights;
		this.self = self;
	}

	@PostMapping("/cluster/webhook/test")
	Result test(HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "test the webhook");
		Finding failure = this.webhooks.test();
		return new Result(this.self.value(), failure == null, (failure != null) ? failure.json() : null);
	}

	@GetMapping("/cluster/receivers")
	Receivers list(HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "list the receivers of the cluster");
		return new Receivers(KINDS.stream()
			.flatMap((kind) -> Receiver.find(this.receivers, kind).stream())
			.map((one) -> new Listed(one.kind(), one.address().getHost(), one.format(),
					Instant.ofEpochMilli(one.changed()).toString()))
			.toList());
	}

	@PutMapping("/cluster/receivers/{kind}")
	Receivers store(@PathVariable String kind, HttpServletRequest request) throws IOException {
		check(kind, request);
		// a strict parser's error could quote the address
		JsonNode body = DockerFormat.readLeniently(
				BodyReader.read(request.getInputStream(), MAX_BODY, ObservedRequests.context(request).caller()));
		URI address = Receiver.parse(body.path("url").asString(""));
		if (address == null) {
			throw BadRequests.badRequest("The URL of the " + kind
					+ " is no HTTP address of at most 8 KiB: write it as in https://chat.example.com/hooks/abc");
		}
		if (kind.equals(Receiver.WEBHOOK)) {
			storeWebhook(address, body.path("format").asString(""));
		}
		else {
			storeHeartbeat(address);
		}
		return list(request);
	}

	private void storeWebhook(URI address, String label) {
		WebhookFormat format = label.isEmpty() ? WebhookFormat.guess(address) : WebhookFormat.of(label)
			.orElseThrow(() -> BadRequests.badRequest("There is no format \"" + BadRequests.shown(label) + "\": use "
					+ Stream.of(WebhookFormat.values()).map(WebhookFormat::label).collect(Collectors.joining(", "))));
		WebhookFailure failure = this.webhooks.connect(address, format);
		if (failure != null) {
			throw BadRequests.badRequest("The webhook is not stored, because it did not take the test message of "
					+ this.self + " (" + failure.reason() + "): " + failure.fix());
		}
	}

	private void storeHeartbeat(URI address) {
		String failure = this.heartbeat.call(address);
		if (failure != null) {
			throw BadRequests.badRequest("The heartbeat is not stored, because it did not take the call of " + this.self
					+ " (" + failure + "): check its URL, and set HTTPS_PROXY if this host needs a proxy");
		}
		this.receivers.write(new Receiver(Receiver.HEARTBEAT, address.toString(), "", 0));
	}

	@DeleteMapping("/cluster/receivers/{kind}")
	Receivers remove(@PathVariable String kind, HttpServletRequest request) {
		check(kind, request);
		if (Receiver.find(this.receivers, kind).isEmpty()) {
			throw new EngineException(ErrorCode.NOT_FOUND, null,
					"The cluster has no " + kind + ": 'dockermod webhook list' shows what it calls");
		}
		this.receivers.write(new Receiver(kind, "", "", 0));
		return list(request);
	}

	private void check(String kind, HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "change the receivers of the cluster");
		if (!KINDS.contains(kind)) {
			throw BadRequests
				.badRequest("\"" + BadRequests.shown(kind) + "\" is no kind of receiver: use webhook or heartbeat");
		}
	}

	/** Whether the test message of a node has arrived. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Result(String dockerInstance, boolean delivered, @Nullable ObjectNode finding) {
	}

	/** What the cluster calls. */
	record Receivers(List<Listed> receivers) {
	}

	/** A receiver, without its address. */
	record Listed(String kind, String host, String format, String stored) {
	}

}
