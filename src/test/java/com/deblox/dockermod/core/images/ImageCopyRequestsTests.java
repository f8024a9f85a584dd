package com.deblox.dockermod.core.images;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link ImageCopyRequests}. */
class ImageCopyRequestsTests extends AbstractImageTrackerTests {

	@Test
	void copyGetsTheTimeOfItsOriginal() {
		putOther("web:1", "two", 2000);
		this.time.set(5000);
		assertThat(copy("web:1", "two")).isEqualTo(201);
		assertThat(this.index.newest("web:1")).extracting(ImageTag::changed).isEqualTo(2000L);
		assertThat(this.index.holders("web:1")).containsExactly(SELF, OTHER);
	}

	@Test
	void copyWhenAClientGaveTheTagMeanwhileLeavesTheTag() {
		putOther("web:1", "two", 2000);
		this.time.set(5000);
		this.images.tag("web:1", "three");
		assertThat(copy("web:1", "two")).isEqualTo(201);
		assertThat(this.images.tags).containsEntry("web:1", "three");
		assertThat(this.index.holders("web:1")).containsExactly(SELF);
	}

	@Test
	void copyWhenAClientGivesTheTagAtTheSameMomentLeavesTheTag() {
		putOther("web:1", "two", 2000);
		this.images.onRequest = (path) -> {
			if (path.startsWith("/images/two/tag")) {
				this.images.tag("web:1", "three");
			}
		};
		assertThat(copy("web:1", "two")).isEqualTo(201);
		assertThat(this.images.tags).containsEntry("web:1", "three");
		assertThat(this.index.holders("web:1")).containsExactly(SELF);
	}

	@Test
	void copyWhenImageWasRemovedMeanwhileIsRemovedToo() {
		List<String> requests = new ArrayList<>();
		this.images.onRequest = requests::add;
		EngineRequest tag = Requests.request("POST", DockerPath.parse("/images/two/tag?repo=gone&tag=1"));
		this.engine.execute(EngineRequest.of("POST", tag.path(), RequestContext.ofNode(), tag.deadline())
			.withHeader(ImageTagFilter.COPY, "1"));
		assertThat(this.images.tags).doesNotContainKey("gone:1");
		assertThat(requests).as("the removal").endsWith("/images/two");
	}

	@Test
	void copyWhenOthersAreUnderWayMustWait() {
		EngineRequest save = Requests.get("images", "one", "get").withHeader(ImageTagFilter.COPY, "1");
		EngineRequest ofNode = EngineRequest.of("GET", save.path(), RequestContext.ofNode(), save.deadline())
			.withHeader(ImageTagFilter.COPY.toLowerCase(Locale.ROOT), "1");
		this.images.streams = true;
		List<EngineResponse> copies = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			copies.add(this.engine.execute(ofNode));
		}
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> this.engine.execute(ofNode))
			.withMessage("node1 already sends images to other hosts");
		try (EngineResponse forClient = this.engine.execute(save)) {
			assertThat(forClient.status()).as("a client waits for this one").isEqualTo(200);
		}
		copies.getFirst().close();
		copies.removeFirst();
		this.engine.execute(ofNode).close();
		copies.forEach(EngineResponse::close);
	}

	@Test
	void copyWhenAClientRemovesTheImageFromAllHostsIsRemovedToo() {
		putOther("gone:1", "two", 2000);
		status("DELETE", "/images/gone:1");
		EngineRequest tag = Requests.request("POST", DockerPath.parse("/images/two/tag?repo=gone&tag=1"));
		EngineRequest ofNode = EngineRequest.of("POST", tag.path(), RequestContext.ofNode(), tag.deadline())
			.withHeader(ImageTagFilter.COPY, "1");
		this.engine.execute(ofNode);
		assertThat(this.images.tags).as("the other node has not reported the removal yet").doesNotContainKey("gone:1");
		putOther("gone:1", "two", 3000);
		this.engine.execute(ofNode);
		assertThat(this.images.tags).as("made again").containsKey("gone:1");
	}

	@Test
	void copyWhenItsSourceRemovesTheImageAtTheSameMomentIsRemovedToo() {
		putOther("gone:1", "two", 2000);
		this.images.onRequest = (path) -> {
			if (path.startsWith("/images/two/tag")) {
				this.map.remove(ImageTag.prefix("gone:1") + OTHER);
			}
		};
		EngineRequest tag = Requests.request("POST", DockerPath.parse("/images/two/tag?repo=gone&tag=1"));
		this.engine.execute(EngineRequest.of("POST", tag.path(), RequestContext.ofNode(), tag.deadline())
			.withHeader(ImageTagFilter.COPY, "1"));
		assertThat(this.images.tags).doesNotContainKey("gone:1");
	}

}
