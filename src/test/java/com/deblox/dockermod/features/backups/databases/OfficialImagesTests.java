package com.deblox.dockermod.features.backups.databases;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ImageDetails;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link OfficialImages} and {@link ServerArguments}. */
class OfficialImagesTests {

	/** Commas separate the words of a command. */
	@ParameterizedTest
	@CsvSource(delimiterString = " -> ", quoteCharacter = '`', textBlock = """
			PG_MAJOR        -> postgres                                               -> postgres
			PG_MAJOR        -> -c,max_connections=77                                  -> postgres
			PG_MAJOR        -> bash,-ec,chown x y; exec docker-entrypoint.sh postgres -> postgres
			PG_MAJOR        -> psql,-h,postgres,-U,postgres                           -> none
			PG_MAJOR        -> sh,-c,while :; do pg_dump -U postgres; done            -> none
			PG_MAJOR        -> sh,-c,psql -c 'x; postgres'                            -> none
			PG_MAJOR        -> sh,-c,app & exec postgres                              -> none
			PG_MAJOR        -> /start.sh                                              -> none
			PGDATA          -> postgres                                               -> none
			MARIADB_VERSION -> mysqld                                                 -> mariadb
			MARIADB_VERSION -> --transaction-isolation=READ-COMMITTED                 -> mariadb
			MARIADB_VERSION -> mariadb-dump,--all-databases                           -> none
			MYSQL_MAJOR     -> mysqld,--skip-log-bin                                  -> mysql
			REDIS_VERSION   -> /usr/local/bin/redis-server                            -> redis
			REDIS_VERSION   -> /etc/redis.conf                                        -> redis
			REDIS_VERSION   -> redis-cli,-h,redis-server,monitor                      -> none
			REDIS_VERSION   -> redis-sentinel,/etc/sentinel.conf                      -> none
			REDIS_VERSION   -> redis-server,/etc/sentinel.conf,--sentinel             -> none
			VALKEY_VERSION  -> redis-server                                           -> valkey
			NODE_VERSION    -> --inspect,app.js                                       -> none
			""")
	void kindFollowsTheImageAndTheCommand(String variable, String command, String kind) {
		assertThat(kindOf(config(variable, "other"), config(variable, command.split(",", -1)))).isEqualTo(kind);
	}

	@Test
	void redisWithoutItsVariableIsKnownByTheCommandOfItsImage() {
		assertThat(kindOf(config("A", "redis-server"), config("A", "--appendonly", "yes"))).isEqualTo("redis");
	}

	@Test
	void variableOfTheContainerDoesNotCount() {
		assertThat(kindOf(config("MYSQL_MAJOR", "mysqld"), config("MARIADB_VERSION", "mysqld"))).isEqualTo("mysql");
	}

	@Test
	void argumentsKeepTheirMeaningForAShell() {
		assertThat(ServerArguments.of(config("A", "--requirepass", "a $b"), OfficialImages.REDIS))
			.contains(List.of("--requirepass", "'a $b'"));
		assertThat(ServerArguments.of(config("A", "sh", "-c", """
				# it's ours
				echo a >/b && exec redis-server \\
				  --requirepass "$(cat "$FILE")" --port $(cat /port) >/log
				"""), OfficialImages.REDIS))
			.contains(List.of("--requirepass", "\"$(cat \"$FILE\")\"", "--port", "$(cat /port)"));
	}

	private static String kindOf(JsonNode image, JsonNode container) {
		return OfficialImages
			.kindOf(new ContainerDetails(JsonMapper.shared().createObjectNode().set("Config", container)),
					() -> new ImageDetails(JsonMapper.shared().createObjectNode().set("Config", image)))
			.map(Database.Kind::word)
			.orElse("none");
	}

	private static JsonNode config(String variable, String... command) {
		return JsonMapper.shared()
			.valueToTree(Map.of("Env", List.of(variable + "=1"), "Entrypoint", List.of("docker-entrypoint.sh"), "Cmd",
					List.of(command)));
	}

}
