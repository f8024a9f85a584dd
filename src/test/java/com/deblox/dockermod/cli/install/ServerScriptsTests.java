package com.deblox.dockermod.cli.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.linux.ProgramRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the functions of the scripts with only text tools, and functions in place of a
 * server's programs.
 */
@EnabledOnOs(OS.LINUX)
class ServerScriptsTests {

	private static final String START = """
			for tool in awk grep head sed tail tr; do ln -s "$(command -v $tool)" "$0"; done
			eval "$(sed "s,/usr/,$0/,g; s,/snap/,$0/snap/,g; s,/etc/,$0/,g; s,/var/cache/,$0/,g" src/main/resources/install/*.sh)"
			PATH=$0
			sleep() { :; }
			timeout() { [ $1 != --verbose ] || shift; shift; "$@"; }
			""";

	@TempDir
	private Path folder;

	@Test
	void factsQuoteAptAlsoIfItOnlyWarns() throws IOException {
		assertThat(run("apt-get() { echo W: Failed to fetch >&2; }; zstd() { :; }; package_facts; missing_tools"))
			.contains("apt-error=W: Failed to fetch", "restic")
			.doesNotContain("zstd");
	}

	@Test
	void factsTellAMissingClientFromAStoppedDaemon() throws IOException {
		assertThat(run(
				"dockerd() { echo Docker version 26.1.5, build a; }; systemctl() { :; }; docker_facts; missing_tools"))
			.contains("docker=26.1.5", "docker-cli")
			.doesNotContain("snap=yes");
	}

	@Test
	void factsFindDockerFromSnapAndQuoteItsError() throws IOException {
		Path docker = Files.writeString(Files.createDirectories(this.folder.resolve("snap/bin")).resolve("docker"), "");
		assertThat(docker.toFile().setExecutable(true)).isTrue();
		assertThat(run("docker() { echo Cannot connect >&2; false; }; docker_facts")).containsExactly("snap=yes",
				"docker-error=Cannot connect");
	}

	@Test
	void factsNameTunnelsAndBridgesButNotTheUplink() throws IOException {
		assertThat(
				run("""
						ip() {
						  case $* in
						    *route*) echo default via 10.0.0.1 dev br0 onlink ;;
						    *link*) printf '1: %s: <UP> mtu 1500\\\\    link/none \\\\    %s addrgenmode none\\n' \\
						      eth0 bridge_slave br0 bridge br-mail bridge tailscale0 tun wg0 wireguard gre1@NONE gre eth0.4@eth0 vlan ;;
						  esac
						}
						network_facts
						"""))
			.containsExactly("virtual=br-mail", "virtual=tailscale0", "virtual=wg0", "virtual=gre1");
	}

	@Test
	void closeFirewallRemovesOnlyOurRulesForOneAddressFromFirewalld() throws IOException {
		String change = "--zone public --remove-rich-rule=rule family=\"ipv4\" source address=\"10.0.0.1\" port port=\"5700-5701\" protocol=\"tcp\" accept";
		assertThat(run("""
				firewall-cmd() {
				  [ $1 = --list-all-zones ] || { echo "$*"; return; }
				  printf 'public (active)\\n  rich rules:\\n'
				  printf '\\trule family="ipv4" source address="%s" port port="%s" protocol="tcp" accept\\n' \\
				    10.0.0.1 5700-5701 10.0.0.1 22 10.0.0.11 5700-5701
				}
				close_firewall 5700-5701 10.0.0.1 && echo closed
				""")).containsExactly(change, "--permanent " + change, "closed");
	}

	@ParameterizedTest
	@CsvSource({ "'', '', true, rm create 0", "'', '', false, rm create 1", "abc, '', false, 0",
			"abc, def, true, rm create 0" })
	void trialSparesAClusterWhoseProjectsHaveNoSpreadNetwork(String containers, String networks, String works,
			String result) throws IOException {
		assertThat(
				run(("dockermod() { echo %s; }; docker() { [ $4 != ls ] || { echo %s; return; }; echo $4 >&3; %s; }; "
						+ "echo $(try_spread_network 3>&1; echo $?)")
					.formatted(containers, networks, works)))
			.containsExactly(result);
	}

	@Test
	void replaceMemberPutsTheOthersInItsPlace() throws IOException {
		Path settings = writeMembers("\n      - \"10.0.0.1:5700\"\n      - \"110.0.0.1:5700\"");
		assertThat(run("replace_member 10.0.0.1 10.0.0.2:5700 && replace_member 10.0.0.1 && member_facts"))
			.filteredOn((fact) -> fact.startsWith("lists="))
			.containsExactly("lists=10.0.0.2", "lists=110.0.0.1");
		assertThat(settings).content().endsWith("addresses:\n      - \"10.0.0.2:5700\"\n      - \"110.0.0.1:5700\"\n");
	}

	@ParameterizedTest
	@ValueSource(strings = { " [10.0.0.1:5700, '10.0.0.3:5700']", "\n    - 10.0.0.1:5700\n    - 10.0.0.3:5700" })
	void replaceMemberWhenTheListIsReformattedSaysWhatToChange(String list) throws IOException {
		Path settings = writeMembers(list);
		assertThat(run("member_facts; replace_member 10.0.0.1 10.0.0.2:5700 2>&1 || echo failed"))
			.contains("lists=10.0.0.1", "lists=10.0.0.3", "failed")
			.anyMatch((line) -> line.contains("replace 10.0.0.1 there with 10.0.0.2:5700"));
		assertThat(settings).content().endsWith(list + "\n");
	}

	private Path writeMembers(String list) throws IOException {
		return Files.writeString(Files.createDirectories(this.folder.resolve("dockermod")).resolve("cluster.yaml"),
				"dockermod:\n  members:\n    port: 5700\n    addresses:" + list + "\n");
	}

	private List<String> run(String script) throws IOException {
		return ProgramRun
			.of(new ProcessBuilder("bash", "-c", START + script, this.folder.toString()), "", Duration.ofMinutes(1))
			.text()
			.lines()
			.map(String::strip)
			.toList();
	}

}
