package com.deblox.dockermod.features.backups.save;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.QuickRun;
import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.archive.CheckedBackup;
import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.docker.TarReader;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.holds.TestHolds;
import com.deblox.dockermod.features.moves.MoveOrder;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

/**
 * Tests how {@link Backups} divides the data among hosts, and how {@link MergedBackup}
 * joins their archives.
 */
class BackupsTests {

	private static final NodeName A = new NodeName("a");

	private static final NodeName B = new NodeName("b");

	private static final MoveOrder SHOP = new MoveOrder("project", "shop", null, null, null, List.of(), false);

	private final TestHolds node = new TestHolds("a");

	private final long seed = QuickRun.seed();

	private final Random random = new Random(this.seed);

	private final List<EngineException> failures = new ArrayList<>();

	private final ObjectNode accounts = JsonNodeFactory.instance.objectNode();

	@Test
	void divideTakesSharedDataOnceAndAFolderFromItsWriter() {
		Map<NodeName, MoveOrder> orders = divide(Map.of("nfs", "NETWORK 1", "/srv/shop", "read-only"),
				Map.of("nfs", "NETWORK 1", "/srv/shop", "7:1"), false);
		assertThat(orders.get(A)).isEqualTo(SHOP.leaving(List.of("/srv/shop")));
		assertThat(orders.get(B)).isEqualTo(SHOP.leaving(List.of("nfs")));
		assertThat(divide(Map.of(), Map.of("data", "b"), true)).containsOnlyKeys(B);
	}

