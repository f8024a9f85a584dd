package com.deblox.dockermod.cli.install;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.docs.Page;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A user without root follows the pages about the installation and the upgrade, with new
 * Debian 13 servers.
 */
@Tag("release-service")
class InstallLabTests extends AbstractServersLabTests {

	/** Writes the status of each request to ~/requests, until ~/upgraded exists. */
	private static final String VISITOR = """
			(while [[ ! -e ~/upgraded ]] && kill -0 $$; do
			  for host in host-a host-b host-c; do
			    curl -m 20 -o /dev/null -w '%{http_code}\\n' --connect-to ::$host: https://hello.example.com || true
			  done
			  sleep 0.2
			done >~/requests 2>&1) &
			""";

	private static final String SITE = """
			mkdir ~/hello && cd ~/hello
			cat >compose.yaml <<'END'
			services: {web: {image: nginx, restart: unless-stopped, scale: 3, labels: {dockermod.domain: hello.example.com}}}
			networks: {default: {labels: {dockermod.placement: spread}}}
			END
			dockermod --context production deploy
			curl --retry 8 --retry-all-errors https://hello.example.com
			""";

	private static final String REMOVAL_AND_RETURN = """
			says 'stops working*Spread networks*Domains*nightly.env*Scheduled jobs*install the package again' \
			  ssh root@host-b apt-get remove --yes dockermod
			cat ~/dockermod/target/dockermod_*.deb | ssh root@host-b 'cat >/tmp/again.deb && apt-get install --yes /tmp/again.deb'
			end=$((SECONDS + 120))
			until ssh root@host-b 'docker exec $(docker ps -qf name=shop-web | head -1) nslookup -type=a db' &&
			  [[ $(dockermod --context production nodes --format '{{.State}}' | xargs) == 'up up' ]]; do
			  ((SECONDS < end))
			  sleep 1
			done
			""";

	/** The job's container logs in with the exported secret. */
	private static final String SHOP_WORKS = """
			curl --retry 30 --retry-delay 2 --retry-all-errors --connect-to ::host-a: https://shop.example.com
			says 4711 ssh root@host-a 'cd /srv/compose/shop && timeout 60 bash' <<'END'
			until docker compose run --rm analyze psql -h db -U postgres -c 'TABLE kept'; do sleep 1; done
			END
			""";

	@Test
	void userInstallsThreeServersAddsOneAndUpgradesWithoutLosingARequest() throws Exception {
		this.lab.run("servers", "4");
		Page install = Page.read(Path.of("docs/start/install.md"));
		List<Page.Fence> fences = new ArrayList<>(install.commands("servers"));
		fences.add(1, fence(fences.getFirst().line() + 1, SITE));
		follow(install, fences,
				"""
						ssh root@host-b iptables -A INPUT -p udp --dport 5702 -j DROP
						says 'host-b cannot be reached*:5702/udp*Nothing was changed' dockermod cluster install root@host-a root@host-b
						ssh root@host-b 'iptables -F INPUT && ! command -v docker'
						""",
				"""
						says host-a*host-b*host-c*host-d dockermod --context production nodes
						says hello-web-3 docker --context production ps
						says inactive ssh root@host-a ufw status
						""");
		follow("operate/upgrade.md", """
				script/lab/next-package.sh 99.0.0
				daemon=$(ssh root@host-a pidof dockerd)
				""" + VISITOR,
				"""
						touch ~/upgraded && wait
						sort ~/requests | uniq -c
						[[ $(sort -u ~/requests) == 200 && $(ssh root@host-a pidof dockerd) == "$daemon" ]]
						[[ $(dockermod --context production nodes --format '{{.State}} {{.Version}}' | grep -c 'up 99.0.0') == 4 ]]
						ssh root@host-a systemctl stop dockermod
						says 'so this command uses ssh://*host-d' dockermod --context production nodes
						dockermod --node ssh://admin@host-c context production
						docker --context production version
						""");
	}

