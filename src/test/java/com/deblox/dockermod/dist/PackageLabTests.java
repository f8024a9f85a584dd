package com.deblox.dockermod.dist;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import com.deblox.dockermod.lab.PackageHost;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The Debian package on a host that has only Docker: what it installs, and that its
 * removal leaves nothing behind.
 */
@Tag("package")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PackageLabTests {

	private final PackageHost host;

	private Set<String> before = Set.of();

	PackageLabTests() throws IOException {
		this.host = PackageHost.fresh();
	}

	@BeforeAll
	void install() {
		// Java's cache of an earlier host fits, and creating it takes a while
		this.host.run("if test -e /var/cache/dockermod; then mv /var/cache/dockermod .; fi");
		this.before = this.host.files();
		this.host.run("if test -e dockermod; then mv dockermod /var/cache; fi");
		this.host.install("dockermod.deb");
	}

	@AfterAll
	void end() {
		this.host.close();
	}

	@Test
	@Order(1)
	void installWhenFreshListensOnLoopbackAndSocketOnly() {
		assertThat(this.host.state()).isEqualTo("active");
		List<String> ports = this.host.run("ss -Hltunp").lines().filter((line) -> line.contains("\"java\"")).toList();
		assertThat(ports).isNotEmpty().allMatch((line) -> line.contains("127.0.0.1") || line.contains("127.0.1.1"));
		assertThat(this.host.run("ss -Hlxp").lines().filter((line) -> line.contains("\"java\"")))
			.allMatch((line) -> line.contains(" /run/dockermod/docker.sock "));
		assertThat(this.host.run("docker -H unix:///run/dockermod/docker.sock run --rm busybox echo served"))
			.isEqualTo("served");
		assertThat(this.host.run("stat -c '%U:%G %a' /run/dockermod/docker.sock")).isEqualTo("dockermod:docker 660");
		assertThat(this.host.run("cat /proc/" + this.host.pid() + "/maps"))
			.contains("/var/cache/dockermod/application.aot");
	}

	@Test
	@Order(2)
	void installCreatesUserAndProtectsSettings() {
		assertThat(this.host.run("ps -o user:20= -C java")).isEqualTo("dockermod");
		assertThat(this.host.run("id -Gn dockermod").split(" ")).containsExactlyInAnyOrder("dockermod", "docker");
		assertThat(this.host.run("getent passwd dockermod")).endsWith(":/nonexistent:/usr/sbin/nologin");
		assertThat(this.host.run("stat -c '%U:%G %a' /etc/dockermod")).isEqualTo("root:dockermod 750");
		assertThat(this.host.tried("runuser -u nobody -- cat /etc/dockermod/application.yaml"))
			.contains("Permission denied");
		this.host.run("runuser -u dockermod -- cat /etc/dockermod/application.yaml /etc/dockermod/templates/test.json");
	}

	@Test
	@Order(3)
	void installBringsManualAndCompletion() {
		assertThat(this.host.run("dockermod nodes --json")).contains("\"dockerInstance\" : \"debian1\"");
		assertThat(this.host.tried("dockermod --nodes 2>&1")).contains("Unknown option: '--nodes'", "status 2");
		assertThat(this.host.run("zcat /usr/share/man/man1/dockermod.1.gz")).contains(".SS \"dockermod nodes drain\"");
		assertThat(this.host.run("""
				source /usr/share/bash-completion/completions/dockermod
				COMP_LINE='dockermod nodes drain ' COMP_POINT=22
				_complete_dockermod
				echo "${COMPREPLY[@]}"; complete -p dockermod""").lines()).containsExactly("debian1",
				"complete -F _complete_dockermod dockermod");
	}

	@Test
	@Order(4)
	void commandWhenAnyUserRunsItUsesCacheThatOnlyRootCanWrite() {
		assertThat(this.host.run("cd /var/cache/dockermod-command; stat -c '%U %a' . command.aot").lines())
			.containsExactly("root 755", "root 644");
		// in this mode, Java fails without a cache that fits
		assertThat(this.host.run("runuser -u nobody -- env JDK_JAVA_OPTIONS=-XX:AOTMode=on dockermod version"))
			.contains("DockerMod ");
	}

	@Test
	@Order(4)
	void commandWhenUserMayNotOpenSocketSaysSo() {
		assertThat(
				this.host.tried("runuser -u nobody -- dockermod --node unix:///run/dockermod/docker.sock nodes 2>&1"))
			.contains("The user nobody may not open /run/dockermod/docker.sock", "sudo usermod -aG docker nobody",
					"status 3");
	}

	@Test
	@Order(5)
	void nodeWhenItMayNotOpenDockerSocketSaysSo() {
		String docker = "docker -H unix:///run/dockermod/docker.sock";
		this.host.run("chgrp root /run/docker.sock; systemctl restart dockermod");
		try {
			assertThat(this.host.tried(docker + " ps 2>&1")).contains("the user dockermod may not open this socket",
					"sudo groupadd -f docker");
			assertThat(this.host.tried("dockermod doctor"))
				.contains("The node's user, dockermod, may not use Docker's socket");
		}
		finally {
			this.host.run("chgrp docker /run/docker.sock; until dockermod nodes | grep ' up '; do sleep 0.2; done");
		}
	}

	@Test
	@Order(6)
	void doctorWhenUserCannotReadSettingsSaysSo() {
		// Debian 12 has no compose plugin
		assertThat(this.host.tried("cd /tmp && dockermod doctor")).contains("does not have the program docker compose",
				"Errors: 0, warnings: 1;", "status 4");
		assertThat(this.host.tried("runuser -u nobody -g docker -- dockermod doctor"))
			.contains("WARNING  /etc/dockermod cannot be read by this user", "Fix: sudo dockermod doctor", "status 4");
	}

	@Test
	@Order(7)
	void guardWhenEnabledIsClosedAndNodeMayWriteItsLease() {
		assertThat(this.host.tried("systemctl is-enabled dockermod-guard; systemctl is-active dockermod-guard"))
			.startsWith("disabled\ninactive");
		this.host.run("systemctl enable --now dockermod-guard");
		String asNode = "nsenter --mount --target " + this.host.pid() + " setpriv --reuid dockermod ";
		assertThat(this.host.run(asNode + "cat /run/dockermod-guard/status"))
			.endsWith(" /dockermod.slice/dockermod-guarded.slice")
			.contains(" closed - ");
		this.host.run(asNode + "touch /run/dockermod-guard/node/trial");
	}

	@Test
	@Order(8)
	void purgeLeavesOnlyPowerlessUser() {
		this.host.run("install -o root -g dockermod -m 640 /dev/null /etc/dockermod/secret");
		this.host.run("cp /etc/dockermod/secret /etc/dockermod/token");
		this.host.run("apt-get purge -y dockermod");
		Set<String> left = new TreeSet<>(this.host.files());
		left.removeAll(this.before);
		assertThat(left).filteredOn((file) -> !isOfDpkg(file)).isEmpty();
		assertThat(this.host.tried("dpkg -s dockermod")).contains("is not installed");
		assertThat(this.host.run("ls /sys/fs/cgroup")).doesNotContain("dockermod");
		assertThat(this.host.tried("pgrep -x 'java|guard'")).isEqualTo("status 1");
		assertThat(this.host.run("id -Gn dockermod")).isEqualTo("dockermod");
	}

	/**
	 * Whether a file belongs to dpkg's database for all packages. A file that dpkg keeps
	 * for one package has its name.
	 */
	private static boolean isOfDpkg(String file) {
		return file.startsWith("/var/lib/dpkg/") && !file.contains("dockermod");
	}

}