	@Test
	void divideRefusesWhatOneArchiveCannotHold() {
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> divide(Map.of("data", "a"), Map.of("data", "b"), false))
			.withMessageContaining("each have their own data");
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> divide(Map.of("/nfs", "shared"), Map.of("/nfs", "shared"), true))
			.withMessageEndingWith("stop them yourself, or name its mounts in the label dockermod.backup.leave");
	}

	@Test
	void divideRefusesToLeaveWhatNoHostHas() {
		MoveOrder order = SHOP.leaving(List.of("cache", "/srv/tpyo"));
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> Backups.divide(order,
				Map.of(A, lacking("a", order.leave()), B, lacking("b", List.of("/srv/tpyo"))), false,
				new ArrayList<>()))
			.withMessageStartingWith("--leave /srv/tpyo matches nothing in shop");
		assertThat(Backups.divide(order, Map.of(A, lacking("a", order.leave()), B, lacking("b", List.of())), false,
				new ArrayList<>()))
			.containsOnlyKeys(A, B);
	}

	private static BackupPlan.Summary lacking(String volume, List<String> unmatched) {
		return plan(Map.of(volume, volume), false, unmatched);
	}

	private static BackupPlan.Summary plan(Map<String, String> sources, boolean stops, List<String> unmatched) {
		return new BackupPlan.Summary(sources, true, stops, List.of(), List.of(), List.of(), Map.of(), unmatched,
				List.of(), null, List.of(), List.of(), null);
	}

	private static Map<NodeName, MoveOrder> divide(Map<String, String> first, Map<String, String> second,
			boolean stops) {
		Map<NodeName, BackupPlan.Summary> plans = new LinkedHashMap<>();
		plans.put(A, plan(first, stops, List.of()));
		plans.put(B, plan(second, stops, List.of()));
		return Backups.divide(SHOP, plans, false, new ArrayList<>());
	}

	@Test
	void mergedArchiveHasEachFileAndOneManifest() throws IOException {
		for (int i = 0; i < 20; i++) {
			byte[] first = content();
			byte[] second = content();
			byte[] noted = join(archive("two", second), BackupTrailer.note("db does not run"));
			try (InputStream merged = merge(archive("one", first), noted)) {
				assertThat(this.node.all()).hasSize(1);
				TarReader tar = new TarReader(merged);
				assertThat(next(tar, "volumes/one")).as("seed %d", this.seed).isEqualTo(first);
				assertThat(next(tar, "volumes/two")).as("seed %d", this.seed).isEqualTo(second);
				assertThat(next(tar, "checksums/1")).asString().contains(" volumes/one\0", " volumes/two\0");
				assertThat(JsonMapper.shared().readTree(next(tar, "manifest.json")).toString())
					.contains("[{\"Name\":\"one\"},{\"Name\":\"two\"}]", "\"complete\":false", "[\"db does not run\"]");
				assertThat(this.node.all()).isEmpty();
				assertThat(tar.next()).isNull();
			}
		}
		assertThat(this.failures).isEmpty();
	}

	@Test
	void notesAndProblemsAreErrorsOnlyForThoseWhoWouldMissThem() throws IOException {
		PartResult result = new PartResult(List.of(), List.of("log\ngrew."), List.of("db is down."));
		BackupManifest today = manifestAfter(result, true);
		assertThat(new PartResult(today.errors(), today.notes(), today.problems())).isEqualTo(result);
		assertThat(manifestAfter(result, false).errors()).as("a client such as curl").containsExactly("db is down.");
		assertThat(manifestAfter(new PartResult(List.of("lacks a"), List.of(), List.of()), true).errors())
			.containsExactly("lacks a");
	}

	private static BackupManifest manifestAfter(PartResult result, boolean showsProblems) throws IOException {
		MergedBackup.Listener client = mock();
		when(client.showsProblems()).thenReturn(showsProblems);
		InputStream part = new ByteArrayInputStream(
				join(archive("one", new byte[1]), Objects.requireNonNull(result.toLine())));
		try (InputStream merged = new MergedBackup(List.of(() -> new EngineResponse(A, 200, Map.of(), part, () -> {
		})), null, BackupManifest.empty(), List.of(), client, null)) {
			return new BackupManifest(Objects.requireNonNull(new CheckedBackup(merged).readManifest()));
		}
	}

	@Test
	void archiveThatIsCutAnywhereGetsNoManifest() throws IOException {
		for (int i = 0; i < 20; i++) {
			byte[] whole = archive("two", new byte[this.random.nextInt(2_000_000)]);
			byte[] cut = join(Arrays.copyOf(whole, this.random.nextInt(whole.length - 5 * BackupTrailer.BLOCK)),
					BackupTrailer.note("The disk\nfailed"));
			ByteArrayOutputStream sent = new ByteArrayOutputStream();
			try (InputStream tar = merge(archive("one", content()), cut)) {
				assertThatIOException().as("seed %d", this.seed).isThrownBy(() -> tar.transferTo(sent));
				assertThat(this.node.all()).isEmpty();
			}
			assertThat(sent.toByteArray()).endsWith(BackupTrailer.note("The disk failed"));
		}
		assertThat(this.failures).hasSize(20).allMatch((failure) -> "The disk failed".equals(failure.getMessage()));
	}

	@Test
	void mergedArchiveNamesAMountThatItsHostHasNotPacked() throws IOException {
		ArrayNode mounts = this.accounts.putArray("mounts");
		mounts.addObject().put("container", "db").put("source", "/srv/db").put("copy", "folders/srv/db");
		mounts.addObject().put("container", "web").put("source", "gone").put("copy", "volumes/gone");
		JsonNode manifest = JsonMapper.shared().readTree(mergedManifest("{'folders': ['/srv']}"));
		assertThat(manifest.path("errors").valueStream().map(JsonNode::asString))
			.containsExactly("The backup lacks gone, which web mounts: repeat the backup.");
		assertThat(manifest.path("mounts").findValuesAsString("copy")).containsExactly("folders/srv/db");
	}

	private String mergedManifest(String ofHost) throws IOException {
		try (InputStream merged = merge(
				join(entry("manifest.json", Requests.bytes(ofHost.replace('\'', '"'))), new byte[TarHeaders.END]))) {
			return Objects.requireNonNull(new CheckedBackup(merged).readManifest()).toPrettyString();
		}
	}

	/** A volume can hold zeros, and a backup of its own. */
	private byte[] content() {
		return join(new byte[this.random.nextInt(3000) * BackupTrailer.BLOCK],
				this.random.nextBoolean() ? archive("inner", new byte[3]) : new byte[this.random.nextInt(9)]);
	}

	private InputStream merge(byte[]... archives) {
		return new MergedBackup(Stream.of(archives)
			.<Supplier<EngineResponse>>map(
					(bytes) -> () -> new EngineResponse(A, 200, Map.of(), new ByteArrayInputStream(bytes), () -> {
					}))
			.toList(), null, new BackupManifest(this.accounts), List.of(), this.failures::add,
				this.node.holds
					.take(ProjectChange.of(ProjectChange.Kind.BACKUP, Requests.ORIGIN, List.of()).asReservation()));
	}

	private static byte[] archive(String volume, byte[] content) {
		return join(entry("volumes/" + volume, content),
				entry("manifest.json", Requests.bytes("{\"volumes\": [{\"Name\": \"" + volume + "\"}]}")),
				new byte[3 * BackupTrailer.BLOCK]);
	}

	private static byte[] entry(String name, byte[] content) {
		TarArchiveEntry entry = TarHeaders.file(name, content.length, 0, 0, 0, 0);
		// as in the archives of hosts, each file has an extended header
		entry.setLastAccessTime(entry.getLastModifiedTime());
		return join(TarHeaders.of(entry), content, new byte[TarHeaders.padding(entry)]);
	}

	private static byte[] join(byte[]... parts) {
		ByteArrayOutputStream all = new ByteArrayOutputStream();
		Stream.of(parts).forEach(all::writeBytes);
		return all.toByteArray();
	}

	private static byte[] next(TarReader tar, String name) throws IOException {
		assertThat(Objects.requireNonNull(tar.next()).getName()).isEqualTo(name);
		return tar.content().readAllBytes();
	}

}