	@Test
	void serversOfTheLatestReleaseKeepTheirSiteTheirNightlyBackupAndTheContext() throws Exception {
		String release = Lab.execute(List.of("script/build-commit", "--package", Released.latest())).strip();
		this.lab.run("servers", "3");
		run(Page.read(Path.of("docs/operate/upgrade.md")), List.of(fence(2, FUNCTIONS + "release=" + release + "\n"
				+ """
						old() { java -jar $release/dockermod.jar "$@"; }
						servers='root@host-a root@host-b admin@host-c'
						old cluster install --name production --ingress --package $release/*.deb $servers
						mkdir ~/hello && cd ~/hello
						cat >compose.yaml <<'END'
						services: {web: {image: nginx, scale: 3, labels: {dockermod.domain: hello.example.com}}}
						networks: {default: {labels: {dockermod.placement: spread}}}
						END
						old --context production deploy
						curl --retry 8 --retry-all-errors https://hello.example.com
						ssh root@host-a 'dockermod backups setup /srv/backups && systemctl start dockermod-nightly'
						""" + VISITOR
				+ """
						dockermod cluster install $servers
						touch ~/upgraded && wait
						sort ~/requests | uniq -c
						[[ $(sort -u ~/requests) == 200 ]]
						version=$(dpkg-deb --field ~/dockermod/target/*.deb Version)
						[[ $(old --context production nodes --format '{{.State}} {{.Version}}' | grep -cF "up $version") == 3 ]]
						# The release's command can also lead the upgrade, which ends with these questions to an upgraded server.
						old cluster install $servers
						ssh root@host-a 'systemctl is-active dockermod-nightly.timer && systemctl start dockermod-nightly'
						results() { ssh root@host-a "dockermod backups -p hello --format '{{.Result}}'" | xargs; }
						# The unit skips what was saved in the last 30 minutes, also by the release.
						[[ $(results) == complete ]]
						ssh root@host-a dockermod backups run
						[[ $(results) == 'complete complete' ]]
						dockermod --context production deploy
						dockermod --context production problems
						""")));
	}

	@Test
	void userFollowsTutorialAndRecipeForPreviews() throws Exception {
		this.lab.run("servers", "2");
		Page page = Page.read(Path.of("docs/start/tutorial.md"));
		List<Page.Fence> fences = page.commands("servers");
		int loss = fences.stream().map(Page.Fence::off).toList().indexOf("host-a");
		List<Page.Fence> before = new ArrayList<>(fences.subList(0, loss));
		before.add(loss - 1, fence(fences.get(loss - 1).line() - 1,
				"docker exec reader-db-1 psql -U postgres miniflux -c 'CREATE TABLE kept AS SELECT 4711'"));
		before.add(fence(page.lines().size(), "(export -p; echo cd $PWD) >~/shell"));
		run(page, before);
		this.lab.run("debian-off", "debian1");
		List<Page.Fence> after = new ArrayList<>(fences.subList(loss, fences.size()));
		after.addFirst(fence(1, "source ~/shell"));
		after.add(fence(page.lines().size(), FUNCTIONS + """
				says 4711 docker exec reader-db-1 psql -U postgres miniflux -c 'TABLE kept'
				[[ $(dockermod nodes --quiet) == host-b ]]
				dockermod status || true
				"""));
		run(page, after);
		previewPullRequest();
	}

	private static void previewPullRequest() throws Exception {
		Page page = Page.read(Path.of("docs/guides/recipes.md"));
		Page.Fence deploy = page.commands("servers").getFirst();
		Page.Fence purge = page.commands("servers").getLast();
		Page.Fence before = fence(1, FUNCTIONS + "export DOCKER_CONTEXT=production; mkdir ~/pr && cd ~/pr");
		Page.Fence served = fence(deploy.line() + 1, """
				curl --insecure --connect-to ::host-b: https://pr-42.preview.example.com
				docker volume inspect pr-42_uploads
				""");
		Page.Fence gone = fence(purge.line() + 1, """
				left=$(docker ps -a && docker volume ls && docker network ls)
				[[ $left == *reader_data* && $left != *pr-42* ]]
				""");
		run(page, List.of(before, deploy, served, purge, gone));
	}

	@Test
	void userDeploysProjectOfReadmeAndLeavesWithItsDataAndItsSecret() throws Exception {
		this.lab.run("servers", "2");
		deployProjectOfReadme();
		Page page = Page.read(Path.of("docs/operate/leave.md"));
		run(page, List.of(fence(1, FUNCTIONS + REMOVAL_AND_RETURN)));
		List<Page.Fence> fences = new ArrayList<>(page.commands("servers"));
		fences.add(1, fence(fences.getFirst().line() + 1, LAB_CA + """
				flags="--global.checknewversion=false --certificatesresolvers.le.acme.caserver=https://$ca:14000/dir"
				sed -i -e "s|acme.json|& $flags --certificatesresolvers.le.acme.cacertificates=/ca.pem|" \
				  -e 's|"certificates:/acme"|&, /srv/pebble.pem:/ca.pem|' compose.override.yaml
				"""));
		fences.addFirst(fence(1, FUNCTIONS + "cd ~/shop"));
		fences.add(fence(page.lines().size(), SHOP_WORKS + """
				for host in host-a host-b; do ssh root@$host 'apt-get purge --yes dockermod && sync'; done
				"""));
		run(page, fences);
		this.lab.run("reboot-debian", "debian1");
		run(page, List.of(fence(1, FUNCTIONS + SHOP_WORKS)));
	}

