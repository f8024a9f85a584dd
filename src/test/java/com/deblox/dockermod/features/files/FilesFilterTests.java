package com.deblox.dockermod.features.files;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.engine.StreamOptions;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

/**
 * The limits and failures of files, with a daemon in which each path is a folder.
 */
class FilesFilterTests {

	private static final NodeName NODE = new NodeName("a");

	private final List<String> requests = new CopyOnWriteArrayList<>();

	private final ByteArrayOutputStream archive = new ByteArrayOutputStream();

	private final VolumeHelpers helpers = new VolumeHelpers(this::answer);

	private final FilesFilter filter = new FilesFilter(NODE, this.helpers, new Uploads(Clock.systemUTC()));

	private String containers = "[]";

	@AfterEach
	void close() {
		this.helpers.close();
	}

	@Test
	void listShowsOneLevelWithTheSizesOfFolders() throws IOException {
		pack(List.of("./", "./a/", "./a/b/", "./a/b/c", "./a/d", "./e"));
		JsonNode listing = list("/../x/..");
		assertThat(listing.path("entries")
			.valueStream()
			.map((entry) -> entry.path("name").asString() + entry.path("size"))).containsExactly("a2", "e1");
		assertThat(listing.path("complete").asBoolean()).isTrue();
		assertThat(this.requests).anyMatch((request) -> request.endsWith("archive?path=%2Fvolume%2F."));
	}

	@Test
	void listWhenFolderHasTooManyEntriesSaysSo() throws IOException {
		pack(IntStream.rangeClosed(0, FolderListing.MOST).mapToObj(String::valueOf).toList());
		JsonNode listing = list("/");
		assertThat(listing.path("entries").size()).isEqualTo(FolderListing.MOST);
		assertThat(listing.path("complete").asBoolean()).isFalse();
	}

	/** JSON needs one, two, three and six bytes for these characters. */
	@ParameterizedTest
	@ValueSource(chars = { 'a', '"', '€', 1 })
	void listWhenEntriesAreLongEndsAtItsSizeInJson(char character) {
		String text = String.valueOf(character).repeat(1_000);
		// the library is slow to write long names, so only the number in the header
		// changes
		String headers = new String(TarHeaders.of(TarHeaders.file("000" + text, 0, 0, 0, 0, 0)),
				StandardCharsets.ISO_8859_1);
		for (int i = 0; i < 1_000; i++) {
			this.archive.writeBytes(
					headers.replace("path=000", "path=%03d".formatted(i)).getBytes(StandardCharsets.ISO_8859_1));
		}
		this.archive.writeBytes(new byte[1024]);
		byte[] json = answerToList("/" + text).takeBody();
		assertThat(json.length).isBetween(FolderListing.LARGEST - 8_000, FolderListing.LARGEST);
		JsonNode listing = JsonMapper.shared().readTree(json);
		assertThat(listing.path("complete").asBoolean(true)).isFalse();
		assertThat(listing.findValuesAsString("name")).allMatch((name) -> name.endsWith(text));
	}

	@Test
	void listWhenUserDoesNotReadEarlierOnesWaitsAndHoldsUpNobodyElse() throws IOException {
		pack(List.of("a"));
		List<EngineResponse> unread = hold(Requests.ofUser("ada"), 2);
		assertIsBusy(Requests.ofUser("ada"));
		CompletableFuture<EngineResponse> waiting = CompletableFuture
			.supplyAsync(() -> listAs(Requests.ofUser("ada"), Duration.ofMinutes(1)), Thread::startVirtualThread);
		hold(Requests.ofUser("bob"), 1);
		assertThat(waiting).isNotDone();
		unread.getFirst().close();
		assertThat(waiting).succeedsWithin(Duration.ofMinutes(1));
	}

	@Test
	void listWhenUsersHoldAllTheirTurnsLeavesSomeToAdministrators() throws IOException {
		pack(List.of("a"));
		IntStream.range(0, 12).forEach((i) -> hold(Requests.ofUser("user" + i), 1));
		assertIsBusy(Requests.ofUser("ada"));
		List<EngineResponse> unread = hold(Requests.ORIGIN, 4);
		assertIsBusy(Requests.ORIGIN);
		unread.getFirst().close();
		hold(Requests.ORIGIN, 1);
	}

	@Test
	void listWhenItFailsEndsItsTurn() {
		for (int i = 0; i <= 16; i++) {
			assertThatExceptionOfType(EngineException.class).isThrownBy(() -> hold(Requests.ORIGIN, 1))
				.matches((ex) -> ex.errorCode() != ErrorCode.BUSY);
		}
	}

