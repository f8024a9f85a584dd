package com.deblox.dockermod.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Moves a project with a PostgreSQL under load from host to host. The reference stops the
 * database, copies its volume with {@code docker cp} from daemon to daemon, and starts
 * it.
 */
final class MoveMeasurement {

	private static final Figure AWAY = Figure.atMost("move.away", 3, "s");

	private static final Figure OWN = Figure.atMost("move.own", 3, "s");

	private static final Figure LOST = Figure.atMost("move.lost", 0, "rows");

	private static final Figure DURATION = Figure.atMost("move.duration", 60, "s");

	private static final Figure RATIO = Figure.atMost("move.ratio", 1, "x plain");

	private static final String PROJECT = "bench-move";

	private static final int MEGABYTES_OF_A_SCALE = 15;

	private static final int ACCOUNTS_OF_A_SCALE = 100_000;

	private static final String COMPOSE = """
			name: %s
			services:
			  db:
			    image: dockermod-postgres
			    restart: unless-stopped
			    stop_grace_period: 2m
			    ports: ["%d:5432"]
			    volumes: ["data:/data"]
			    healthcheck: {test: [CMD, pg_isready], interval: 1s, retries: 60}
			volumes:
			  data:
			""".formatted(PROJECT, Transactions.PORT);

	/** Without a log of the first rows, the volume has about the size of the database. */
	private static final String FILL = """
			initdb --auth=trust --data-checksums
			echo "listen_addresses = '*'" >>$PGDATA/postgresql.conf
			echo 'host all all all trust' >>$PGDATA/pg_hba.conf
			pg_ctl start -o '-c wal_level=minimal -c max_wal_senders=0'
			pgbench --initialize --init-steps=dtgp --quiet --scale=$0
			pg_ctl stop --timeout=600""";

	private final BenchLab lab;

	private final Path file;

	private MoveMeasurement(BenchLab lab, Path file) {
		this.lab = lab;
		this.file = file;
	}

	static Measurement create() {
		return new Measurement(List.of(AWAY, OWN, LOST, DURATION, RATIO), (lab, report) -> {
			Path folder = Files.createDirectories(Path.of("target", PROJECT).toAbsolutePath());
			MoveMeasurement measurement = new MoveMeasurement(lab,
					Files.writeString(folder.resolve("compose.yaml"), COMPOSE));
			try {
				measurement.clear();
				measurement.measure(report);
			}
			finally {
				measurement.clear();
			}
		});
	}

	private void measure(Report report) throws IOException {
		int megabytes = Integer.parseInt(System.getenv().getOrDefault("DOCKERMOD_MEGABYTES", "1000"));
		int scale = Math.max(1, Math.round((float) megabytes / MEGABYTES_OF_A_SCALE));
		List<BenchHost> hosts = this.lab.hosts().subList(0, 3);
		begin(hosts, scale);
		List<Round> moves = new ArrayList<>();
		List<Round> copies = new ArrayList<>();
		try (Transactions client = new Transactions(hosts, scale * ACCOUNTS_OF_A_SCALE)) {
			client.awaitMore(500);
			String megabytesOnDisk = size(hosts.getFirst());
			client.takeLongestGap();
			shell(docker(hosts.getFirst()) + " restart " + PROJECT + "-db-1");
			client.awaitMore(1);
			report.add(OWN, client.takeLongestGap(), "the downtime of a docker restart");
			// in turns, so that disturbances of the machine affect both
			for (int i = 0; i < 2 * Integer.parseInt(System.getenv().getOrDefault("DOCKERMOD_ROUNDS", "3")); i++) {
				boolean isMove = i % 2 == 0;
				(isMove ? moves : copies)
					.add(round(client, hosts.get(i % hosts.size()), hosts.get((i + 1) % hosts.size()), isMove));
			}
			double away = median(moves, Round::away);
			double plain = median(copies, Round::away);
			report.add(AWAY, away, "as a client sees it; %s s",
					moves.stream().map((move) -> "%.1f".formatted(move.away())).collect(Collectors.joining(", ")));
			report.add(LOST, moves.stream().mapToInt(Round::lost).max().orElseThrow(), "of %d", client.confirmed());
			report.add(DURATION, median(moves, Round::duration), "a volume of %s MB, %.0f transactions a second",
					megabytesOnDisk, median(moves, Round::rate));
			report.add(RATIO, away / plain, "%.1f s away with stop, docker cp and start", plain);
		}
	}

