package com.deblox.dockermod.core.images;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.Requests;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link ImageTracker}, {@link ImageIndex} and {@link ImageTagFilter}.
 */
class ImageTrackerTests extends AbstractImageTrackerTests {

	@Test
	void reconcileAfterAllNodesHaveStoppedKnowsTheTimesOfTheTags() {
		this.images.tag("web:1", "two");
		this.tracker.reconcile();
		ImageTag before = Objects.requireNonNull(this.map.get("web:1 node1"));
		assertThat(before.changed()).isPositive();
		this.map.remove(before.key());
		ImageTracker restarted = tracker(new ImageIdFilter(this.map, () -> false));
		restarted.reconcile();
		assertThat(this.map.get(before.key())).isEqualTo(before);
	}

	@Test
	void reconcileWhenAPartialImageBecomesWholeKeepsTheTimeOfItsTag() {
		this.images.partial.add("sha256:two");
		this.images.tag("web:1", "sha256:two");
		this.tracker.reconcile();
		ImageTag partial = Objects.requireNonNull(this.map.get("web:1 node1"));
		this.images.partial.clear();
		this.tracker.reconcile();
		assertThat(this.map.get(partial.key())).isNotEqualTo(partial)
			.isEqualTo(partial.withContent(FakeImages.content("sha256:two")));
	}

	@Test
	void reconcileWhenANodeStartsDoesNotKnowTheTimeOfItsTags() {
		assertThat(this.map.values()).singleElement().satisfies((tag) -> {
			assertThat(tag.tag()).isEqualTo("web:1");
			assertThat(tag.changed()).isZero();
			assertThat(tag.isLocal()).isTrue();
		});
	}

	@Test
	void tagWhenAnotherNodeHasAnImageOfThisTagIsTheNewest() {
		putOther("web:1", "two", 2000);
		assertThat(this.index.isOutdated("web:1", SELF)).isTrue();
		assertThat(status("GET", "/images/web:1/json")).as("as if it were not there").isEqualTo(404);
		assertThat(status("GET", "/images/get?names=web:1")).isEqualTo(404);
		assertThat(status("POST", "/images/web/push?tag=1")).isEqualTo(404);
		this.images.tag("web:1", "one");
		assertThat(status("POST", "/images/one/tag?repo=web&tag=1")).isEqualTo(201);
		assertThat(this.index.isOutdated("web:1", SELF)).as("the same image again, as for a roll-back").isFalse();
		assertThat(this.index.isOutdated("web:1", OTHER)).isTrue();
		assertThat(this.index.holders("web:1")).containsExactly(SELF);
		assertThat(status("GET", "/images/web:1/json")).isEqualTo(200);
	}

	@Test
	void createWhenAnotherNodeHasANewerImageAnswersAsWithoutTheImage() {
		putOther("web:1", "two", 2000);
		EngineRequest create = Requests.post("containers", "create").withBody(Requests.bytes("{\"Image\":\"web:1\"}"));
		assertThat(this.engine.execute(create).status()).isEqualTo(404);
		assertThat(this.engine.execute(create.withBody(Requests.bytes("{\"Image\":\"other\"}"))).status())
			.isEqualTo(200);
	}

	@Test
	void missingWhenANodeRemovedAnImageLeavesItOut() {
		putOther("web:1", "one", 1500);
		this.images.tags.clear();
		this.tracker.reconcile();
		assertThat(this.index.missing(SELF, 10, true)).isEmpty();
		assertThat(this.index.missing(SELF, 10, false)).containsExactly("web:1");
		putOther("web:1", "two", 2000);
		assertThat(this.index.missing(SELF, 10, true)).as("a new one").containsExactly("web:1");
	}

	@Test
	void tagIsLaterThanTheOthersWhateverTheClocksSay() {
		putOther("web:1", "two", 9000);
		this.images.tag("web:1", "three");
		this.tracker.reconcile();
		assertThat(this.index.holders("web:1")).containsExactly(SELF);
	}