	@Test
	void listWhenArchiveBreaksOffFailsAndRemovesTheHelper() {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> list("/"));
		await().until(() -> this.requests.getLast().startsWith("DELETE /containers/dockermod-files-"));
	}

	@ParameterizedTest
	@CsvSource({ "10, 3 of 10 bytes came", "104857601, larger than 100 MiB" })
	void uploadWhenCutOffOrTooLargeNeverReachesTheDaemon(long size, String reason) {
		EngineRequest put = Requests
			.request("PUT", DockerPath.parse("/files/content?container=web&path=/a&size=" + size))
			.withStreaming(StreamOptions.of(new ByteArrayInputStream(new byte[3])));
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> this.filter.execute(put, this::answer))
			.withMessageContaining(reason);
		assertThat(this.requests).isEmpty();
	}

	@Slow
	@Test
	void volumeWhenUserKeepsDownloadsOpenServesOthers() {
		IntStream.range(0, 4).forEach((i) -> this.helpers.open("data", true, Requests.ofUser("ada")));
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> this.helpers.open("data", true, Requests.ofUser("ada")))
			.withMessageContaining("one person may have 4");
		this.helpers.open("data", true, Requests.ofUser("bob")).close();
	}

	@Test
	void uploadWhenThoseOfAUserHaveNotEndedServesOthers() {
		Uploads uploads = new Uploads(Clock.systemUTC());
		assertThatIllegalStateException().isThrownBy(() -> upload(uploads, "ada", () -> upload(uploads, "ada", () -> {
			assertThatExceptionOfType(EngineException.class).isThrownBy(() -> upload(uploads, "ada", () -> {
			})).withMessageContaining("one person may have 2");
			upload(uploads, "bob", () -> {
			});
		}))).withMessage("received from bob");
	}

	/** Runs an action while an upload has its permit, and then fails the upload. */
	private static void upload(Uploads uploads, String user, Runnable meanwhile) {
		EngineRequest put = EngineRequest.of("PUT", DockerPath.parse("/files/content?size=0"), Requests.ofUser(user),
				Deadline.in(Duration.ofMinutes(9)));
		uploads.write(put.withStreaming(StreamOptions.of(InputStream.nullInputStream())), "/a", () -> {
			meanwhile.run();
			throw new IllegalStateException("received from " + user);
		});
	}

	@Test
	void sweepRemovesOnlyTheHelpersThatAreLeftOver() {
		try (FileTree inUse = this.helpers.open("data", true, RequestContext.ofNode())) {
			this.containers = JsonMapper.shared()
				.writeValueAsString(List.of(row(inUse.container(), ""), row("dockermod-files-left", ""),
						row("dockermod-files-mine", "sha256:1"), row("web", "")));
			this.helpers.sweep();
			assertThat(this.requests).filteredOn((request) -> request.startsWith("DELETE"))
				.containsExactly("DELETE /containers/dockermod-files-left");
		}
	}

	private static Map<String, Object> row(String name, String image) {
		return Map.of("Names", List.of("/" + name), "ImageID", image);
	}

	private JsonNode list(String path) {
		return FileTree.json(answerToList(path));
	}

	private EngineResponse answerToList(String path) {
		return this.filter.execute(
				Requests.request("GET", DockerPath.parse("/files/list?volume=data").with("path", path)), this::answer);
	}

	private EngineResponse listAs(RequestContext context, Duration patience) {
		return this.filter.execute(
				EngineRequest.of("GET", DockerPath.parse("/files/list?container=web"), context, Deadline.in(patience)),
				this::answer);
	}

	/** Asks for lists that get their turn at once, and does not read them. */
	private List<EngineResponse> hold(RequestContext context, int lists) {
		List<EngineResponse> unread = new ArrayList<>();
		while (unread.size() < lists) {
			unread.add(listAs(context, Duration.ZERO));
		}
		return unread;
	}

	private void assertIsBusy(RequestContext context) {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> hold(context, 1))
			.matches((ex) -> ex.errorCode() == ErrorCode.BUSY);
	}

	/** Each file has one byte. */
	private void pack(List<String> names) throws IOException {
		try (TarArchiveOutputStream out = new TarArchiveOutputStream(this.archive)) {
			for (String name : names) {
				TarArchiveEntry entry = new TarArchiveEntry(name);
				entry.setSize(entry.isDirectory() ? 0 : 1);
				out.putArchiveEntry(entry);
				out.write(new byte[(int) entry.getSize()]);
				out.closeArchiveEntry();
			}
		}
	}

	private EngineResponse answer(EngineRequest request) {
		this.requests.add(request.method() + " " + request.path());
		String folder = Base64.getEncoder().encodeToString("{\"mode\": 2147484141}".getBytes(StandardCharsets.UTF_8));
		byte[] body = switch (request.path().segments().getLast()) {
			case "archive" -> this.archive.toByteArray();
			case "json" -> this.containers.getBytes(StandardCharsets.UTF_8);
			default -> "{\"Name\": \"data\"}".getBytes(StandardCharsets.UTF_8);
		};
		return EngineResponse.of(NODE, 200, Map.of("X-Docker-Container-Path-Stat", List.of(folder)), body);
	}

}
