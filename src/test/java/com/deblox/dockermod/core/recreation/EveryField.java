package com.deblox.dockermod.core.recreation;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.MergePatch;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fields of Docker's create spec that a Linux host of the lab can run, in groups that
 * work with each other.
 */
public final class EveryField {

	/** The values of an image, which {@link #PORTABLE} has, too. */
	static final String FIRST_IMAGE = """
			FROM busybox
			ENV DATA=/data/old VERSION=1
			LABEL port=80 version=1
			USER 1000
			WORKDIR /srv
			STOPSIGNAL SIGKILL
			EXPOSE 80
			HEALTHCHECK --interval=1s --timeout=9s --retries=4 --start-period=8s --start-interval=1s CMD ["true"]
			ENTRYPOINT ["env"]
			CMD ["sleep", "100000"]
			""";

	/** Changes each value. A container with its command exits at once. */
	static final String SECOND_IMAGE = """
			FROM busybox
			ENV DATA=/data/new VERSION=2
			LABEL port=81 version=2
			USER 2000
			WORKDIR /opt
			STOPSIGNAL SIGINT
			HEALTHCHECK --interval=2s --timeout=5s --retries=1 --start-period=2s --start-interval=2s CMD ["false"]
			ENTRYPOINT ["false"]
			CMD ["other"]
			""";

	/** A container with these can fail over to another host. */
	public static final List<ObjectNode> PORTABLE = read(
			"""
					{"Env": ["VERSION_OF_CLIENT=1", "DATA=/data/old"]}
					{"Labels": {"port": "80", "team": ""}}
					{"User": "1000"}
					{"WorkingDir": "/srv"}
					{"StopSignal": "SIGKILL", "StopTimeout": 0}
					{"Entrypoint": ["env"], "Cmd": ["sleep", "100000"]}
					{"Healthcheck": {"Test": ["CMD", "true"], "Interval": 1000000000, "Timeout": 9000000000, "Retries": 4, "StartPeriod": 8000000000, "StartInterval": 1000000000}}
					{"Hostname": "media", "Domainname": "example.org"}
					{"AttachStdin": true, "AttachStdout": true, "AttachStderr": true, "Tty": true, "OpenStdin": true, "StdinOnce": true, "HostConfig": {"ConsoleSize": [24, 80]}}
					{"Shell": ["/bin/ash", "-c"], "OnBuild": ["RUN true"], "ArgsEscaped": true}
					{"ExposedPorts": {"80/tcp": {}, "53/udp": {}}, "HostConfig": {"PortBindings": {"80/tcp": [{"HostIp": "127.0.0.1", "HostPort": ""}]}, "PublishAllPorts": true}}
					{"HostConfig": {"Memory": 67108864, "MemorySwap": 100663296, "MemoryReservation": 33554432, "MemorySwappiness": 0, "OomKillDisable": true, "OomScoreAdj": 100}}
					{"HostConfig": {"CpuShares": 512, "CpuPeriod": 100000, "CpuQuota": 90000, "CpusetCpus": "0", "CpusetMems": "0", "PidsLimit": 99, "BlkioWeight": 300}}
					{"HostConfig": {"Ulimits": [{"Name": "nofile", "Soft": 512, "Hard": 1024}], "ShmSize": 67108864, "Runtime": "runc", "Isolation": "default"}}
					{"HostConfig": {"LogConfig": {"Type": "local", "Config": {"max-size": "1m"}}, "RestartPolicy": {"Name": "on-failure", "MaximumRetryCount": 3}}}
					{"HostConfig": {"CapAdd": ["NET_ADMIN"], "CapDrop": ["MKNOD"], "GroupAdd": ["44"], "SecurityOpt": ["no-new-privileges"], "DeviceCgroupRules": ["c 1:3 r"]}}
					{"HostConfig": {"MaskedPaths": [], "ReadonlyPaths": ["/proc/bus"], "UsernsMode": "host", "CgroupnsMode": "private", "IpcMode": "shareable", "PidMode": "host"}}
					{"HostConfig": {"Dns": ["192.0.2.53"], "DnsOptions": ["timeout:1"], "DnsSearch": ["example.org"], "ExtraHosts": ["far:192.0.2.1"]}}
					{"HostConfig": {"Sysctls": {"net.core.somaxconn": "256"}, "Annotations": {"note": "kept"}, "VolumeDriver": "local"}}
					{"HostConfig": {"Tmpfs": {"/scratch": ""}, "ReadonlyRootfs": true}}
					{"HostConfig": {"NetworkMode": "front"}, "NetworkingConfig": {"EndpointsConfig": {"front": {"Aliases": ["shop"], "GwPriority": 2}, "back": {"MacAddress": "02:00:00:00:00:07", "DriverOpts": {"com.docker.network.endpoint.sysctls": "net.ipv4.conf.IFNAME.log_martians=1"}}}}}
					""");

	/** These tie a container to its host, until it is moved. */
	static final List<ObjectNode> OF_HOST = read(
			"""
					{"Volumes": {"/anonymous": {}}}
					{"HostConfig": {"Binds": ["/etc/hostname:/etc/host:ro"], "Mounts": [{"Type": "volume", "Target": "/data", "VolumeOptions": {"NoCopy": true}}, {"Type": "tmpfs", "Target": "/fast", "TmpfsOptions": {"SizeBytes": 1048576}}]}}
					{"HostConfig": {"Devices": [{"PathOnHost": "/dev/null", "PathInContainer": "/dev/void", "CgroupPermissions": "rw"}], "ContainerIDFile": "/tmp/id"}}
					""");

	private EveryField() {
	}

	private static List<ObjectNode> read(String lines) {
		return lines.lines().map((line) -> (ObjectNode) JsonMapper.shared().readTree(line)).toList();
	}

	public static ObjectNode spec(String image, Stream<ObjectNode> groups) {
		ObjectNode spec = JsonMapper.shared().createObjectNode().put("Image", image);
		groups.forEach((group) -> MergePatch.apply(group.deepCopy(), spec));
		return spec;
	}

	/**
	 * Returns all of an inspected container that must be equal in another one from the
	 * same request. It shares no code with the comparison of the nodes.
	 */
	static JsonNode settingsOf(JsonNode container) {
		ObjectNode config = (ObjectNode) container.path("Config").deepCopy();
		config.withObjectProperty("Labels").properties().removeIf((label) -> label.getKey().startsWith("dockermod."));
		if (config.path("Hostname").asString("").matches("[0-9a-f]{12}")) {
			config.remove("Hostname");
		}
		// the daemon shows the MAC address of one endpoint here, even one of its own
		// choice
		config.remove("MacAddress");
		ObjectNode settings = JsonMapper.shared().createObjectNode().set("Config", config);
		ObjectNode hostConfig = (ObjectNode) container.path("HostConfig").deepCopy();
		// a daemon writes an unset value in several ways
		hostConfig.properties()
			.removeIf((field) -> field.getValue().isNull() || field.getValue().equals(BooleanNode.FALSE)
					|| List.of("Mounts", "Binds").contains(field.getKey()));
		settings.set("HostConfig", hostConfig);
		for (JsonNode mount : container.path("Mounts")) {
			settings.withObjectProperty("Mounts")
				.put(mount.path("Destination").asString(), mount.path("Type") + " " + mount.path("RW"));
		}
		container.at("/NetworkSettings/Networks")
			.properties()
			.forEach((network) -> settings.withObjectProperty("Networks")
				.set(network.getKey(), ((ObjectNode) network.getValue()).deepCopy()
					.retain("Aliases", "GwPriority", "DriverOpts", "Links")));
		return settings;
	}

}
