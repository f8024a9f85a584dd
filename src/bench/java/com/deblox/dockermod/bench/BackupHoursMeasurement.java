package com.deblox.dockermod.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes six hourly backups of a PostgreSQL of 1 GB, while pgbench changes random rows as
 * fast as it can.
 */
final class BackupHoursMeasurement {

	private static final Figure GROWTH = Figure.atMost(BackupMeasurement.PREFIX + ".hours.growth", 1.5, "x");

	private static final Figure SLOWDOWN = Figure.atMost(BackupMeasurement.PREFIX + ".hours.slowdown", 3, "x");

	private static final int RUNS = 6;

	private static final Path REPOSITORY = Path.of("target", "bench-hours.restic").toAbsolutePath();

	private static final Path RATES = Path.of("target", "bench-hours.rates");

	/**
	 * The function runs a command, and prints the transactions a second meanwhile, and
	 * the milliseconds.
	 */
	private static final String SHELL = """
			export RESTIC_PASSWORD=bench RESTIC_REPOSITORY=%s
			db() { docker exec bench-hours "$@"; }
			rate() {
			  first=$(db psql -Atc 'SELECT txid_current()') start=$(date +%%s%%3N)
			  "$@" >&2
			  last=$(db psql -Atc 'SELECT txid_current()') time=$(($(date +%%s%%3N) - start))
			  echo $(((last - first) * 1000 / time)) $time
			}
			""".formatted(REPOSITORY);

	private static final String BACKUP = "script/dockermod backups run --hourly";

	private BackupHoursMeasurement() {
	}

	static Measurement create() {
		return new Measurement(List.of(GROWTH, SLOWDOWN), (lab, report) -> {
			try {
				measure(lab, report);
			}
			finally {
				lab.shell("rm -rf " + REPOSITORY + "; docker rm -fv bench-hours; script/dockermod backups disable");
			}
		});
	}

	private static void measure(BenchLab lab, Report report) throws IOException {
		lab.shell(
				SHELL + """
						rm -rf "$RESTIC_REPOSITORY"; restic init
						docker -H %1$s load -q -i "$(script/cluster stand-ins postgres | tail -n 1)"
						docker -H %1$s run -d --name bench-hours -l com.docker.compose.project=bench-hours -l com.docker.compose.service=db \\
						  -l dockermod.backup=postgres -e POSTGRES_PASSWORD=bench -e PGUSER=postgres postgres:17-alpine
						timeout 120 sh -c 'until docker exec bench-hours pg_isready -h 127.0.0.1; do sleep 1; done'
						db pgbench -iq -s 65
						%2$s
						docker exec -d bench-hours pgbench -n -c 2 -T 3600
						"""
					.formatted(lab.engineSocket(lab.first()), BACKUP));
		double first = BackupGrowthMeasurement.sizeOf(REPOSITORY);
		double alone = 0;
		double beside = 0;
		double seconds = 0;
		for (int run = 0; run < RUNS; run++) {
			lab.shell(SHELL + "{ rate sleep 5; rate " + BACKUP + "; } >" + RATES);
			List<Double> rates = Stream.of(Files.readString(RATES).strip().split("\\s+", -1))
				.map(Double::valueOf)
				.toList();
			alone += rates.getFirst() / RUNS;
			beside += rates.get(2) / RUNS;
			seconds += rates.getLast() / 1000 / RUNS;
		}
		double added = (BackupGrowthMeasurement.sizeOf(REPOSITORY) - first) / RUNS;
		report.add(GROWTH, added / first, "each run adds %.0f MB to the %.0f MB of the first", added / 1e6,
				first / 1e6);
		report.add(SLOWDOWN, alone / beside,
				"%.0f transactions a second during a run of %.0f s, and %.0f between the runs", beside, seconds, alone);
	}

}
