package com.deblox.dockermod.features.deploys.oneoffs;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.client.MountRequest;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

class ReadOnlyMountsTests {

	private static final ContainerDetails DATABASE = new ContainerDetails(
			json("""
					{"Id": "1", "Name": "/db", "HostConfig": {"Mounts": [{"Target": "/part", "VolumeOptions": {"Subpath": "db"}}]},
					 "Mounts": [{"Type": "volume", "Name": "data", "Destination": "/data"},
					  {"Type": "volume", "Name": "all", "Destination": "/part"},
					  {"Type": "bind", "Source": "/srv/shop/pg", "Destination": "/pg"}]}"""));

	private static ObjectNode json(String text) {
		return JsonMapper.shared().readValue(text, ObjectNode.class);
	}

	private static List<String> protect(ObjectNode settings) {
		return DATABASE.mounts()
			.flatMap((data) -> new ReadOnlyMounts(settings).protect(DATABASE, data).stream())
			.toList();
	}

	@Test
	void protectChangesOnlyTheMountsWithTheData() {
		ObjectNode settings = json(
				"""
						{"Binds": ["data:/a:rw,z", "data2:/b", "/srv/shop/pg/wal:/c"], "Mounts": [{"Source": "data", "Target": "/d"},
						 {"Source": "all", "Target": "/e", "VolumeOptions": {"Subpath": "uploads"}}]}""");
		assertThat(protect(settings)).containsExactly("/a", "/d", "/c");
		assertThat(new HostConfig(settings).binds()).containsExactly("data:/a:ro,z", "data2:/b",
				"/srv/shop/pg/wal:/c:ro");
		assertThat(new HostConfig(settings).mounts()).map(MountRequest::isReadOnly).containsExactly(true, false);
	}

	@Test
	void protectWhenAMountIsAboveTheDataCoversOnlyThat() {
		ObjectNode settings = json("{\"Binds\": [\"/srv/shop:/app\", \"all:/all\"]}");
		assertThat(protect(settings)).containsExactly("/all/db", "/app/pg");
		assertThat(new HostConfig(settings).binds()).containsExactly("/srv/shop:/app", "all:/all");
		assertThat(new HostConfig(settings).mounts()).allMatch(MountRequest::isReadOnly)
			.map(MountRequest::subpath)
			.containsExactly("db", "");
	}

	@Test
	void protectCoversTheVolumesFromTheDatabase() {
		ObjectNode settings = json("{\"VolumesFrom\": [\"db:rw\"]}");
		assertThat(protect(settings)).containsExactly("/data", "/part", "/pg");
		assertThat(new HostConfig(settings).mounts()).hasSize(3).allMatch(MountRequest::isReadOnly);
	}

}
