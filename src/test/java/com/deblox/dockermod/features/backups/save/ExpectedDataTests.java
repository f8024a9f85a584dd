package com.deblox.dockermod.features.backups.save;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.archive.SavedContainer;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.core.placement.Assignments;
import com.deblox.dockermod.core.placement.Placement;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.ServicePlacement;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

/** Tests which data a backup expects. */
class ExpectedDataTests {

	private static final NodeName SELF = new NodeName("b");

	private static final SavedProject FILES = new SavedProject("p", "",
			new ProjectLayout("/srv/p", List.of("compose.yaml"), List.of()), Map.of());

	private final DataHosts hosts = mock(RETURNS_DEEP_STUBS);

	private final DataHost host = mock();

	private final ResourceIndex resources = mock();

	private final Placement placement = mock();

	private final Assignments places = mock();

	private final SavedProjectReader projects = mock();

	private final ServicePlacement rules = new ServicePlacement(this.placement, this.resources, this.hosts, mock(),
			mock());

	@BeforeEach
	void servicesStartOnThisHost() {
		when(this.hosts.nodes().self()).thenReturn(SELF);
		when(this.hosts.open(any(), any())).thenReturn(this.host);
		when(this.host.client()).thenReturn(mock(EngineClient.class));
		when(this.placement.preview(any())).thenReturn(this.places);
		when(this.places.nodes()).thenReturn(List.of(SELF));
	}

	@Test
	void folderInTheProjectIsSavedOnlyByTheHostWithItsData() {
		services("'db': {'volumes': [{'type': 'bind', 'source': '/srv/p/db', 'target': '/d'}]}");
		hostHas("/srv/p/other", "d");
		assertThat(missing(Map.of())).contains("lacks /srv/p/db of the service db");
		hostHas("/srv/p/db", "d");
		assertThat(missing(Map.of())).isEmpty();
		when(this.places.nodes()).thenReturn(List.of());
		assertThat(missing(Map.of())).contains("lacks /srv/p/db of the service db");
	}

