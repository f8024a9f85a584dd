package com.deblox.dockermod.features.projectfiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.cluster.replication.SealedFile;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.server.security.ClusterSecret;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * The files of projects survive restarts, lost maps and new secrets.
 */
class ProjectStoreTests {

	private static final ProjectId SHOP = new ProjectId("shop", "", "node1");

	private static final Map<String, String> FILES = Map.of(".env", "PASSWORD=grüße-1234");

	private static final String SECRET = "s".repeat(32);

	private static final TestNode node = TestNode.start("node1", null);

	@TempDir
	private Path folder;

	private String map = UUID.randomUUID().toString();

	@SuppressWarnings("NullAway.Init")
	private DurableMap<StoredProject> durable;

	@AfterAll
	static void stop() {
		node.close();
	}

	@Test
	void filesWhenAllNodesRestartComeFromOneDiskWhereTheyAreEncrypted() throws IOException {
		put(start("a", SECRET), SHOP, FILES);
		assertThat(Files.readString(this.folder.resolve("a"))).doesNotContain("PASSWORD");
		restart("a", SECRET);
		assertThat(filesIn(start(null, SECRET))).containsExactly(FILES);
	}

	@Test
	void filesWhenSecretIsWrongStayForTheRightOne() {
		put(start("a", SECRET), SHOP, FILES);
		ProjectStore wrong = restart("a", "w".repeat(32));
		assertThat(filesIn(wrong)).isEmpty();
		put(wrong, new ProjectId("blog", "", "node1"), Map.of("a", "b"));
		assertThat(filesIn(restart("a", SECRET))).containsExactly(FILES);
	}

	@Test
	void filesWhenSingleNodeGetsASecretAreSealedWithIt() throws IOException {
		put(start("a", null), SHOP, FILES);
		assertThat(filesIn(restart("a", null))).containsExactly(FILES);
		restart("a", SECRET);
		this.durable.reseal();
		Files.delete(this.folder.resolve("a.key"));
		assertThat(filesIn(restart("a", SECRET))).containsExactly(FILES);
	}

	@Test
	void deletionWhenMergeBringsOlderFilesWins() {
		ProjectStore store = start(null, SECRET);
		put(store, SHOP, FILES);
		Object older = Objects.requireNonNull(node.hazelcast.getMap(this.map).get(SHOP.key()));
		put(store, SHOP, Map.of());
		node.hazelcast.getMap(this.map).set(SHOP.key(), older);
		this.durable.restore();
		assertThat(filesIn(store)).isEmpty();
		assertThat(filesIn(start(null, SECRET))).isEmpty();
	}

	@Test
	void putWhenUserHasTooMuchRefusesOnlyThisUser() {
		ProjectStore store = start(null, SECRET);
		Map<String, String> large = Map.of("a", "x".repeat(ProjectDraft.MOST_BYTES));
		IntStream.range(0, 8).forEach((i) -> put(store, new ProjectId("p" + i % 4, "ann", "node1"), large));
		assertThatThrownBy(() -> put(store, new ProjectId("more", "ann", "node1"), large))
			.hasMessageContaining("for one user");
		put(store, new ProjectId("more", "anna", "node1"), large);
		assertThat(store.of("anna")).hasSize(1);
	}

	@Test
	void previousFilesSurviveARestartUntilARunSucceeds() {
		Map<String, String> bad = Map.of(".env", "PASSWORD=");
		start("a", SECRET).put(SHOP, ProjectLayout.of("/srv"), bad, FILES, List.of(), null, Caller.TOKEN);
		ProjectStore store = restart("a", SECRET);
		store.confirm(SHOP, FILES, List.of());
		assertThat(store.of("").getFirst().previousOf(bad)).isEqualTo(FILES);
		assertThat(store.of("").getFirst().previousOf(Map.of(".env", "edited on the host"))).isEmpty();
		store.confirm(SHOP, bad, List.of());
		assertThat(store.of("").getFirst().toJson()).doesNotContain("previous");
	}

	@Test
	void putWhenOnlyThePreviousFilesLackRoomStoresTheOthers() {
		ProjectStore store = start(null, SECRET);
		Map<String, String> large = Map.of("a", "x".repeat(ProjectDraft.MOST_BYTES));
		IntStream.range(0, 4).forEach((i) -> put(store, new ProjectId("p" + i, "ann", "node1"), large));
		store.put(new ProjectId("more", "ann", "node1"), ProjectLayout.of("/srv"), FILES, large, List.of(), null,
				Caller.TOKEN);
		assertThat(store.of("ann")).hasSize(5).allMatch((stored) -> stored.previous() == null);
	}

	@Test
	void mountedFilesSurviveARestartInEachVersionAndOnlyForTheirOwner() {
		MountedFile now = new MountedFile("shop_dockermod-files", "", "2-.env", ".env", "PASSWORD=grüße-1234", 0, 1, 2,
				null, null);
		MountedFile old = new MountedFile("shop_dockermod-files", "", "1-.env", ".env", "", 0, 1, 2, null, null);
		start("a", SECRET).put(SHOP, ProjectLayout.of("/srv"), FILES, Map.of(), List.of(now, old), null, Caller.TOKEN);
		ProjectStore store = restart("a", SECRET);
		assertThat(store.of("").getFirst().toJson()).containsOnlyOnce("PASSWORD");
		assertThat(store.findMounted("", now.volume())).containsExactly(now, old);
		assertThat(store.findMounted("ann", now.volume())).isEmpty();
		store.confirm(SHOP, FILES, List.of(now));
		assertThat(store.findMounted("", now.volume())).containsExactly(now);
		store.unmount(SHOP);
		assertThat(store.of("").getFirst().toJson()).contains("PASSWORD").doesNotContain("mounted");
	}

	@Test
	void parseReadsTheFirstFormatWithFieldsOfLaterVersions() {
		assertThat(JsonMapper.shared()
			.readValue(
					"""
							{"project": {"name": "shop", "owner": "", "node": "node1"}, "files": {"c.yaml": "x"}, "changed": 5, "by": "ann",
							 "layout": {"folder": "/srv", "composeFiles": ["c.yaml"], "envFiles": []}, "later": 1}""",
					StoredProject.class))
			.isEqualTo(new StoredProject(SHOP, new ProjectLayout("/srv", List.of("c.yaml"), List.of()),
					Map.of("c.yaml", "x"), 5, "ann", null, null, null));
	}

	private ProjectStore restart(String disk, @Nullable String secret) {
		this.map = UUID.randomUUID().toString();
		return start(disk, secret);
	}

	private ProjectStore start(@Nullable String disk, @Nullable String secret) {
		this.durable = new DurableMap<>(node.hazelcast, node.handlers, this.map,
				new SealedFile(new DurableFile((disk != null) ? this.folder.resolve(disk) : null),
						new ClusterSecret(secret)),
				StoredProject.class, node.nodes.self(), Clock.systemUTC());
		this.durable.restore();
		return new ProjectStore(this.durable, Clock.systemUTC());
	}

	private static void put(ProjectStore store, ProjectId project, Map<String, String> files) {
		store.put(project, ProjectLayout.of("/srv"), files, Caller.TOKEN);
	}

	private static List<Map<String, String>> filesIn(ProjectStore store) {
		return store.of("").stream().map(StoredProject::files).toList();
	}

}