	@Test
	void useWhenOnlyALostNodeHasTheNewestImageNamesIt() {
		putOther("web:1", "two", 2000);
		this.lost.add(OTHER);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> status("GET", "/images/web:1/json"))
			.withMessage(
					"The newest image web:1 is on node2, which does not answer: wait until node2 is back, or build "
							+ "the image again. If node2 is gone for good, run 'dockermod nodes unregister node2'")
			.extracting(EngineException::errorCode)
			.isEqualTo(ErrorCode.NOT_ALL_ASKED);
		this.images.tag("web:1", "three");
		this.tracker.reconcile();
		assertThat(status("GET", "/images/web:1/json")).as("built again").isEqualTo(200);
	}

	@Test
	void useWhenALostNodePushedTheNewestImageLetsTheClientPullIt() {
		putOther("web:1", "two", 2000);
		this.map.put("web:1 node2", Objects.requireNonNull(this.map.get("web:1 node2")).pushed());
		this.lost.add(OTHER);
		assertThat(status("GET", "/images/web:1/json")).isEqualTo(404);
	}

	@Test
	void reconcileWhenAClientPushesATagRemembersIt() {
		this.images.add("push", "web:1", "web:1");
		this.tracker.reconcile();
		this.tracker.reconcile();
		assertThat(this.map.values()).singleElement().extracting(ImageTag::isPushed).isEqualTo(true);
		this.images.tag("web:1", "two");
		this.tracker.reconcile();
		await().untilAsserted(
				() -> assertThat(this.map.values()).singleElement().extracting(ImageTag::isPushed).isEqualTo(false));
	}

	@Test
	void isOutdatedWhenARegistryHasAnImageForEachPlatformIsFalse() {
		this.map.put("web:1 node1", new ImageTag("web:1", SELF, "a", "a", false, 1000, false));
		this.map.put("web:1 node2", new ImageTag("web:1", OTHER, "b", "b", false, 2000, false));
		assertThat(this.index.isOutdated("web:1", SELF)).as("an older image of the same platform").isTrue();
		this.platforms.put(OTHER, "linux/aarch64");
		assertThat(this.index.isOutdated("web:1", SELF)).isFalse();
		putOther("web:1", "built", 3000);
		assertThat(this.index.isOutdated("web:1", SELF)).as("nobody but this host has it").isTrue();
	}

	@Test
	void missingNamesImagesOfOtherHostsTheNewestFirst() {
		putOther("base:1", "b", 2000);
		putOther("base:2", "c", 3000);
		this.map.put("pulled:1 node2", new ImageTag("pulled:1", OTHER, "d", "d", false, 4000, false));
		assertThat(this.index.missing(SELF, 10, false)).containsExactly("base:2", "base:1");
		assertThat(this.index.missing(SELF, 1, false)).containsExactly("base:2");
		this.lost.add(OTHER);
		assertThat(this.index.missing(SELF, 10, false)).isEmpty();
	}

	@Test
	void pullCountsUntilItEnds() {
		this.images.streams = true;
		EngineResponse pull = this.engine.execute(Requests.post("images", "create"));
		assertThat(this.filter.isReceiving()).isTrue();
		pull.close();
		assertThat(this.filter.isReceiving()).isFalse();
	}

	@Test
	void commitWhenItsResponseIsAStreamIsPublishedBeforeTheFirstByte() {
		try (EngineResponse _ = this.engine.execute(Requests.post("commit"))) {
			assertThat(this.index.newest("web:1")).isNotNull()
				.satisfies((newest) -> assertThat(newest.content()).isEqualTo(FakeImages.content("committed")));
		}
	}

	@Test
	void buildGetsTheImagesOfOtherHostsFirst() {
		List<String> order = new ArrayList<>();
		this.filter.beforeBuild((longest) -> order.add("prepared"));
		this.images.onRequest = (path) -> order.add(path);
		status("POST", "/build?t=x");
		status("POST", "/grpc");
		assertThat(order.indexOf("prepared")).isLessThan(order.indexOf("/build?t=x"));
		assertThat(order).containsSubsequence("prepared", "/build?t=x", "prepared", "/grpc");
	}

	@Test
	void idsOfTwoBuildsOfTheSameSourceStay() {
		String first = "sha256:" + "1".repeat(64);
		String second = "sha256:" + "2".repeat(64);
		this.images.sources.put(second, first);
		this.images.tags.putAll(Map.of("x:1", first, "x:2", second));
		this.tracker.reconcile();
		await().untilAsserted(() -> assertThat(this.map.get("x:2 node1")).isNotNull());
		assertThat(Requests.text(this.engine.execute(Requests.get("images", "x:2", "json")))).contains(second);
		assertThat(Requests.text(this.engine.execute(Requests.get("images", "x:1", "json")))).contains(first);
	}

	@Test
	void originWhenEachImageHasADigestIsOnlyKnownFromPulls() {
		this.images.tags.putAll(Map.of("loaded:1", "sha256:1", "redis:8", "sha256:2", "older:1", "sha256:3"));
		this.images.digests
			.putAll(Map.of("loaded:1", "loaded@sha256:1", "redis:8", "redis@sha256:2", "older:1", "older@sha256:4"));
		this.images.pulledFrom = "docker.io/library/redis";
		this.tracker.reconcile();
		await().untilAsserted(() -> assertThat(this.map.get("redis:8 node1")).isNotNull());
		assertThat(this.index.onlyHolders("loaded:1")).as("nobody may be told to pull it").containsExactly(SELF);
		assertThat(this.index.onlyHolders("redis:8")).isEmpty();
		assertThat(this.index.onlyHolders("older:1")).as("a registry gave the digest").isEmpty();
		assertThat(this.map.get("older@sha256:4 node1")).as("images have ids under their digests, too").isNotNull();
		assertThat(this.index.missing(OTHER, 10, false)).as("perhaps pulled, so not copied for builds")
			.doesNotContain("loaded:1");
	}

	@Test
	void reconcileWhenATagIsRemovedRemovesIt() {
		this.images.tags.clear();
		this.tracker.reconcile();
		assertThat(this.map.values()).isEmpty();
	}

}
