package com.deblox.dockermod.features.backups.databases;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.features.backups.save.RelocatedTar;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Runs the script that saves Redis against the real server on the {@code PATH}. */
@Slow
@EnabledOnOs(OS.LINUX)
class RedisCopyTests {

	/** Debian's redis-tools has the server only under the name of a tool. */
	private static final String FIND = "command -v valkey-server || command -v redis-server || command -v redis-check-rdb";

	/** {@code serve FOLDER} starts a server, which ends with the script. */
	private static final String FUNCTIONS = """
			export DOCKERMOD_ARGUMENTS="$0 --port 0 --unixsocket $PWD/socket" WORD='a $b#c'
			echo "include $PWD/included.conf" >redis.conf
			echo "requirepass \\"$WORD\\"" >included.conf
			ln -sf "$(%s)" server
			cli() { REDISCLI_AUTH=$WORD "$(command -v valkey-cli || command -v redis-cli)" -s socket "$@" 2>/dev/null; }
			serve() {
			  mkdir -p "$1"
			  eval "exec ./server $DOCKERMOD_ARGUMENTS --dir $1" >>log 2>&1 &
			  trap "kill -9 $!; wait" EXIT
			  until [[ $(cli PING) == PONG ]]; do kill -0 $! || { cat log >&2; exit 1; }; sleep 0.05; done
			}
			""".formatted(FIND);

	@TempDir
	private Path folder;

	@BeforeEach
	void writeScripts() throws IOException {
		assumeTrue(ProgramRun.of(new ProcessBuilder("sh", "-c", FIND), "", Duration.ofMinutes(1)).succeeded(),
				"The test needs Redis or Valkey");
		Database database = new Database(Database.Kind.REDIS, List.of(this.folder.toRealPath() + "/data"));
		Files.writeString(this.folder.resolve("probe"), database.probeCommand());
		Files.writeString(this.folder.resolve("save"), database.saveCommand());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			--requirepass "$WORD"                                          | dump.rdb
			redis.conf --dbfilename keys.rdb                               | keys.rdb
			--appendonly yes                                               | dump.rdb appendonly
			redis.conf --save '' --appendonly yes --appendfilename log.aof | dump.rdb
			""")
	void newServerHasTheKeysOfTheCopy(String arguments, String replaced) throws IOException {
		assertThat(run(arguments, """
				serve data
				cli SET saved 1 >&2
				bash -eo pipefail probe | xargs
				bash -eo pipefail save >in.tar
				cli SET later 1 >&2
				""")).startsWith(replaced);
		try (InputStream in = Files.newInputStream(this.folder.resolve("in.tar"));
				OutputStream out = Files.newOutputStream(this.folder.resolve("out.tar"))) {
			RelocatedTar tar = new RelocatedTar(in, "restored", "The copy");
			for (byte[] piece = tar.next(); piece != null; piece = tar.next()) {
				out.write(piece);
			}
		}
		assertThat(run(arguments, "tar -xf out.tar; serve restored; cli KEYS '*'")).isEqualTo("saved\n");
	}

	@Test
	void serverWithoutPersistenceGetsNoSnapshot() throws IOException {
		assertThat(run("--save ''", "serve data; cli SET key 1 >&2; sh -e probe; sh -e save; ls data")).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			--rename-command CONFIG other | serve data                                     | do not rename
			--rename-command BGSAVE other | serve data                                     | do not rename
			--appendonly no               | serve data; cli CONFIG SET requirepass new >&2 | set REDISCLI_AUTH
			--appendonly no               | serve other                                    | /other in the label
			--appendonly no               | :                                              | does not answer
			""")
	void probeSaysWhyTheCopyCannotWork(String arguments, String start, String reason) throws IOException {
		assertThat(run(arguments, start + "; ! sh -e probe 2>&1")).contains(reason);
	}

	@Test
	void snapshotThatFailsIsAnError() throws IOException {
		assertThat(run("--appendonly no",
				"serve data; mkdir -p data/dump.rdb/in-the-way; sed /head/d save >unchecked; ! sh -e unchecked 2>&1"))
			.contains("has written no snapshot");
	}

	private String run(String arguments, String script) throws IOException {
		ProgramRun run = ProgramRun.of(
				new ProcessBuilder("bash", "-ec", FUNCTIONS + script, arguments).directory(this.folder.toFile()), "",
				Duration.ofMinutes(2));
		assertThat(run.succeeded()).as(run.errors()).isTrue();
		return new String(run.output(), StandardCharsets.UTF_8);
	}

}
