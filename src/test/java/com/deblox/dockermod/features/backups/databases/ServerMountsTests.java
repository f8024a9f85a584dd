package com.deblox.dockermod.features.backups.databases;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.Labels;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class ServerMountsTests {

	@ParameterizedTest
	@CsvSource({ "PGDATA=/data/18,/other,'',false,2", "A=1,/other,mariadb:/data,false,2", "A=1,/data,'',true,2",
			"A=1,/data,'',false,0", "A=1,/data,sqlite:/data/a.db,true,0", "A=1,/other,wrong,true,0",
			"A=1,/data,live,true,0", "PGDATA=/data/18,/other,live,true,2" })
	void findKnowsADatabaseByItsImageOrItsLabel(String variable, String volume, String label, boolean isCopied,
			int found) {
		JsonNode json = JsonMapper.shared()
			.valueToTree(Map.of("Id", "1", "Config",
					Map.of("Env", List.of(variable), "Volumes", Map.of(volume, Map.of()), "Labels",
							Map.of(Labels.BACKUP, label)),
					"Mounts",
					Stream.of("/data", "/data/wal", "/uploads")
						.map((path) -> Map.of("Type", "volume", "RW", true, "Destination", path))
						.toList()));
		assertThat(new ServerMounts().find(new ContainerDetails(json), new ImageDetails(json), isCopied))
			.map(MountPoint::destination)
			.hasSize(found)
			.doesNotContain("/uploads");
	}

	@ParameterizedTest
	@CsvSource({ "redis-server, redis-server, false, /data", "valkey-server, --appendonly, false, /data",
			"sh, exec /bin/redis-server --dir /other, false, /other", "redis-server, /start.sh, true, /data",
			"redis-server, redis-cli --rdb copy, false, ''", "rails, rails, true, ''" })
	void findKnowsRedisWithoutADeclaredVolume(String ofImage, String command, boolean isCopied, String found) {
		JsonNode image = JsonMapper.shared()
			.valueToTree(Map.of("Id", "1", "Config", Map.of("Cmd", List.of(ofImage), "WorkingDir", "/data")));
		JsonNode service = JsonMapper.shared()
			.valueToTree(Map.of("command", List.of(command), "volumes",
					Stream.of("/data", "/other")
						.map((path) -> Map.of("type", "volume", "source", "data", "target", path))
						.toList()));
		assertThat(new ServerMounts().find(new ComposeService("cache", service), new ImageDetails(image), isCopied)
			.map(ComposeMount::destination)
			.collect(Collectors.joining())).isEqualTo(found);
	}

}
