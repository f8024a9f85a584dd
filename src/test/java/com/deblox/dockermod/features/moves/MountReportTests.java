package com.deblox.dockermod.features.moves;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a backup accounts for each mount.
 */
class MountReportTests {

	private final Map<String, DiskSurvey.Entry> disk = new HashMap<>();

	private final List<String> missing = new ArrayList<>();

	@ParameterizedTest
	@CsvSource(textBlock = """
			# path, type on the disk, place or reason, complete
			/srv/data,                    d,  folders/srv/data,              true
			/var/lib/docker/shop,         d,  folders/var/lib/docker/shop,   true
			/var/lib/docker/volumes-old,  d,  folders/var/lib/docker/volumes-old, true
			/run/media/disk,              d,  folders/run/media/disk,        true
			/srv/left/data,               d,  the request leaves it,         true
			/srv/app.sock,                s,  it is a socket or a device,    true
			/var/run/docker.sock,         s,  each host has its own,         true
			/proc,                        '', each host has its own,         true
			/dev/dri,                     '', each host has its own,         true
			/dev/shm/cache,               d,  each host has its own,         false
			/run/shop,                    d,  each host has its own,         false
			/,                            '', each host has its own,         false
			/var/lib/docker/containers,   '', each host has its own,         false
			/var/lib/docker/volumes/a/_data, '', each host has its own,      false
			/srv/gone,                    '', its host does not have it,     false
			""")
	void folderIsSavedOrHasAReason(String path, String type, String fate, boolean isComplete) {
		put(path, type, null);
		assertThat(list("{'Type':'bind','Source':'" + path + "','Destination':'/data'}")).singleElement()
			.extracting(MountReportTests::fate)
			.isEqualTo(fate);
		assertThat(this.missing).hasSize(isComplete ? 0 : 1).allMatch((message) -> message.contains(path));
	}

	@Test
	void folderBehindALinkHasThePlaceOfItsData() {
		put("/srv/shop", "d", null);
		put("/srv/shop/photos", "d", "/disk/photos");
		put("/disk/photos", "d", null);
		assertThat(list("{'Type':'bind','Source':'/srv/shop','Destination':'/a'},"
				+ "{'Type':'bind','Source':'/srv/shop/photos','Destination':'/b'}"))
			.map(MountReport::copy)
			.containsExactly("folders/srv/shop", "folders/disk/photos");
		assertThat(this.missing).isEmpty();
	}

	@Test
	void volumeHasItsServiceAndAnUnknownTypeIsMissing() {
		assertThat(list("{'Type':'volume','Name':'data','Destination':'/a'},{'Type':'tmpfs','Destination':'/b'},"
				+ "{'Type':'cluster','Destination':'/c'}"))
			.hasSize(3)
			.startsWith(new MountReport("a", "db-1", "db", "/a", "volume", "data", "volumes/data", null, null));
		assertThat(this.missing).singleElement().asString().startsWith("db-1 has a mount of the type cluster at /c");
	}

	private void put(String path, String type, @Nullable String link) {
		this.disk.put(path, new DiskSurvey.Entry(type, (link != null) ? link : path, true, 0, 0, link));
	}

	private List<MountReport> list(String mounts) {
		ContainerDetails container = new ContainerDetails(json(
				"{'Name':'/db-1','Config':{'Labels':{'com.docker.compose.service':'db'}},'Mounts':[" + mounts + "]}"));
		MoveSelection selection = new MoveSelection(
				new MoveOrder(MoveOrder.PROJECT, "shop", null, null, null, List.of("/srv/left"), false),
				List.of(container), List.of(new VolumeDetails(json("{'Name':'data'}"))), List.of());
		FolderSelector folders = FolderSelector.ofBackup(selection, null);
		folders.choose(new DiskSurvey(0, this.disk), DiskSurvey.EMPTY, null);
		this.missing.addAll(folders.missing());
		return MountReport.list(new NodeName("a"), selection, Map.of("data", "volumes/data"), folders,
				this.missing::add);
	}

	private static String fate(MountReport mount) {
		return Objects.toString(mount.copy(), "") + Objects.toString(mount.reason(), "");
	}

	private static JsonNode json(String text) {
		return JsonMapper.shared().readTree(text.replace('\'', '"'));
	}

}
