package com.deblox.dockermod.features.nightly;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.features.backups.records.BackupRecord;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class ReplacedHostsTests {

	private final MemoryMap<BackupRecord> memory = new MemoryMap<>();

	private final BackupRecords records = new BackupRecords(this.memory.map, mock(), Released.CLOCK);

	private final LostParts parts = mock();

	private final Nodes nodes = mock();

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			shop | AWAITED  | missing | ''
			shop | GIVEN_UP | back    | ''
			shop | REPLACED | missing | ''
			shop | REPLACED | back    | project shop, volume rows
			shop | AWAITED  | back    | project shop, volume rows
			shop | AWAITED  | none    | ''
			shop | REPLACED | none    | project shop
			shop | RETURNED | back    | ''
			''   | AWAITED  | missing | ''
			''   | AWAITED  | back    | volume rows, container db
			""")
	void dataIsReplacedOnceTheClusterGoesOnWithAnotherCopy(String project, LostPart.State state, String data,
			String replaced) {
		given(this.parts.all()).willReturn(Stream.of(new LostPart("a", "daemon-a", "", project, 7, true, List.of(),
				List.of(), List.of(new LostPart.Container("id", "db", "db", true, false)),
				data.equals("none") ? List.of()
						: List.of(new LostPart.Data("rows", List.of("db"), data.equals("missing"))),
				state, List.of(), 0)));
		assertThat(at(0).describe().losses()).singleElement().satisfies((loss) -> {
			assertThat(loss.gone()).isEqualTo(state != LostPart.State.RETURNED);
			assertThat(loss.replaced()
				.stream()
				.map((one) -> one.kind() + " " + one.name())
				.collect(Collectors.joining(", "))).isEqualTo(replaced);
		});
	}

	@Test
	void hostIsAProblemUntilItIsSilentOrBack() {
		given(this.nodes.self()).willReturn(new NodeName("b"));
		at(0).report("a", 5);
		at(20).report("a", 5);
		assertThat(at(25).problems()).extracting(Problem::name).containsExactly("a");
		assertThat(at(26).problems()).isEmpty();
		at(30).report("a", 6);
		assertThat(at(30).problems()).extracting(Problem::kind).containsExactly(Problem.Kind.REPLACED_HOST);
		at(31).report("a", 0);
		assertThat(at(31).problems()).isEmpty();
	}

	private ReplacedHosts at(int hour) {
		this.memory.clock = Clock.offset(Released.CLOCK, Duration.ofHours(hour));
		return new ReplacedHosts(this.records, this.parts, this.nodes, this.memory.clock);
	}

}
