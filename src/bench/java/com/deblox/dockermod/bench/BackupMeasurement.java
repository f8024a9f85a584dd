package com.deblox.dockermod.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Backs up a PostgreSQL of two sizes: beside pg_basebackup while it runs, and beside tar
 * while it is stopped.
 */
final class BackupMeasurement {

	static final String PREFIX = "backup";

	private static final List<Integer> MEGABYTES = List.of(200, 2000);

	private static final Figure MEMORY = Figure.atMost(PREFIX + ".memory", 1.1, "x");

	private static final String FILE = "target/bench-backup.tar";

	private static final String BACKUP = "script/dockermod backups create bench-backup -o " + FILE;

	private BackupMeasurement() {
	}

	static Measurement create() {
		Stream<Figure> times = MEGABYTES.stream()
			.flatMap((size) -> Stream.of(figure("postgres", size), figure("files", size)));
		return new Measurement(Stream.concat(times, Stream.of(MEMORY)).toList(), (lab, report) -> {
			String docker = "docker -H " + lab.engineSocket(lab.first());
			try {
				measure(lab, report, docker);
			}
			finally {
				lab.shell("rm -f " + FILE + "; " + docker + " rm -fv bench-backup");
			}
		});
	}

	private static Figure figure(String kind, int megabytes) {
		return Figure.atMost(PREFIX + "." + kind + "." + megabytes, 1.5, "x");
	}

	private static void measure(BenchLab lab, Report report, String docker) throws IOException {
		lab.shell(docker + " load -q -i \"$(script/cluster stand-ins postgres | tail -n 1)\"; " + docker
				+ " create --name bench-backup -l dockermod.backup=postgres -e POSTGRES_PASSWORD=bench -e PGUSER=postgres postgres:17-alpine -c max_wal_size=32MB -c wal_keep_size=64MB -c fsync=off");
		String exec = docker + " exec bench-backup ";
		LinuxProcess node = lab.nodeProcess(lab.first());
		List<Double> peaks = new ArrayList<>();
		for (int size : MEGABYTES) {
			// a unit of pgbench has 13 MB without its index
			lab.shell(docker + " start bench-backup; timeout 120 sh -c 'until " + exec
					+ "pg_isready -h 127.0.0.1; do sleep 1; done'; " + exec + "pgbench -iq -I dtgv -s " + size / 13
					+ "; " + exec + "psql -c CHECKPOINT");
			// warms the node and the page cache
			time(lab, BACKUP);
			node.resetPeak();
			compare(lab, report, figure("postgres", size), "pg_basebackup",
					exec + "pg_basebackup -D - -Ft -X fetch -c fast");
			lab.shell(docker + " stop -t 120 bench-backup");
			compare(lab, report, figure("files", size), "tar", docker
					+ " run --rm --log-driver none --volumes-from bench-backup busybox tar -c /var/lib/postgresql/data");
			peaks.add(node.peakMegabytes());
		}
		report.add(MEMORY, peaks.getLast() / peaks.getFirst(),
				"the node's peak is %.0f MiB for 2 GB, and %.0f MiB for 200 MB", peaks.getLast(), peaks.getFirst());
	}

	private static void compare(BenchLab lab, Report report, Figure figure, String tool, String command)
			throws IOException {
		double theirs = time(lab, command + " >" + FILE);
		double ours = time(lab, BACKUP);
		report.add(figure, ours / theirs, "%.1f s for %d MB, and %.1f s with %s in a container", ours,
				Files.size(Path.of(FILE)) / 1_000_000, theirs, tool);
	}

	/**
	 * Returns the seconds until the archive is on the disk, without the start of the
	 * lab's shell.
	 */
	private static double time(BenchLab lab, String command) throws IOException {
		Path result = Path.of(FILE + ".time");
		lab.shell("rm -f " + FILE + "; sync; start=$(date +%s%N); " + command + "; sync " + FILE
				+ "; echo $(($(date +%s%N) - start)) >" + result);
		return Long.parseLong(Files.readString(result).strip()) / 1e9;
	}

}
