package com.deblox.dockermod.cli.install;

import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.docs.Page;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A team that has read only README loses a server, or all of them, and recovers with
 * nothing but its laptop. The upkeep of its servers needs no command at all.
 */
@Tag("release-service")
class DrillLabTests extends AbstractServersLabTests {

	private static final String MORE_SERVICES = """
			  cache:
			    image: redis:8
			    restart: unless-stopped
			    command: redis-server --appendonly yes
			    volumes: ["cache:/data"]
			  files:
			    image: nginx:1.29-alpine
			    restart: unless-stopped
			    volumes: ["uploads:/uploads"]
			    labels: {dockermod.domain: files.internal}
			volumes: {data: {}, cache: {}, uploads: {}}""";

	private static final String AWAIT_DATABASE = """
			for _ in {1..60}; do ! docker exec shop-db-1 pg_isready -h 127.0.0.1 || break; sleep 1; done
			""";

	private static final String DEPLOY_AND_WRITE = """
			export DOCKER_CONTEXT=production
			openssl rand -hex 16 | dockermod secret set PASSWORD
			says 'files*dockermod.backup*live*Nothing has changed' dockermod deploy
			sed -i 's/files.internal/&, dockermod.backup: live/' compose.yaml
			dockermod deploy
			""" + AWAIT_DATABASE + """
			docker exec shop-db-1 psql -U postgres -c 'CREATE TABLE kept AS SELECT 4711'
			docker exec shop-cache-1 redis-cli set kept 4712
			docker exec shop-files-1 sh -c 'echo 4713 >/uploads/kept'
			""";

	private static final String DATA_IS_BACK = AWAIT_DATABASE + """
			says 4711 docker exec shop-db-1 psql -U postgres -c 'TABLE kept'
			says 4712 docker exec shop-cache-1 redis-cli get kept
			says 4713 docker exec shop-files-1 cat /uploads/kept
			""";

	private final Page readme = Page.read(Path.of("README.md"));

	@Test
	void teamLosesTheServerOfItsDatabaseAfterOneHour() throws Exception {
		this.lab.run("servers", "3");
		type(project()
				+ """
						dockermod cluster install --name production --ingress root@host-a root@host-b admin@host-c | tee ~/installed
						source ~/.docker/dockermod-backups/production.env
						[[ $(<~/installed) == *'to /var/lib/dockermod-backups each hour'*production.env* && $(<~/installed) != *"$RESTIC_PASSWORD"* ]]
						unset RESTIC_PASSWORD RESTIC_REPOSITORY
						"""
				+ DEPLOY_AND_WRITE
				+ """
								started=$(docker inspect --format '{{.State.StartedAt}}' shop-{db,cache,files}-1)
								for host in host-a host-b; do ssh root@$host 'systemctl is-active dockermod-{hourly,nightly}.timer && systemctl start dockermod-hourly'; done
								[[ $(docker inspect --format '{{.State.StartedAt}}' shop-{db,cache,files}-1) == "$started" ]]
								dockermod status
								says 'no problems' dockermod problems
						mkdir ~/browser && cd ~/browser
						echo 'services: {files: {image: nginx, volumes: ["/var/lib/dockermod-backups:/b"], labels: {dockermod.backup: live}}}' >compose.yaml
						dockermod deploy
						dockermod backups create browser -o ~/browser.tar
						[[ $(tar -tf ~/browser.tar) == *dockermod-backups* && $(tar -tf ~/browser.tar) != *dockermod-backups/config* ]]
						dockermod projects purge browser --yes
						""");
		this.lab.run("debian-off", "debian1");
		type("""
				export DOCKER_CONTEXT=production
				for _ in {1..60}; do ! says host-a=lost dockermod nodes --format '{{.Name}}={{.State}}' || break; sleep 2; done
				dockermod nodes recover host-a --yes
				dockermod --node ssh://root@host-b context production
				"""
				+ DATA_IS_BACK);
	}

	@Test
	void teamLosesItsOnlyServerAndRestoresFromAStorage() throws Exception {
		this.lab.run("servers", "4");
		String addKey = "grep ^ssh- ~/keys | ssh root@host-d 'cat >>.ssh/authorized_keys'\n";
		type(project() + """
				install="dockermod cluster install --name production --ingress root@host-a"
				install+=" --backups sftp:root@$(getent hosts host-d | cut -d' ' -f1):/srv/restic"
				$install >~/keys && exit 1
				""" + addKey + """
				$install
				""" + DEPLOY_AND_WRITE + """
				ssh root@host-a systemctl start dockermod-hourly
				unset DOCKER_CONTEXT
				docker context rm production
				""");
		this.lab.run("debian-off", "debian1");
		type("""
				restore=$(dockermod cluster install --prepare root@host-b admin@host-c | tail -1)
				restore=${restore/NAME/production}
				$restore --dry-run >~/keys && exit 1
				""" + addKey + """
				says 'shop' $restore --dry-run
				$restore | tee ~/restored
				source <(tail -3 ~/restored | head -2)
				setup=$(tail -1 ~/restored)
				$setup >~/keys && exit 1
				""" + addKey + """
				$setup
				ssh admin@host-c systemctl is-active dockermod-hourly.timer
				export DOCKER_CONTEXT=production
				[[ $(dockermod nodes --quiet | xargs) == 'host-b host-c' ]]
				""" + DATA_IS_BACK);
	}

	/**
	 * Debian's package leaves the restart to the administrator, and Docker's own does it.
	 */
	@Test
	void twoServersComeThroughAReinstallationOfDockerAtTheSameMoment() throws Exception {
		this.lab.run("servers", "2");
		type(project("volumes: {data: {}}") + """
				dockermod cluster install --name production --ingress root@host-a root@host-b
				export DOCKER_CONTEXT=production
				openssl rand -hex 16 | dockermod secret set PASSWORD
				dockermod deploy
				""" + AWAIT_DATABASE
				+ """
						docker exec shop-db-1 psql -U postgres -c 'CREATE TABLE kept AS SELECT 4711'
						curl --retry 30 --retry-delay 2 --retry-all-errors --connect-to ::host-a: https://shop.example.com
						daemons() { for host in host-a host-b; do ssh root@$host pidof dockerd; done | sort; }
						before=$(daemons)
						printf '%s\\n' host-a host-b | xargs -P2 -I% ssh root@% 'apt-get install --yes --reinstall docker.io docker-cli docker-compose containerd runc &&
						  systemctl restart docker'
						[[ -z $(comm -12 <(echo "$before") <(daemons)) ]]
						for host in host-a host-b; do
						  curl --fail --retry 60 --retry-delay 2 --retry-all-errors --connect-to ::$host: https://shop.example.com
						done
						eventually() { for _ in {1..60}; do ! says "$@" || return 0; sleep 2; done; false; }
						eventually 3/3 dockermod domains
						eventually 4711 dockermod run analyze psql -h db -U postgres -c 'TABLE kept'
						eventually 'no problems' dockermod problems
						""");
	}

	private String project() {
		return project(MORE_SERVICES);
	}

	/** {@code end} takes the place of the line with the volumes. */
	private String project(String end) {
		String file = this.readme.fenceWith("services:").content();
		return LAB_CA + """
				curl --data '{"host": "shop.example.com", "addresses": ["'$address'"]}' http://$ca:8055/add-a
				mkdir ~/shop && cd ~/shop
				cat >compose.yaml <<'END'
				""" + file.replace("volumes: {data: {}}", end) + "\nEND\n";
	}

	private void type(String commands) throws Exception {
		run(this.readme, List.of(fence(1, FUNCTIONS + commands)));
	}

}
