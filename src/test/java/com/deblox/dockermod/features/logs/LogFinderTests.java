package com.deblox.dockermod.features.logs;

import java.util.List;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.streams.ContainerFinder;
import com.deblox.dockermod.core.streams.ContainerSelection;
import com.deblox.dockermod.core.streams.StreamedContainer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class LogFinderTests {

	private static final NodeName NODE = new NodeName("node1");

	private static final LogSelector SHOP = new LogSelector(List.of(), List.of("shop"), "");

	private final KeptLogs kept = mock();

	private final LogFinder finder;

	LogFinderTests() {
		ContainerEntry present = log("present", "alice", 0, 0, "").entry();
		ContainerFinder containers = mock();
		given(containers.find(any(), any())).willReturn(new ContainerSelection(List.of(), List.of()));
		given(containers.select(any(), any()))
			.willReturn(new ContainerSelection(List.of(new StreamedContainer(NODE, "web", "present")), List.of()));
		ContainerIndex index = mock();
		given(index.on(NODE, "present")).willReturn(present);
		this.finder = new LogFinder(containers, index, this.kept);
	}

	private static KeptLogs.Found log(String id, String owner, long first, long last, String loss) {
		return new KeptLogs.Found(NODE, new KeptLog(id, "web", "busybox", owner, "shop", "web", last * 1000,
				new KeptLog.Content(1, 1, first * 1000, last * 1000, loss)));
	}

	private LogFinder.Result since(@Nullable String seconds, KeptLogs.Found... logs) {
		given(this.kept.list(any(), any())).willReturn(new KeptLogs.Listing(List.of(logs), List.of()));
		return this.finder.find(SHOP, LogQuery.of(null, seconds, null, false, null), true, Requests.ORIGIN);
	}

	@Test
	void findLeavesOutFormerOwnersEarlierTimesAndCopiesOfPresentLogs() {
		KeptLogs.Found wanted = log("wanted", "alice", 1, 9, "");
		assertThat(since("5", wanted, log("former", "robert", 1, 9, ""), log("early", "alice", 1, 4, ""),
				log("present", "alice", 1, 9, ""))
			.kept()).containsExactly(wanted.container());
		assertThat(since(null, wanted).kept()).isEmpty();
	}

	@Test
	void findReadsManyDeploysWithFewReaders() {
		LogFinder.Result found = since("0",
				IntStream.range(0, 500)
					.mapToObj((i) -> log("id" + i, "alice", i, i + 2L, ""))
					.toArray(KeptLogs.Found[]::new));
		assertThat(found.series()).hasSize(2);
		assertThat(found.kept()).hasSize(500);
	}

	@Test
	void findReportsACutOnlyInTheWantedTime() {
		KeptLogs.Found cut = log("cut", "alice", 5, 9, "it was long");
		assertThat(since("4", cut).gaps())
			.containsExactly("The log of node1/web is missing before 1970-01-01T00:00:05Z, because it was long");
		assertThat(since("6", cut).gaps()).isEmpty();
	}

}
