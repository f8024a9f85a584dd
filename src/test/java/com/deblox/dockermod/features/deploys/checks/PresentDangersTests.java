package com.deblox.dockermod.features.deploys.checks;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployReport;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.plan.DeployStep;
import com.deblox.dockermod.features.projectfiles.Acceptance;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.Findings.Standing;
import com.deblox.dockermod.features.projectfiles.Origin;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

class PresentDangersTests {

	private static final String TEXT = "It is so.";

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# kind        | before the deploy | accept            | standing  | in the history
			OPEN_PORT     | no project        | false             | OBJECTION |
			OPEN_PORT     | no project        | true              | OBJECTION | accepted
			OPEN_PORT     | no project        | ["open-port"]     | OBJECTION | accepted
			OPEN_PORT     | no project        | ["open-site"]     | OBJECTION |
			OPEN_PORT     | other files       | false             | OBJECTION |
			OPEN_PORT     | same files        | false             | PROBLEM   | open
			OPEN_PORT     | same files        | true              | PROBLEM   | open
			OPEN_PORT     | same files        | ["open-port"]     | ACCEPTED  | accepted
			OPEN_PORT     | recorded          | false             | PROBLEM   | open
			OPEN_PORT     | recorded          | ["open-port"]     | ACCEPTED  | accepted
			OPEN_PORT     | accepted          | false             | ACCEPTED  | accepted
			OPEN_PORT     | removed, recorded | false             | OBJECTION |
			OPEN_PORT     | removed, accepted | false             | ACCEPTED  | accepted
			OPEN_PORT     | compose, kept     | false             | PROBLEM   | open
			OPEN_PORT     | compose, changed  | false             | OBJECTION |
			OPEN_PORT     | backup            | true              | PROBLEM   |
			BROKEN_SITE   | other files       | false             | OBJECTION |
			BROKEN_SITE   | same files        | false             | WARNING   |
			EMPTY_STORAGE | same files        | false             | OBJECTION |
			EMPTY_STORAGE | accepted          | false             | OBJECTION |
			EMPTY_STORAGE | compose, kept     | false             | OBJECTION |
			EMPTY_STORAGE | other files       | ["empty-storage"] | OBJECTION | accepted
			DOWNTIME      | other files       | true              | WARNING   |
			""")
	void onlyADangerThatTheProjectHasAlreadyIsNoObjection(FindingKind kind, String before, String accept,
			Standing standing, @Nullable String recorded) {
		Findings findings = new Findings();
		findings.report(kind, TEXT);
		DeployPlan plan = planOf(findings, before, accept);
		PresentDangers.mark(plan, lastDeploy(new Findings.Fact(kind, TEXT), before), (last) -> {
			assertThat(before).as("what needs a second check").endsWith(" files");
			Findings former = new Findings();
			former.report(kind, before.equals("same files") ? TEXT : "It is otherwise.");
			return former;
		});
		assertThat(Stream.of(Standing.values()).filter((one) -> findings.select(one).findAny().isPresent()))
			.containsExactly(standing);
		assertThat(PresentDangers.toRecord(plan)
			.stream()
			.map((one) -> one.accepted() ? "accepted" : "open")
			.collect(Collectors.joining())).isEqualTo((recorded != null) ? recorded : "");
	}

	private static DeployPlan planOf(Findings findings, String before, String accept) {
		DeployPlan plan = mock(RETURNS_DEEP_STUBS);
		DeployStep step = mock();
		given(step.is(any(DeployStep.Action[].class))).willReturn(before.equals("compose, kept"));
		given(plan.findings()).willReturn(findings);
		given(plan.steps()).willReturn(List.of(step));
		given(plan.rows().isEmpty()).willReturn(before.matches("no project|removed.*"));
		given(plan.request().origin()).willReturn(before.equals("backup") ? Origin.BACKUP : Origin.OTHER_FOLDER);
		given(plan.request().draft()).willReturn(new ProjectDraft(Map.of(), Map.of(), false, false,
				Acceptance.in(JsonMapper.shared().readTree("{\"accept\": " + accept + "}"))));
		return plan;
	}

	private static @Nullable Deploy lastDeploy(Findings.Fact fact, String before) {
		if (!before.matches(".*( files|recorded|accepted)")) {
			return null;
		}
		return Deploy.running(new ProjectId("shop", "", "a"), 1, 0, "ann", null, ProjectLayout.of("/srv"))
			.withReport(DeployReport.of("", null, before.endsWith(" files") ? List.of()
					: List.of(DeployReport.Finding.of(fact, before.endsWith("accepted")))));
	}

}