	private void begin(List<BenchHost> hosts, int scale) throws IOException {
		BenchHost first = hosts.getFirst();
		BenchLab.script("postgres-image", first.name());
		for (BenchHost host : hosts.subList(1, hosts.size())) {
			shell(docker(first) + " save dockermod-postgres | " + docker(host) + " load");
		}
		BenchLab.run(List.of("docker", "-H", this.lab.engineAddress(first), "compose", "-f", this.file.toString(),
				"run", "--rm", "-T", "db", "sh", "-ec", FILL, Integer.toString(scale)));
		shell(compose(first) + " up -d --wait");
	}

	private static Round round(Transactions client, BenchHost from, BenchHost to, boolean isMove) throws IOException {
		client.awaitMore(500);
		client.takeLongestGap();
		int before = client.confirmed();
		long start = System.nanoTime();
		if (isMove) {
			move(from, to);
		}
		else {
			copy(from, to);
		}
		client.awaitMore(1);
		double duration = (System.nanoTime() - start) / 1e9;
		double away = client.takeLongestGap();
		Round round = new Round(away, duration, (client.confirmed() - before) / (duration - away), client.lost(to));
		clear(from);
		return round;
	}

	private static void move(BenchHost from, BenchHost to) throws IOException {
		HttpCall.Response started = from.node()
			.post("/cluster/moves", "{\"project\": \"" + PROJECT + "\", \"to\": \"" + to.name() + "\"}")
			.send();
		if (started.status() != 202) {
			throw new IOException("The cluster refuses the move: " + started.text());
		}
		JsonNode status = started.json();
		JsonNode id = status.path("id");
		while (status.path("state").asString("").equals("running") && !status.has("waiting")) {
			Wait.pause(Duration.ofMillis(200));
			status = from.node()
				.get("/cluster/moves?node=" + from.name())
				.send()
				.json()
				.path("moves")
				.valueStream()
				.filter((move) -> move.path("id").equals(id))
				.findFirst()
				.orElse(MissingNode.getInstance());
		}
		if (!status.path("state").asString("").equals("moved")) {
			throw new IOException("The move has failed: " + status);
		}
	}

	/** The new container exists before the old one stops. */
	private static void copy(BenchHost from, BenchHost to) throws IOException {
		String container = PROJECT + "-db-1";
		shell(compose(to) + " create");
		shell(String.join("\n", docker(from) + " stop " + container,
				docker(from) + " cp " + container + ":/data/db - | " + docker(to) + " cp -a - " + container + ":/data",
				docker(to) + " start " + container));
	}

	private static String size(BenchHost host) throws IOException {
		return shell(docker(host) + " exec " + PROJECT + "-db-1 du -sm /data").split("\t", -1)[0];
	}

	private void clear() throws IOException {
		for (BenchHost host : this.lab.hosts()) {
			clear(host);
			host.engine().delete("/images/dockermod-postgres").send();
		}
	}

	/** Also removes the volumes that a move has left. */
	private static void clear(BenchHost host) throws IOException {
		shell(compose(host) + " down --timeout 0");
		shell(docker(host) + " volume ls -q -f name=^" + PROJECT + "_ | xargs -r " + docker(host) + " volume rm");
	}

	private static String docker(BenchHost host) {
		return "docker -H tcp://" + host.engine().host() + ":" + host.engine().port();
	}

	private static String compose(BenchHost host) {
		return docker(host) + " compose -f target/" + PROJECT + "/compose.yaml";
	}

	private static String shell(String lines) throws IOException {
		return BenchLab.run(List.of("bash", "-e", "-o", "pipefail", "-c", lines));
	}

	private static double median(List<Round> rounds, ToDoubleFunction<Round> figure) {
		return Comparison.median(rounds.stream().mapToDouble(figure).toArray());
	}

	/**
	 * One move of the database from a host to the next one.
	 *
	 * @param away the downtime: the longest time without a confirmation, in seconds
	 * @param duration the whole time, in seconds
	 * @param rate the transactions a second while the database ran
	 * @param lost the confirmed rows that the database lacks afterwards
	 */
	private record Round(double away, double duration, double rate, int lost) {
	}

}
