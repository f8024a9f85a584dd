package com.deblox.dockermod.cli.backups.repository;

import java.nio.file.Path;
import java.util.Map;

import com.deblox.dockermod.cli.output.CliJson;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class StorageTests {

	@ParameterizedTest
	@CsvSource(textBlock = """
			/,                                    a,  ''
			sftp:backup@192.0.2.2:/srv,           b,  -- backup@192.0.2.2
			sftp://backup@192.0.2.9:23//srv,      '', -p 23 -- backup@192.0.2.9
			sftp://[::1]/srv,                     a,  -- ::1
			rest:https://ann:pw@192.0.2.2:8000/x, b,  ''
			s3:http://127.0.0.1:9000/bucket,      a,  ''
			s3:192.0.2.9/bucket,                  '', ''
			b2:bucket:path,                       '', ''
			""")
	void locationNamesItsNodeAndItsLogin(String location, String node, String ssh) {
		Storage storage = new Storage(new NightlySettings(Path.of("/"), Map.of(NightlySettings.REPOSITORY, location)));
		assertThat(storage.findNode("a",
				() -> CliJson.read("[{\"dockerInstance\": \"b\", \"address\": \"192.0.2.2:8080\"}]")))
			.isEqualTo(node);
		assertThat(String.join(" ", storage.sshArguments())).isEqualTo(ssh);
	}

}