	@Test
	void dumpIsMissingUnlessItsServiceWasNotDeployed() {
		services(
				"'db': {'labels': {'dockermod.backup.dump': 'dump'}, 'volumes': [{'type': 'bind', 'source': '/srv/p/init', 'target': '/i', 'read_only': true}]}");
		assertThat(missing(Map.of("web", 0, "db", 0))).contains("lacks the dump of the service db");
		assertThat(missing(Map.of("web", 0))).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			web    | b | ''               | p_dockermod-files | p_dockermod-files | true
			web    | b | ''               | /srv/p/conf       | p_dockermod-files | true
			web    | b | ''               | /srv/p/data       | p_dockermod-files | false
			web    | b | ''               | /opt/conf         | p_dockermod-files | false
			web    | b | ''               | external          | p_dockermod-files | false
			web    | b | ''               | /srv/p/conf       | p_unmounted       | false
			web    | b | ANONYMOUS_VOLUME | /srv/p/conf       | p_dockermod-files | false
			web    | b | UNKNOWN          | /srv/p/conf       | p_dockermod-files | false
			web    | c | ''               | /srv/p/conf       | p_dockermod-files | false
			dumper | b | ''               | p_dockermod-files | p_dockermod-files | false
			orphan | b | ''               | p_dockermod-files | p_dockermod-files | false
			""")
	void lostHostCostsNothingOnlyIfItIsKnownToHaveNoData(String service, String home, String traits, String mounted,
			String volume, boolean costsNothing) {
		services(
				"""
						'dumper': {'labels': {'dockermod.backup.dump': 'dump'}},
						'web': {'volumes': [{'type': 'bind', 'source': '/srv/p/conf', 'read_only': true},
						  {'type': 'bind', 'source': '/opt/conf', 'read_only': true}, {'type': 'bind', 'source': '/srv/p/data'}]}""");
		NodeName lost = new NodeName("c");
		ContainerIndex containers = mock();
		when(containers.byProject("p")).thenReturn(List.of(new ContainerEntry("id", lost, List.of(), "image", "running",
				null, null, 0, Map.of(Labels.SERVICE, service, Labels.HOME, home, ReplicaTrait.KEY, traits), 1,
				List.of(), List.of(mounted))));
		when(this.resources.volumes()).thenReturn(List
			.of(new ResourceEntry(ResourceEntry.Kind.VOLUME, volume, lost, "p", null, VolumeStorage.HOST, null, SELF)));
		BackupPlan.Summary plan = new BackupPlan.Summary(Map.of("/srv/p", "b"), true, false, List.of(), List.of(),
				List.of(), Map.of(), List.of(), List.of(), FILES, List.of(), List.of(), null);
		assertThat(new ExpectedData(containers, this.resources, this.hosts, mock(), this.projects, mock(), mock(),
				this.rules, mock())
			.needsNothingFrom(lost, List.of(plan), RequestContext.ofNode())).isEqualTo(costsNothing);
	}

	@Test
	void liveCopyOfAServerIsAnErrorUnlikeThatOfItsClient() {
		ObjectNode db = json(
				"""
						{'Id': 'db', 'Name': '/db', 'State': {'Running': true, 'Status': 'running'}, 'Config': {'Env': ['PGDATA=/d/18']},
						 'Mounts': [{'Type': 'volume', 'Name': 'data', 'Destination': '/d', 'RW': true}]}""");
		when(this.host.listContainers()).thenReturn(List.of(new ContainerSummary(db)));
		EngineClient client = mock();
		when(this.host.client()).thenReturn(client);
		when(client.find("db")).thenReturn(new ContainerDetails(db));
		when(client.findImageOf(any())).thenReturn(new ImageDetails(db));
		DataWriters writers = new DataWriters(this.host, List.of("data"), List.of(), List.of(), List.of());
		hostHas("data", "d");
		assertThat(writers.findOpenDatabases(List.of(), List.of())).singleElement()
			.asString()
			.contains("database of db");
		assertThat(writers.findOpenDatabases(List.of("volumes/data/18"), List.of())).isEmpty();
		assertThat(writers.findOpenDatabases(List.of(), List.of(new ContainerDetails(db)))).isEmpty();
		hostHas("other", "d");
		assertThat(writers.findOpenDatabases(List.of(), List.of())).isEmpty();
	}

	/** Returns the errors of a backup that has the project's folder, and only web. */
	private String missing(Map<String, Integer> deployed) {
		ContainerIndex containers = mock();
		when(containers.byName("web")).thenReturn(List.of(new ContainerEntry("id", SELF, List.of("web"), "image",
				"running", null, null, 0, Map.of(Labels.PROJECT, "p"), 0, List.of(), null)));
		ProjectCatalog catalog = mock();
		when(catalog.lastDeployed(any())).thenReturn(deployed);
		BackupPlan.Summary plan = new BackupPlan.Summary(Map.of("/srv/p", "b"), true, false, List.of(), List.of(),
				List.of(), Map.of(), List.of(),
				List.of(new SavedContainer("web", "web", "1", true, "", "", List.of(), Map.of())), FILES, List.of(),
				List.of(), null);
		return String.join(" ",
				new ExpectedData(containers, this.resources, this.hosts, catalog, this.projects, mock(), mock(),
						this.rules, mock())
					.findMissing(new MoveOrder("project", "p", null, null, null, List.of(), false), Map.of(SELF, plan),
							RequestContext.ofNode(), new ArrayList<String>()::add));
	}

	private void services(String services) {
		when(this.projects.parse(any(), any(), any())).thenReturn(json("{'services': {" + services + "}}"));
	}

	private void hostHas(String path, String type) {
		JsonNode survey = JsonMapper.shared()
			.valueToTree(new DiskSurvey(0, Map.of(path, new DiskSurvey.Entry(type, "", true, 0, 0, null))));
		when(this.host.ask(any(), any())).thenReturn(survey);
	}

	private static ObjectNode json(String text) {
		return (ObjectNode) JsonMapper.shared().readTree(text.replace("'", "\""));
	}

}
