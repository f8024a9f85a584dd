package com.deblox.dockermod.features.backups;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.backups.plan.RestoreOptions;
import com.deblox.dockermod.features.backups.restore.RestoreProgress;
import com.deblox.dockermod.features.backups.save.BackupMode;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.frontends.api.AuditedApi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;

/**
 * Tests for {@link BackupsController}.
 */
class BackupsApiTests extends AuditedApi {

	private static final String SHOP = "{\"project\": \"shop\"}";

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			/cluster/backups                   | []
			/cluster/backups?output=shop.tar   | {"project": "shop"}
			/cluster/backups/restore?to=node2  | ''
			""")
	void wrongRequestChangesNothing(String path, String body) {
		assertThat(post(path, body).statusCode()).isEqualTo(400);
		then(this.backups).shouldHaveNoInteractions();
	}

	@Test
	void backupStreamsTheArchive() {
		given(this.backups.backup(any(), eq(BackupMode.LIVE), any(), eq(false), eq(true), any(), any()))
			.willReturn(archive(new ByteArrayInputStream("a tar".getBytes(StandardCharsets.UTF_8))));
		HttpResponse<String> response = postAsForm("/cluster/backups?live=true", SHOP);
		assertThat(response.body()).isEqualTo("a tar");
		assertThat(response.headers().firstValue("Content-Type")).contains("application/x-tar");
		assertAudited("POST /cluster/backups project=shop live=true");
	}

	@Test
	void backupWhenTheSourceFailsBreaksOff() throws IOException {
		InputStream failing = InputStream.nullInputStream();
		failing.close();
		given(this.backups.backup(any(), eq(BackupMode.IDLE), any(), eq(false), eq(true), any(), any()))
			.willReturn(archive(failing));
		assertThatExceptionOfType(UncheckedIOException.class).isThrownBy(() -> post("/cluster/backups", SHOP));
	}

	@Test
	void restoreTakesMoreThanEveryLimitOfBodies() {
		given(this.restores.restore(eq("node2"), any(),
				eq(new RestoreOptions(false, List.of(), false, null, List.of())), any(), any()))
			.willAnswer((call) -> {
				long size = call.<InputStream>getArgument(1).transferTo(OutputStream.nullOutputStream());
				return JsonMapper.shared()
					.readTree("{\"dockerInstance\": \"node2\", \"volumes\": [\"a\", \"b\"], \"size\": " + size + "}");
			});
		HttpResponse<String> response = send(
				request("POST", "/cluster/backups/restore?node=node2").header("Content-Type", FORM)
					.POST(HttpRequest.BodyPublishers.ofByteArrays(Collections.nCopies(128, new byte[1 << 20])))
					.build());
		assertThat(json(response).path("size").asLong()).isEqualTo(128L << 20);
		assertAudited("POST /cluster/backups/restore node=node2 volumes=a,b");
	}

	@Test
	void restoreSendsLinesOnlyToAClientThatAsksForThem() {
		given(this.restores.restore(any(), any(), any(), any(), any())).willAnswer((call) -> {
			call.<Consumer<JsonNode>>getArgument(3).accept(JsonMapper.shared().readTree("{\"line\": \"one\"}"));
			call.<Consumer<JsonNode>>getArgument(3).accept(JsonMapper.shared().readTree(""));
			throw DataHost.refusal("rolled back");
		});
		String path = "/cluster/backups/restore?start=true";
		assertThat(post(path, "").statusCode()).isEqualTo(409);
		assertThat(send(request("POST", path).header("Accept", RestoreProgress.TYPE).build()).body().lines())
			.containsExactly("{\"line\":\"one\"}", "", "{\"done\":true,\"error\":\"rolled back\"}");
	}

	@Test
	void restoreWhenItsNodeIsLostSaysThatTheResultIsUnknown() {
		given(this.restores.restore(any(), any(), any(), any(), any())).willAnswer((call) -> {
			call.<Consumer<JsonNode>>getArgument(3).accept(JsonMapper.shared().readTree("{\"line\": \"one\"}"));
			throw new EngineException(ErrorCode.NODE_LEFT, null, "lost");
		});
		assertThat(send(
				request("POST", "/cluster/backups/restore?start=true").header("Accept", RestoreProgress.TYPE).build())
			.body()
			.lines()).endsWith("{\"done\":true,\"error\":\"lost\",\"unknown\":true}");
	}

	private static EngineResponse archive(InputStream content) {
		return new EngineResponse(new NodeName("node1"), 200, Map.of("Content-Type", List.of("application/x-tar")),
				content, () -> {
				});
	}

}
