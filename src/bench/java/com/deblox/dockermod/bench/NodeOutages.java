package com.deblox.dockermod.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;

/**
 * Looks up the name {@code web} and sends packets 50 times a second from a container,
 * while the node of its host is killed, stops or hangs, and comes back.
 */
final class NodeOutages {

	/**
	 * Asks Docker's server in the container until its input ends. It prints the numbers
	 * of all lookups and of the wrong ones, and the longest time in ms. A lookup is right
	 * if it gets as many addresses as the argument says.
	 */
	private static final String ASKER = """
			use Socket;
			sub now { open my $file, '<', '/proc/uptime'; 1000 * (split ' ', <$file>)[0] }
			socket S, AF_INET, SOCK_DGRAM, 0;
			connect S, pack_sockaddr_in 53, inet_aton '127.0.0.11';
			($sent, $right, $longest) = (0, 0, 0);
			until ($end && (!%open || now() > $end)) {
			  $open{++$sent} = now(), send S, pack('n6 C/a x n2', $sent, 256, 1, 0, 0, 0, 'web', 1, 1), 0 unless $end;
			  select undef, undef, undef, 0.02;
			  $end ||= now() + 10000 if select(my $input = "\1", undef, undef, 0);
			  while (defined recv S, $answer, 512, MSG_DONTWAIT) {
			    ($id, $addresses) = unpack 'n x4 n', $answer;
			    $time = now() - delete $open{$id};
			    $longest = $time if $time > $longest;
			    $right++ if $addresses == $ARGV[0];
			  }
			}
			printf "%d %d %d", $sent, $sent - $right, $longest;
			""";

	private static final Duration OUTAGE = Duration.ofSeconds(3);

	private final BenchLab lab;

	private final BenchHost host;

	private final BenchNetworks.Member asker;

	private final BenchNetworks.Member other;

	/** With the first host, no other one has the network. */
	NodeOutages(BenchLab lab, BenchNetworks networks, String network, BenchHost host) throws IOException {
		this.lab = lab;
		this.host = host;
		this.other = networks.run("other", network, lab.first());
		this.asker = networks.run("asker", network, host);
	}

	/** Returns 0 for a build without a name server. */
	double nameServerMegabytes() throws IOException {
		LinuxProcess server = this.lab.nameServerProcess(this.host);
		return (server != null) ? server.anonymousMegabytes() : 0;
	}

	/**
	 * Causes one outage.
	 * @param begin the command of {@code script/cluster} that begins it
	 */
	Result cause(String begin, String end) throws IOException {
		Process lookups = new ProcessBuilder(this.asker.command("perl", "-e", ASKER, "2"))
			.redirectError(ProcessBuilder.Redirect.INHERIT)
			.start();
		Process ping = new ProcessBuilder(this.asker.command("busybox", "ping", "-i", "0.02", this.other.address()))
			.redirectError(ProcessBuilder.Redirect.INHERIT)
			.start();
		try {
			CompletableFuture<Long> lost = CompletableFuture.supplyAsync(() -> countGaps(ping));
			Wait.pause(Duration.ofSeconds(1));
			BenchLab.script(begin, this.host.name());
			Wait.pause(OUTAGE);
			BenchLab.script(end, this.host.name());
			BenchLab.script("wait");
			Wait.pause(OUTAGE);
			ping.toHandle().destroy();
			lookups.getOutputStream().close();
			Scanner printed = new Scanner(lookups.getInputStream(), StandardCharsets.UTF_8);
			return new Result(printed.nextInt(), printed.nextInt(), printed.nextInt() / 1e3, lost.join());
		}
		finally {
			List.of(lookups, ping).forEach(Process::destroyForcibly);
		}
	}

	/** Each reply has the number of its packet, from 0. */
	private static long countGaps(Process ping) {
		IntSummaryStatistics replies = new Scanner(ping.getInputStream(), StandardCharsets.UTF_8).findAll("seq=(\\d+) ")
			.mapToInt((reply) -> Integer.parseInt(reply.group(1)))
			.summaryStatistics();
		if (replies.getCount() == 0) {
			throw new IllegalStateException("The ping between the containers got no reply");
		}
		return replies.getMax() + 1 - replies.getCount();
	}

	/**
	 * The result of an outage.
	 *
	 * @param lookups the number of lookups
	 * @param wrong those with a wrong answer, or none
	 * @param longest the seconds of the longest one
	 * @param lostPackets the pings without a reply
	 */
	record Result(int lookups, int wrong, double longest, long lostPackets) {
	}

}