	private static void deployProjectOfReadme() throws Exception {
		Page page = Page.read(Path.of("README.md"));
		String text = page.fenceWith("services:").content();
		follow(page, LAB_CA + """
				curl --data '{"host": "shop.example.com", "addresses": ["'$address'"]}' http://$ca:8055/add-a
				dockermod cluster install --name production --ingress root@host-a root@host-b
				mkdir ~/shop && cd ~/shop
				cat >compose.yaml <<'END'
				""" + text + "\nEND", """
				curl --retry 8 --retry-all-errors --connect-to ::host-a: https://shop.example.com
				docker --context production exec shop-db-1 psql -U postgres -c 'CREATE TABLE kept AS SELECT 4711'
				dockermod --context production run analyze
				dockermod --context production backups create -o ~/shop.tar
				""");
	}

	/** The lab has no route to the internet, where nobody uses these addresses. */
	@Test
	void installGoesOnAfterFailureAndOpensOnlyEncryptedPortsAtPublicAddresses() throws Exception {
		this.lab.run("servers", "3");
		Page page = Page.read(Path.of("docs/start/install.md"));
		run(page, List.of(fence(2, FUNCTIONS
				+ """
						ssh admin@host-c sudo ip address add 192.88.99.3/24 dev eth0
						ssh root@host-b 'ip address add 192.88.99.2/24 dev eth0 && apt-get -qq update && apt-get -qq install firewalld >/dev/null &&
						  systemctl start firewalld && mv /srv/mirror/restic.deb /srv'
						says 'host-c at 10.*host-b at 10.*in firewalld' dockermod cluster install --dry-run admin@host-c root@host-b
						install='dockermod cluster install admin@host-c=192.88.99.3 root@host-b=192.88.99.2'
						says 'host-b: could not install*restic*has stopped here' $install
						ssh root@host-b mv /srv/restic.deb /srv/mirror
						$install
						ssh root@host-b 'dockermod cluster address --interface 192.88.99.2 --tls-only=false && ss -Hltn | grep 192.88.99.2.*:8080'
						ssh root@host-b dockermod cluster address --interface 192.88.99.2
						says 192.88.99.2:2376*192.88.99.3:2376 dockermod --context dockermod nodes
						for server in admin@host-c root@host-b; do
						  ssh $server ss -Hltun | tee ~/ports
						  [[ $(awk '$5 !~ /127\\.0\\.|::1]/ { sub(".*:", "", $5); print $5 }' ~/ports | sort -nu | xargs) == '22 2376 5700 5701' ]]
						done
						says 'host-b is in the cluster*Nothing was changed' dockermod cluster install root@host-a root@host-b
						""")));
	}

	@Test
	void serverWithAllTroublesIsReadyOnlyWhenItWorks() throws Exception {
		this.lab.run("servers", "2");
		run(Page.read(Path.of("docs/start/install.md")), List.of(fence(2, FUNCTIONS
				+ """
						install='dockermod cluster install --name production --ingress root@host-a'
						ssh root@host-a sh -e <<'END'
						sed -i '1i echo Welcome' .bashrc
						ip route add 10.0.0.0/8 via "${SSH_CONNECTION%% *}"
						ip link add br-mail type bridge; ip address add 192.168.7.1/24 dev br-mail; ip link set br-mail up
						for rule in '-m state --state ESTABLISHED' '-i lo' '-p tcp --dport 22'; do iptables -A INPUT $rule -j ACCEPT; done
						iptables -A INPUT -j DROP
						mv /srv/mirror /srv/mirror.off; rm -f /var/lib/apt/lists/*_*
						END
						says 'lacks*restic*/srv/mirror*Nothing was changed' $install
						ssh root@host-a mv /srv/mirror.off /srv/mirror
						says 'eth0*no rule for its port*iptables -I INPUT' $install
						ssh root@host-a iptables -I INPUT -p tcp -m multiport --dports 80,443 -j ACCEPT
						says 'Welcome*.bashrc*failed a check' $install
						ssh root@host-a sed -i 1d .bashrc
						says 'is ready' $install
						says 'second cluster*Nothing was changed' dockermod cluster install --name production root@host-b
						mkdir ~/hello && cd ~/hello
						cat >compose.yaml <<'END'
						services: {web: {image: nginx, labels: {dockermod.domain: hello.example.com}}}
						networks: {default: {labels: {dockermod.placement: spread}}}
						END
						dockermod --context production deploy
						curl --retry 8 --retry-all-errors https://hello.example.com
						[[ $(ssh root@host-a systemctl show --property CPUWeight --value dockermod) == 2000 ]]
						""")));
	}

