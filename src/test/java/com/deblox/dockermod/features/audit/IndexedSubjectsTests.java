package com.deblox.dockermod.features.audit;

import java.util.List;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.ProjectScene;
import com.deblox.dockermod.server.observability.Subject;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class IndexedSubjectsTests {

	private final ProjectScene scene = new ProjectScene();

	private List<String> find(String project, Caller caller) {
		return new IndexedSubjects(this.scene.index, this.scene.resourceIndex, this.scene.directory)
			.find(Subject.Kind.PROJECT, project, caller)
			.stream()
			.map((subject) -> subject.kind() + " " + subject.owner() + "/" + subject.name())
			.toList();
	}

	@Test
	void findWhenAProjectHasOnlyJobsNamesTheProject() {
		this.scene.deployJob(new ProjectId("reports", "ann", "a"), false);
		assertThat(find("reports", Caller.TOKEN)).containsExactly("PROJECT ann/reports");
		assertThat(find("ann/reports", Caller.TOKEN)).containsExactly("PROJECT ann/reports");
		assertThat(find("reports", Caller.ofOwner("bob"))).isEmpty();
	}

	@Test
	void findPrefersTheOwnJobsToTheContainersOfAnotherOwner() {
		this.scene.container("web", new ProjectId("reports", "ann", "a"), "a");
		assertThat(find("reports", Caller.TOKEN)).containsExactly("CONTAINER ann/web");
		this.scene.deployJob(new ProjectId("reports", "", "b"), false);
		assertThat(find("reports", Caller.TOKEN)).containsExactly("PROJECT /reports");
	}

}
