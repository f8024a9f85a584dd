package com.deblox.dockermod.features.backups;

import java.util.List;

import com.deblox.dockermod.base.labels.Labels;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The manifest and the compose model for the words of a row in {@code restore-plans.txt}.
 */
final class ShopArchive {

	static final String ANONYMOUS = "1".repeat(64);

	final ObjectNode manifest = json("""
			{'format': 1, 'kind': 'project', 'name': 'shop', 'folders': ['/srv/shop'], 'writtenFolders': ['/etc/app'],
			'project': {'name': 'shop', 'owner': '', 'files': {'compose.yaml': 'text'},
			'layout': {'folder': '/srv/shop', 'composeFiles': ['compose.yaml'], 'envFiles': []}}}""");

	final ObjectNode model = json("{'name': 'shop', 'services': {'web': {'image': 'web'}, 'db': {'image': 'db'}}}");

	private final ObjectNode web = container("web", 1);

	private final ObjectNode database;

	ShopArchive(List<String> words) {
		container("db", 1);
		volume("web", "shop_files", "/files");
		mount("web", "/srv/shop/conf", "/conf");
		this.model.withObject("/services/web/volumes/1").put("read_only", true);
		this.database = mount("db", "/srv/shop/db", "/db").put("dockerInstance", "b");
		words.forEach(this::apply);
	}

	private void apply(String word) {
		switch (word) {
			case "database" -> this.database.put("database", "postgres");
			case "dump" -> dump("'replaces': ['folders/srv/shop/db']");
			case "vague-dump" -> dump("'copied': ['/srv/shop/db']");
			case "wide-dump" -> {
				volume("db", "shop_log", "/log");
				dump("'replaces': ['folders/srv/shop/db/18', 'volumes/shop_log/18']");
			}
			case "anonymous" -> {
				volume("web", ANONYMOUS, "/own");
				this.web.putObject("anonymousVolumes").put("/own", ANONYMOUS);
			}
			case "replicas" -> {
				replica(1, "b");
				replica(2, "gone");
			}
			case "share" -> {
				mount("web", "nfs", "/nfs").put("copy", "volumes/nfs.copy");
				this.manifest.withArray("volumes").add(json("{'Name': 'nfs.copy', 'CopyOf': 'nfs'}"));
			}
			case "time-zone" -> {
				mount("web", "/etc/localtime", "/etc/localtime");
				this.manifest.withArray("folders").add("/etc/localtime");
			}
			case "system" -> {
				mount("web", "/etc/app", "/etc/app");
				this.manifest.withArray("folders").add("/etc/app");
			}
			case "unsaved" -> mount("db", "/srv/shop/db/cache", "/cache").remove("copy");
			case "web-reads-db" -> mount("web", "/srv/shop/db", "/db");
			case "web-needs-db" ->
				this.model.withObject("/services/web/depends_on/db").put("condition", "service_healthy");
			case "web-in-db" -> this.model.withObject("/services/web").put("pid", "service:db");
			case "unclean" -> this.manifest.withArray("folders").add("/srv/../x");
			case "secret" -> this.manifest.putArray("secrets").add("KEY");
			case "user" -> this.manifest.withObjectProperty("project").put("owner", "ann");
			case "former" -> this.manifest.put("former", true);
			case "web-stopped" -> this.web.put("running", false);
			case "no-db" -> this.model.withObjectProperty("services").remove("db");
			case "no-project" -> this.manifest.remove("project");
			case "no-mounts" -> this.manifest.remove("mounts");
			default -> {
				// the word describes the cluster
			}
		}
	}

	private void replica(int number, String node) {
		String volume = String.valueOf(number + 2).repeat(64);
		container("job", number).putObject("anonymousVolumes").put("/own", volume);
		volume("job", volume, "/own").put("container", "shop-job-" + number).put("dockerInstance", node);
		this.model.withObject("/services/job").put("image", "job").put("scale", 2);
	}

	private ObjectNode container(String service, int number) {
		ObjectNode container = json("""
				{'name': 'shop-%s-%d', 'service': '%1$s', 'number': '%2$d', 'running': true, 'image': '%1$s',
				'imageId': '1', 'digests': [], 'anonymousVolumes': {}}""".formatted(service, number));
		this.manifest.withArray("containers").add(container);
		return container;
	}

	private void dump(String fields) {
		this.manifest.putArray("dumps").add(json("{'container': 'shop-db-1', 'load': 'psql', " + fields + "}"));
	}

	private ObjectNode volume(String service, String name, String path) {
		this.manifest.withArray("volumes")
			.addObject()
			.put("Name", name)
			.putObject("Labels")
			.put(Labels.PROJECT, "shop");
		this.model.withObject("/volumes/" + name).put("name", name);
		return mount(service, name, path);
	}

	private ObjectNode mount(String service, String source, String path) {
		String type = source.startsWith("/") ? "bind" : "volume";
		this.model.withArray("/services/" + service + "/volumes")
			.addObject()
			.put("type", type)
			.put("source", source)
			.put("target", path);
		return this.manifest.withArray("mounts")
			.addObject()
			.put("dockerInstance", "a")
			.put("container", "shop-" + service + "-1")
			.put("service", service)
			.put("path", path)
			.put("type", type)
			.put("source", source)
			.put("copy", (source.startsWith("/") ? "folders" : "volumes/") + source);
	}

	static ObjectNode json(String text) {
		return (ObjectNode) JsonMapper.shared().readTree(text.replace('\'', '"'));
	}

}
