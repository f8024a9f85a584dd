package com.deblox.dockermod.features.backups.databases;

import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ImageDetails;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DatabasePaths}.
 */
class DatabasePathsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					PGDATA=/pg/data      | /pg/data                | /pg/data /exports       | ''           | /pg/data
					PGDATA=/pg/18/docker | /pg                     | /pg /pg/certs           | ''           | /pg/18/docker
					PGDATA=/pg/data      | /pg/data                | /pg/data                | none         | ''
					A=b                  | /var/lib/mysql          | /var/lib/mysql /exports | ''           | /var/lib/mysql
					A=b                  | /data/db /data/configdb | /data/db /data/configdb | ''           | /data/db /data/configdb
					A=b                  | /data/db                | /data/db                | ''           | ''
					A=b                  | /data                   | /data /more             | ''           | ''
					A=b                  | /data                   | /data /more             | /data/a, /more/ | /data/a /more
					""")
	void ofNamesOnlyWhatTheLabelOrTheServersImageDoes(String variable, String declared, String mounts, String label,
			String expected) {
		ObjectNode json = JsonNodeFactory.instance.objectNode();
		ObjectNode config = json.putObject("Config");
		config.putArray("Env").add(variable);
		Stream.of(declared.split(" ")).forEach(config.putObject("Volumes")::putObject);
		Stream.of(mounts.split(" "))
			.forEach((path) -> json.withArrayProperty("Mounts")
				.addObject()
				.put("Type", "volume")
				.put("RW", true)
				.put("Destination", path));
		assertThat(String.join(" ", DatabasePaths.of(new ContainerDetails(json), new ImageDetails(json), label).all()))
			.isEqualTo(expected);
	}

}
