package com.deblox.dockermod.features.ingress.requests;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.TestClock;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;

class AccessLogTests {

	private final TestClock clock = new TestClock();

	private final AccessLog log = new AccessLog(new NodeName("a"), this.clock);

	private final MeterRegistry registry = new SimpleMeterRegistry();

	@Test
	void addWhenASiteIsBusyKeepsItsErrorsAndTheRequestsOfOthers() {
		this.log.bindTo(this.registry);
		this.log.follow(Map.of("busy", "busy.test", "calm", "calm.test"), Map.of());
		add("calm", 200);
		add("busy", 502);
		this.log.add("{\"RouterName\": \"bu", UnaryOperator.identity());
		IntStream.range(0, AccessLog.ROOM).forEach((i) -> add("busy", 200));
		assertThat(read("busy", false).requests()).hasSize(AccessLog.ROOM / 2 + 1);
		assertThat(read("busy", true).requests()).map(LoggedRequest::status).containsExactly(502);
		assertThat(read("calm", false).requests()).map(LoggedRequest::path).containsExactly("/a");
		assertThat(read("calm", false).totals()).containsEntry("calm", new AccessLog.Totals(1, 0, 0.5));
		assertThat(this.registry.get("dockermod.site.requests")
			.tags("site", "busy.test", "status", "5xx")
			.counter()
			.count()).isOne();
		this.clock.goOn(Duration.ofHours(2));
		this.log.follow(Map.of("calm", "calm.test"), Map.of());
		assertThat(read("calm", false).totals()).containsEntry("calm", AccessLog.Totals.NONE);
		assertThat(this.registry.getMeters()).allMatch((meter) -> "calm.test".equals(meter.getId().getTag("site")));
	}

	@Test
	void readForANameOfAWildcardLeavesOutTheRequestsForOtherNames() {
		this.log.follow(Map.of("all", "*.shop.test"), Map.of());
		Stream.of("Ada.shop.test.", "bob.shop.test")
			.forEach((host) -> this.log.add("{\"RouterName\": \"all@file\", \"RequestHost\": \"" + host + "\"}",
					UnaryOperator.identity()));
		add("all", 200);
		assertThat(this.log.read(new AccessLog.Query(List.of("all"), 10, false, "ada.shop.test")).requests())
			.map(LoggedRequest::host)
			.containsExactlyInAnyOrder("ada.shop.test", null);
	}

	private void add(String site, int status) {
		this.log.add(JsonNodeFactory.instance.objectNode()
			.put("RouterName", site + "-forwarded@file")
			.put("StartUTC", this.clock.instant().toString())
			.put("RequestPath", "/a;session=1?key=2")
			.put("Duration", 500_000_000)
			.put("DownstreamStatus", status)
			.toString(), UnaryOperator.identity());
	}

	private AccessLog.Excerpt read(String site, boolean errors) {
		return this.log.read(new AccessLog.Query(List.of(site), AccessLog.ROOM, errors, null));
	}

}