	@Test
	void repeatRepairsAFirewallAndRemovedServerLeavesNoTrace() throws Exception {
		this.lab.run("servers", "3");
		run(Page.read(Path.of("docs/start/install.md")), List.of(fence(2, FUNCTIONS
				+ """
						install='dockermod cluster install --name production admin@host-c root@host-a root@host-b'
						printf 'ControlMaster auto\\nControlPath ~/.ssh/%%C\\nControlPersist 60\\n' >>~/.ssh/config
						ssh root@host-b 'apt-get -qq update && apt-get -qq install --no-install-recommends docker.io firewalld >/dev/null &&
						  systemctl start firewalld && ! command -v docker'
						# Docker has started before firewalld, so its containers reach nobody.
						says 'On host-b, the firewall*Fix: restart Docker*fix these errors' $install
						ssh root@host-b systemctl restart docker
						$install
						docker --context production volume create kept
						ssh root@host-a 'ufw allow 22/tcp && ufw --force enable'
						says 'host-a: adding rules to ufw*is ready' $install
						says 'still has*Nothing was changed' dockermod --context production cluster remove host-c
						docker --context production volume rm kept
						dockermod --context production cluster remove host-c
						gone=$(getent hosts host-c | cut -d' ' -f1)
						lists='cat /etc/dockermod/cluster.yaml /var/cache/dockermod/members'
						left=$(ssh root@host-a "$lists; ufw status" && ssh root@host-b "$lists; firewall-cmd --permanent --list-all-zones")
						[[ $left != *"$gone"* && $(ssh admin@host-c sudo ufw status) != *DockerMod* ]]
						[[ $(dockermod --context production nodes --quiet | xargs) == 'host-a host-b' ]]
						[[ $(dockermod --context production doctor) != *'member list'* ]]
						""")));
	}

	@Test
	void trafficOutlastsAReloadOfUfwAndAReplacementIsOfferedTheBackups() throws Exception {
		this.lab.run("servers", "4");
		Page page = Page.read(Path.of("docs/start/install.md"));
		run(page, List.of(fence(2, FUNCTIONS
				+ """
						dockermod cluster install --name production root@host-a root@host-b admin@host-c
						export DOCKER_CONTEXT=production
						docker network create --label dockermod.placement=spread shop
						for host in a c; do docker run -d --name web-$host --network shop -e constraint:node==host-$host nginx; done
						for change in reload '--force disable' '--force enable'; do
						  ssh admin@host-c sudo ufw $change
						  docker exec web-a timeout 20 wget -qO- web-c && docker exec web-c timeout 20 wget -qO- web-a || exit 1
						  report=$(dockermod doctor)
						  [[ $report != *firewall* && $report != *packets* ]]
						done
						mkdir ~/hello && cd ~/hello
						echo 'services: {web: {image: nginx}}' >compose.yaml
						dockermod deploy
						""")));
		this.lab.run("debian-off", "debian2");
		run(page, List.of(fence(2, FUNCTIONS
				+ """
						export DOCKER_CONTEXT=production
						for _ in {1..60}; do ! says host-b=lost dockermod nodes --format '{{.Name}}={{.State}}' || break; sleep 2; done
						dockermod nodes unregister host-b
						dockermod cluster remove "$(getent hosts host-b | cut -d' ' -f1)"
						says 'is ready*To have two again, run:*production backups setup' dockermod cluster install root@host-a admin@host-c root@host-d
						dockermod --context production backups setup
						[[ $(dockermod problems) != *backup-host-lost* ]]
						""")));
	}

	private static void follow(String name, String before, String after) throws Exception {
		follow(Page.read(Path.of("docs", name)), before, after);
	}

	private static void follow(Page page, String before, String after) throws Exception {
		follow(page, page.commands("servers"), before, after);
	}

	private static void follow(Page page, List<Page.Fence> commands, String before, String after) throws Exception {
		List<Page.Fence> fences = new ArrayList<>(commands);
		fences.addFirst(fence(1, FUNCTIONS + before));
		fences.add(fence(page.lines().size(), after));
		run(page, fences);
	}

}
