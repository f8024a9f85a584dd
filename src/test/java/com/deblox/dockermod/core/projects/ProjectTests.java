package com.deblox.dockermod.core.projects;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.labels.Labels;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Project}.
 */
class ProjectTests {

	private final ContainerDetails db = container("db", "", "running");

	private final ContainerDetails migrate = container("migrate", "db:service_healthy:false", "exited");

	private final ContainerDetails app = container("app", "migrate:service_completed_successfully:false", "running");

	private final ContainerDetails proxy = container("proxy", "app:service_started:true,gone", "running");

	private final Project project = new Project(List.of(this.proxy, this.app, this.migrate, this.db));

	@Test
	void labelsTellTheOrderTheInitServicesAndTheRestarts() {
		assertThat(this.project.inStartOrder()).containsExactly(this.db, this.migrate, this.app, this.proxy);
		assertThat(this.project.containers()).filteredOn(this.project::isInitService).containsExactly(this.migrate);
		assertThat(this.project.containers()).filteredOn(this.project::isAwaited).containsExactly(this.db);
		assertThat(this.project.after(this.migrate)).containsExactly(this.app, this.proxy);
		assertThat(Project.restartsWith(this.proxy, this.app)).isTrue();
		assertThat(Project.restartsWith(this.app, this.migrate)).isFalse();
	}

	@Test
	void serviceOfAnotherProjectOrAOneOffCommandIsNoDependency() {
		labelsOf(this.app).put(Labels.PROJECT, "other");
		labelsOf(this.db).put(Labels.ONE_OFF, "True");
		assertThat(Project.follows(this.proxy, this.app)).isFalse();
		assertThat(Project.follows(this.migrate, this.db)).isFalse();
	}

	@Test
	void findStoppedNamesOnlyServicesThatRan() {
		labelsOf(this.db).put(Labels.ONE_OFF, "True");
		assertThat(this.project.findStopped((one) -> one.equals(this.app) ? this.migrate : null))
			.map((error) -> error.split(":", -1)[0])
			.containsExactly("proxy ran before, and is gone now", "app ran before, and does not run now");
	}

	@Test
	void checkRestartableRefusesOnlyAnInitServiceThatRuns() {
		this.project.containers().forEach(this.project::checkRestartable);
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> this.project.checkRestartable(container("migrate", "", "running")))
			.withMessageContaining("migrate is an init service");
	}

	private static ObjectNode labelsOf(ContainerDetails container) {
		return (ObjectNode) container.labels();
	}

	private static ContainerDetails container(String service, String dependsOn, String status) {
		ObjectNode json = JsonNodeFactory.instance.objectNode().put("Id", "id-" + service).put("Name", "/" + service);
		json.putObject("State").put("Status", status).put("Running", status.equals("running"));
		json.putObject("Config")
			.putObject("Labels")
			.put(Labels.PROJECT, "shop")
			.put(Labels.SERVICE, service)
			.put(Labels.DEPENDS_ON, dependsOn);
		return new ContainerDetails(json);
	}

}
