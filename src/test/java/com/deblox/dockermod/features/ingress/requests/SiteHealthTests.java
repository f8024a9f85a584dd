package com.deblox.dockermod.features.ingress.requests;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class SiteHealthTests {

	private final SiteHealth health = new SiteHealth("shop.test");

	private long now;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			all requests fail                  | 1  | /=500                      | true
			only the health check works        | 1  | /=500 /=500 /health=200    | true
			the only path of an API fails      | 1  | /cart=502                  | true
			most paths fail                    | 1  | /cart=500 /list=500 /=200  | true
			one path is broken                 | 1  | /cart=500 /cart=500 /=200  | false
			a scanner causes errors            | 1  | /wp-*=500                  | false
			a scanner finds nothing            | 1  | /wp-*=404                  | false
			few visitors come                  | 30 | /=500                      | false
			a minority fails                   | 1  | /=500 /=200 /=200          | false
			""")
	void outageIsNoticedWithinTwoMinutesOnlyIfVisitorsSuffer(String story, int pause, String requests, boolean fails) {
		visit(600, 3, "/=200 /cart=200 /list=200");
		assertThat(visit(110, pause, requests) != null).as(story).isEqualTo(fails);
		assertThat(visit(600, pause, requests) != null).as(story).isEqualTo(fails);
	}

	@Test
	void outageEndsWithSuccessAndNotWithSilence() {
		assertThat(visit(20, 1, "/=500 /=500")).as("a burst").isNull();
		assertThat(visit(40, 1, "/=500")).extracting(AccessLog.Outage::status, AccessLog.Outage::percent)
			.containsExactly(500, 100);
		this.now += 3600;
		assertThat(this.health.outage(this.now)).isNotNull();
		assertThat(visit(1, 1, "/=200")).isNull();
	}

	@Test
	void errorsAtUnknownPathsCountIfManyVisitorsGetThem() {
		for (int visitor = 0; visitor < 10; visitor++) {
			this.now += 5;
			add("10.0.0." + visitor, "/item/" + visitor, 500);
		}
		assertThat(this.health.outage(this.now)).isNotNull();
	}

	/** Repeats some requests for a time. A star in a path differs each time. */
	private AccessLog.@Nullable Outage visit(int seconds, int pause, String requests) {
		AccessLog.Outage outage = null;
		for (long end = this.now + seconds; this.now < end; this.now += pause) {
			for (String request : requests.split(" +", -1)) {
				String[] parts = request.replace("*", String.valueOf(this.now)).split("=", 2);
				add("10.0.0.1", parts[0], Integer.parseInt(parts[1]));
			}
			outage = this.health.outage(this.now);
		}
		return outage;
	}

	private void add(String visitor, String path, int status) {
		this.health.add(new LoggedRequest("", "a", visitor, "GET", path, status, 0, "web", 0, null), this.now);
	}

}
