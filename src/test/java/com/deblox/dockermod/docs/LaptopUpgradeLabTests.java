package com.deblox.dockermod.docs;

import java.io.IOException;
import java.nio.file.Path;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.SshServer;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.upgrade.AbstractUpgradeLabTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A laptop keeps the command and the contexts that it has got from a release, while its
 * cluster is upgraded.
 */
@Tag("release-upgrade")
class LaptopUpgradeLabTests extends AbstractUpgradeLabTests {

	/** Moves the shell into the home folder of the laptop. */
	private static final String LAPTOP = """
			set -ex
			cd "$0"; mkdir -p .docker shop; cp -P ~/.docker/cli-plugins .docker
			export HOME=$0 XDG_CACHE_HOME=/dev/null JAVA_HOME=$1; unset DOCKER_HOST
			printf '%s\\n' "IdentityFile $0/id" 'StrictHostKeyChecking no' 'UserKnownHostsFile /dev/null' 'LogLevel ERROR' >/etc/ssh/ssh_config
			deploy() {
			  echo "$2" >shop/page
			  echo "services: {web: {image: busybox, command: sleep 100000, stop_signal: KILL, volumes: ['./page:/page:ro']}}" >shop/compose.yaml
			  (cd shop && $1 --context $2 deploy --pull never)
			  echo 'echo read=$(cat /page); exit' | timeout 120 script -qec "$1 --context $2 run -p shop web sh" /dev/null | grep read=$2
			}
			""";

	@TempDir
	private Path home;

	@Test
	void oldCommandAndOldContextsDeployAndOpenAConsole() throws IOException, InterruptedException {
		assumeTrue(Lab.hasLandlock());
		install(build(Released.latest()));
		SshServer sshd = SshServer.start("node3", SshServer.createKey(this.home));
		try {
			onLaptop(
					"""
							node() { curl -fsS --unix-socket /run/dockermod/docker.sock "${@:2}" http://localhost/cluster/$1; }
							node command/dockermod -o old; chmod +x old
							(umask 077; node tokens --json '{"name": "dana", "role": "admin"}' | grep -oP '"token" *: *"\\K[^"]+' >token)
							timeout 60 sh -c 'until ssh-keyscan host-c >/dev/null 2>&1; do sleep 0.2; done'
							./old --node ssh://root@host-c context login
							./old --node https://host-b:2376 --token-file token context token --docker-config ~/.docker
							deploy ~/old login
							""");
			lab.nodes().forEach(this::upgrade);
			onLaptop(
					"""
							for context in token login; do deploy ~/old $context; done
							for context in token login; do deploy dockermod $context; docker --context $context exec shop-web-1 grep $context /page; done
							""");
		}
		finally {
			sshd.stop();
		}
	}

	private void onLaptop(String script) {
		lab.run("shell", "node1", "bash", "-c", LAPTOP + script, this.home.toString(), System.getProperty("java.home"));
	}

}
