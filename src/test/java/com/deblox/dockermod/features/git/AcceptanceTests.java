package com.deblox.dockermod.features.git;

import java.util.List;
import java.util.Random;

import com.deblox.dockermod.QuickRun;
import com.deblox.dockermod.base.engine.Caller;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.BDDMockito.given;

/** A person accepts the objections to one commit. */
class AcceptanceTests extends AbstractFollowingTests {

	private static final String FIRST = "aaaaaaa1";

	private static final String SECOND = "bbbbbbb2";

	@BeforeEach
	void object() {
		this.objected = List.of("open-port", "empty-storage");
		push(FIRST);
		round("a");
	}

	private void accept(String kinds, String commit) throws InterruptedException {
		on("a").checkNow(SHOP.projectName(), CheckOptions.read(false, kinds, commit), Caller.TOKEN).await();
	}

	@Test
	void adviceNamesTheCommandWhichDeploysOnlyThatCommit() throws InterruptedException {
		String command = "'dockermod git check --accept empty-storage,open-port --commit aaaaaaa1 -p shop'";
		assertThat(problems()).singleElement().asString().contains(command, "It is aaaaaaa1.");
		assertThat(branches().list(Caller.TOKEN).getFirst().objections()).containsEntry("open-port", "It is aaaaaaa1.");
		assertThatThrownBy(() -> accept("open-port", "")).hasMessageContaining(command);
		accept("empty-storage,open-port", FIRST);
		assertThat(problems()).isEmpty();
		assertThat(branches().list(Caller.TOKEN).getFirst().objections()).isEmpty();
		push(SECOND);
		round("a");
		assertThat(this.deployed).containsExactly("c1", FIRST);
		accept("empty-storage,open-port", "");
		assertThat(this.deployed).containsExactly("c1", FIRST, SECOND);
	}

	@Test
	void newerCommitGetsNoAcceptanceThatWasMeantForAnother() {
		push(SECOND);
		assertThatThrownBy(() -> accept("empty-storage,open-port", "")).hasMessageContaining("is now " + SECOND);
		assertThat(summary()).startsWith("commit " + FIRST + " has failed");
		round("a");
		assertThatThrownBy(() -> accept("empty-storage,open-port", FIRST)).hasMessageContaining("is now " + SECOND);
		assertThat(this.deployed).containsExactly("c1");
	}

	@Test
	void commitThatChangesNoFileOfTheProjectKeepsTheAdviceValid() throws InterruptedException {
		this.head = SECOND;
		round("a");
		accept("empty-storage,open-port", FIRST);
		assertThat(this.deployed).containsExactly("c1", SECOND);
	}

	@Test
	void acceptanceDuringAnotherChangeFailsAndDoesNotWait() {
		given(this.holds.isChanging("", "shop")).willReturn(true);
		assertThatThrownBy(() -> accept("empty-storage,open-port", "")).hasMessageContaining("try again");
		assertThat(summary()).contains("--accept");
	}

	@ParameterizedTest
	@CsvSource({ "downtime, '', no kind", "'open-port,', '', no kind", "--force, '', no kind",
			"open-port, a, no commit", "'', aaaaaaa1, name their kinds" })
	void wrongOptionsAreRefused(String kinds, String commit, String error) {
		assertThatThrownBy(() -> CheckOptions.read(false, kinds, commit)).hasMessageContaining(error);
	}

	@Test
	void objectionsAreBoundedAndSayWhenSomeAreLeftOut() {
		Objections objections = new Objections();
		Random random = new Random(QuickRun.seed());
		for (int i = 0; i < 1000; i++) {
			objections.accept("Objection open-port: x" + "x".repeat(random.nextInt(200)));
			objections.accept("Objection kind-" + (char) ('a' + random.nextInt(26)) + ": x");
		}
		assertThat(objections.byKind()).containsOnlyKeys("open-port");
		assertThat(objections.byKind().get("open-port")).hasSizeLessThan(4200).containsOnlyOnce("There are more");
	}

}
