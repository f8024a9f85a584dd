package com.deblox.dockermod.features.moves;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.recreation.ChangedFiles;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for what moves, and in which order: {@link MoveOrder}, {@link FolderSelector},
 * {@link ChangedFiles} and {@link MoveJournal#membersOf}.
 */
class ChoicesTests {

	private static final NodeName TARGET = new NodeName("b");

	private static JsonNode json(String text) {
		return JsonMapper.shared().readTree(text.replace('\'', '"'));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			{}                                | names no subject
			[]                                | names no subject
			{'project':'a','volume':'b'}      | or several
			{'project':'a','node':'b'}        | "node" is unknown
			{'project':5}                     | "project" is 5
			{'volume':'../a'}                 | it must be a name
			{'project':'a','to':''}           | "to" is
			{'project':'a','leave':'/srv'}    | list of at most 100 absolute paths
			{'project':'a','leave':['./data']}| absolute paths
			""")
	void wrongOrderIsRefused(String order, String message) {
		assertThatThrownBy(() -> MoveOrder.read(json(order))).hasMessageContaining(message);
	}

	@Test
	void orderSurvivesItsWayToTheSource() {
		MoveOrder order = MoveOrder.read(json("{'volume':'data','leave':['/srv//a/../b/']}"));
		assertThat(order.leave()).containsExactly("/srv/b");
		assertThat(MoveOrder.read(order.toJson())).isEqualTo(order);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			# path, writable, type at the source, at the target, result
			/srv/data,            true,  d, missing, new
			/srv/data,            true,  d, empty,   into the folder
			/srv/app.conf,        false, f, empty,   new
			/srv/data,            true,  d, full,    already has files
			/srv/app.conf,        false, f, full,    already has files
			/etc/app,             true,  d, full,    already has files
			/etc/ssl,             false, d, full,    only read it
			/etc/app,             false, d, missing, new
			/srv/data,            true,  d, same,    very same
			/srv/app.sock,        true,  s, missing, socket
			/var/run/docker.sock, true,  s, full,    each host has its own
			/,                    false, d, full,    each host has its own
			/mnt/shared/a,        true,  d, full,    all hosts share it
			/srv/left/cache,      true,  d, full,    leaves it
			/srv/leftover,        true,  d, missing, new
			""")
	void folderComesAlongOrStays(String path, boolean isWritable, String type, String there, String result) {
		FolderSelector choice = choice("{'Mounts':[{'Type':'bind','Source':'" + path + "','RW':" + isWritable + "}]}");
		DiskSurvey source = new DiskSurvey(0, Map.of(path, new DiskSurvey.Entry(type, "same", true, 0, 0, null)));
		DiskSurvey target = new DiskSurvey(0, there.equals("missing") ? Map.of()
				: Map.of(path, new DiskSurvey.Entry("d", there, !there.equals("empty"), 0, 0, null)));
		String outcome;
		try {
			List<MovedFolder> folders = choice.choose(source, target, TARGET);
			outcome = folders.isEmpty() ? choice.staying().get(path)
					: folders.getFirst().isNew() ? "new" : "into the folder";
		}
		catch (EngineException ex) {
			outcome = ex.getMessage();
		}
		assertThat(outcome).contains(result);
	}

	@ParameterizedTest
	@CsvSource({ "'', true, /srv/shop", "'', false, /srv/shop/data", "alice, true, /srv/shop/data" })
	void folderOfTheComposeFileComesAlongOnlyIfAnAdministratorHasUsedIt(String owner, boolean hasFile, String moved) {
		FolderSelector choice = choice(
				"""
						{'Mounts':[{'Type':'bind','Source':'/srv/shop/data','RW':true}],'HostConfig':{'ContainerIDFile':'dockermod.owner=OWNER'},'Config':{'Labels':{
						'com.docker.compose.project.working_dir':'/srv/shop','com.docker.compose.project.config_files':'/srv/shop/c.yaml'}}}
						"""
					.replace("OWNER", owner));
		DiskSurvey.Entry entry = new DiskSurvey.Entry("d", "1", true, 0, 0, null);
		DiskSurvey source = new DiskSurvey(0,
				Map.of("/srv/shop", entry, "/srv/shop/data", entry, hasFile ? "/srv/shop/c.yaml" : "/other", entry));
		assertThat(choice.choose(source, new DiskSurvey(0, Map.of()), TARGET))
			.containsExactly(new MovedFolder(moved, true));
	}

	@Test
	void envFileOutsideTheFolderOfTheProjectComesAlong() {
		FolderSelector choice = choice(
				"""
						{'Config':{'Labels':{'com.docker.compose.project.working_dir':'/srv/shop',
						'com.docker.compose.project.config_files':'/srv/shop/c.yaml','com.docker.compose.project.environment_file':'/srv/all.env'}}}
						""");
		DiskSurvey.Entry file = new DiskSurvey.Entry("f", "1", true, 0, 0, null);
		DiskSurvey source = new DiskSurvey(0, Map.of("/srv/shop", new DiskSurvey.Entry("d", "2", true, 0, 0, null),
				"/srv/shop/c.yaml", file, "/srv/all.env", file));
		assertThat(choice.choose(source, DiskSurvey.EMPTY, null)).extracting(MovedFolder::path)
			.containsExactly("/srv/all.env", "/srv/shop");
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			# folder of the other project, its mount, writable, stays
			/srv/apps,        /srv/apps/photos,      true,  true
			/srv/apps/photos, /srv/apps/photos/data, true,  true
			/srv/apps,        /srv/apps/photos,      false, false
			/srv/apps,        /srv/apps/wiki,        true,  false
			/srv/apps,        /srv/apps/wiki/images, true,  false
			/srv/apps,        /srv/apps/.env,        true,  false
			/srv/apps,        /srv/apps,             true,  false
			/srv/editor,      /srv/apps/notes,       true,  false
			""")
	void dataOfAnotherProjectInTheFolderStays(String folder, String path, boolean isWritable, boolean stays) {
		ContainerDetails wiki = new ContainerDetails(
				json("""
						{'Mounts':[{'Type':'bind','Source':'/srv/apps/wiki','RW':true}],'Config':{'Labels':{
						'com.docker.compose.project.working_dir':'/srv/apps','com.docker.compose.project.config_files':'/srv/apps/wiki.yaml'}}}
						"""));
		ContainerSummary photos = new ContainerSummary(json("""
				{'Mounts':[{'Type':'bind','Source':'%s','RW':%s}],
				'Labels':{'com.docker.compose.project':'photos','com.docker.compose.project.working_dir':'%s'}}
				""".formatted(path, isWritable, folder)));
		FolderSelector choice = new FolderSelector(
				new MoveSelection(new MoveOrder(MoveOrder.PROJECT, "wiki", null, null, null,
						List.of("/srv/apps/wiki/cache"), false), List.of(wiki), List.of(), List.of(photos)),
				null, (shared) -> false);
		DiskSurvey.Entry entry = new DiskSurvey.Entry("d", "1", true, 0, 0, null);
		assertThat(choice.choose(
				new DiskSurvey(0, Map.of("/srv/apps", entry, "/srv/apps/wiki", entry, "/srv/apps/wiki.yaml", entry)),
				DiskSurvey.EMPTY, TARGET))
			.containsExactly(new MovedFolder("/srv/apps", true));
		assertThat(choice.left())
			.isEqualTo(stays ? List.of("/srv/apps/wiki/cache", path) : List.of("/srv/apps/wiki/cache"));
		assertThat(choice.staying()).containsOnlyKeys(choice.left());
	}

	private static FolderSelector choice(String container) {
		MoveOrder order = new MoveOrder(MoveOrder.PROJECT, "shop", null, null, null, List.of("/srv/left"), false);
		return new FolderSelector(
				new MoveSelection(order, List.of(new ContainerDetails(json(container))), List.of(), List.of()), null,
				(path) -> path.startsWith("/mnt/shared"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			{'Driver':'local'}                                  | {'Driver':'local'}                          | false
			{'Driver':'local','Options':{'type':'nfs'}}         | {'Driver':'local','Options':{'type':'nfs'}} | true
			{'Driver':'local','Options':{'type':'nfs'}}         | {'Driver':'local'}                          | false
			{'Driver':'rbd','Scope':'global','Options':{'a':1}} | {'Driver':'rbd','Scope':'global'}           | true
			{'Driver':'rbd','Scope':'global'}                   | {'Driver':'local'}                          | false
			{'Driver':'ssh'}                 | {'Driver':'ssh','Labels':{'dockermod.owner':'mallory'}}        | false
			""")
	void volumeOfTheTargetCountsOnlyIfItIsTheSameStorage(String ofSource, String ofTarget, boolean isSame) {
		assertThat(HostVolumes.isSame(new VolumeDetails(json(ofSource)), new VolumeDetails(json(ofTarget))))
			.isEqualTo(isSame);
	}

	@Test
	void containersStartAfterThoseThatTheyNeed() {
		List<MoveJournal.Member> members = MoveJournal.membersOf(List.of(container("side", "", "container:id-web"),
				container("web", "db:service_healthy:false,cache:service_started:true", ""), container("db", "", ""),
				container("cache", "", ""), container("d", "", "")));
		assertThat(members).map((member) -> member.level() + member.name() + (member.awaited() ? "!" : ""))
			.containsExactly("0db!", "0cache", "0d", "1web", "2side");
	}

	@Test
	void containersThatNeedEachOtherStartTogether() {
		assertThat(MoveJournal.membersOf(List.of(container("a", "b", ""), container("b", "a", ""))))
			.map(MoveJournal.Member::level)
			.containsExactly(0, 0);
	}

	private static ContainerDetails container(String name, String dependsOn, String network) {
		return new ContainerDetails(json(
				"{'Id':'id-" + name + "','Name':'/" + name + "','State':{'Running':true},'HostConfig':{'NetworkMode':'"
						+ network + "'},'Config':{'Labels':{'com.docker.compose.service':'" + name
						+ "','com.docker.compose.depends_on':'" + dependsOn + "'}}}"));
	}

}
