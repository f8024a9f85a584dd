package com.deblox.dockermod.life.team;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One of the team's three projects, and what the commands have said about it. */
final class TeamProject {

	static final String USER = "ann";

	private static final String SERVES = """
			command: [sh, -c, 'echo VERSION >/tmp/index.html; [ VERSION = bad ] || httpd -h /tmp; exec sleep 100000']
			    stop_signal: KILL
			    restart: unless-stopped
			    healthcheck: {test: wget -qO- 127.0.0.1, interval: 4s, retries: 2, start_period: 4s}""";

	private static final String FILE_TASK = "task: {image: busybox, profiles: [tasks], volumes: ['data:/d']}";

	/**
	 * Each third version of the site also replaces its database and its pages for
	 * administrators. Its nginx looks up names only when it reads its configuration.
	 */
	private static final Map<String, String> FILES = Map.of("site", """
			x-client: &client
			  image: IMAGE
			  tmpfs: /var/lib/postgresql/data
			  environment: {PGHOST: db, PGUSER: postgres, PGPASSWORD: test, PGCONNECT_TIMEOUT: 3}
			services:
			  db:
			    image: IMAGE
			    restart: unless-stopped
			    environment: {POSTGRES_PASSWORD: test, PGUSER: postgres}
			    volumes: ['data:/var/lib/postgresql/data']
			    healthcheck: {test: pg_isready -h 127.0.0.1, interval: 4s, start_period: 3m}
			    labels: {release: THIRD, dockermod.backup: postgres}
			  web:
			    <<: *client
			    SERVES
			    deploy: {replicas: 2}
			    labels: {version: VERSION, dockermod.failover: 'POLICY'}
			  admin:
			    image: busybox
			    SERVES_ADMIN
			    labels: {release: THIRD}
			  proxy:
			    image: NGINX
			    restart: unless-stopped
			    ports: ['PORT:80']
			    configs: [{source: nginx, target: /etc/nginx/nginx.conf}]
			    healthcheck: {test: 'true', interval: 4s}
			    depends_on: [web, admin]
			  task: {<<: *client, profiles: [tasks]}
			configs:
			  nginx:
			    content: >-
			      user root; events {} http { access_log off; proxy_connect_timeout 2s; proxy_next_upstream off;
			      server { location / { proxy_pass http://web/; } location /admin/ { proxy_pass http://admin/; } } }
			volumes: {data: {}}
			networks: {default: {labels: {dockermod.placement: spread}}}
			""", "reports", """
			services:
			  job:
			    image: busybox
			    command: [sh, -c, 'hostname >>/d/rows']
			    volumes: ['data:/d']
			    labels: {version: VERSION, dockermod.schedule: '* * * * *'}
			  FILE_TASK
			volumes: {data: {}}
			""", "notes", """
			services:
			  web:
			    image: busybox
			    SERVES
			    volumes: ['data:/d']
			    labels: {version: VERSION}
			  FILE_TASK
			volumes: {data: {}}
			""");

	final String name;

	final Ledger ledger = new Ledger();

	volatile Existence existence = Existence.NO;

	volatile boolean failsOver;

	/** Since when each minute has a due run, if it has a job. */
	volatile Instant scheduledSince = Instant.MAX;

	/** The versions that may run. An empty set allows any. */
	private Set<String> versions = Set.of();

	private Set<String> previous = Set.of();

	TeamProject(String name) {
		this.name = name;
	}

	boolean isSite() {
		return this.name.equals("site");
	}

	boolean isOfUser() {
		return this.name.equals("notes");
	}

	int replicas() {
		return isSite() ? 2 : isOfUser() ? 1 : 0;
	}

	/** Returns its name in the lists of an administrator. */
	String key() {
		return (isOfUser() ? USER + "/" : "") + this.name;
	}

	/** Returns the options with which an administrator names it. */
	String options() {
		return "-p " + this.name + (isOfUser() ? " --owner " + USER : "");
	}

	String compose(String version, int number) {
		return FILES.getOrDefault(this.name, "")
			.replace("IMAGE", Hosts.POSTGRES)
			.replace("NGINX", Hosts.NGINX)
			.replace("PORT", Integer.toString(PageReader.PORT))
			.replace("SERVES_ADMIN", SERVES.replace("VERSION", PageReader.ADMIN))
			.replace("SERVES", SERVES)
			.replace("FILE_TASK", FILE_TASK)
			.replace("VERSION", version)
			.replace("THIRD", Integer.toString(number / 3))
			.replace("POLICY", this.failsOver ? "on-node-failure-or-split" : "off");
	}

	/** Returns the command that adds a row. A database answers with its start time. */
	List<String> write(String row) {
		return isSite() ? sql("INSERT INTO rows VALUES ('" + row + "') RETURNING pg_postmaster_start_time()")
				: List.of("sh", "-c", "echo " + row + " >>/d/rows");
	}

	List<String> read() {
		return isSite() ? sql("TABLE rows") : List.of("sh", "-c", "[ ! -e /d/rows ] || cat /d/rows");
	}

	/** Like an application, it takes an empty database without a complaint. */
	private static List<String> sql(String statement) {
		return List.of("timeout", "10", "psql", "-qAtc",
				"SET client_min_messages = error; CREATE TABLE IF NOT EXISTS rows (id text); " + statement);
	}

	synchronized Set<String> versions() {
		return this.versions;
	}

	synchronized Set<String> previous() {
		return this.previous;
	}

	/**
	 * Notes a change to some versions.
	 * @param isCertain whether it has surely taken effect, and after any other change
	 */
	synchronized void changeTo(Set<String> next, boolean isCertain) {
		Set<String> either = new HashSet<>(this.versions);
		either.addAll(next);
		this.previous = isCertain ? this.versions : Set.of();
		this.versions = isCertain ? next : (next.isEmpty() || this.versions.isEmpty()) ? Set.of() : either;
	}

	/** Whether the project exists. */
	enum Existence {

		YES, NO,

		/** A command that creates or removes it has not ended well. */
		UNCLEAR

	}

}
