package com.deblox.dockermod.cli.backups.repository;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.JsonNode;

/** The machine on which a repository lies. */
public record Storage(NightlySettings settings) {

	private static final String HOST = "(?<host>\\w[\\w.-]*|\\[[\\p{XDigit}:.]+])";

	private static final Pattern URL = Pattern
		.compile("(?:sftp://|(?:rest|s3):(?:https?://)?)(?<user>[^/]*@)?" + HOST + "(?::(?<port>\\d+))?(?:/.*)?");

	private static final Pattern SFTP = Pattern.compile("sftp:(?<user>[^/:]*@)?" + HOST + ":.*");

	/** The file systems whose data is on other machines. */
	private static final Pattern MOUNTED = Pattern
		.compile("nfs\\d?|cifs|smb3|ceph|lustre|fuse\\.(sshfs|glusterfs|ceph-fuse|rclone|s3fs|gcsfuse|juicefs)");

	/** Returns the path of a folder without its links, as Docker mounts it. */
	public Optional<String> findFolder() {
		return this.settings.localFolder().map((folder) -> {
			try {
				return folder.toRealPath().toString();
			}
			catch (IOException ex) {
				return folder.toString();
			}
		});
	}

	public boolean isOnOwnDisk() {
		Optional<Path> folder = this.settings.localFolder();
		try {
			return folder.isPresent() && !MOUNTED.matcher(Files.getFileStore(folder.get()).type()).matches();
		}
		catch (IOException ex) {
			// nothing shows that it is mounted
			return true;
		}
	}

	/**
	 * Returns the node whose host has the repository, or an empty string.
	 * @param nodes the rows of the list of nodes
	 */
	public String findNode(String self, Supplier<JsonNode> nodes) {
		String host = parts().map(Storage::hostOf).orElse(null);
		if (host == null) {
			return isOnOwnDisk() ? self : "";
		}
		List<InetAddress> addresses = addressesOf(host);
		return nodes.get()
			.valueStream()
			.filter((node) -> !Collections.disjoint(addresses,
					addressesOf(CliJson.text(node, "address").replaceFirst(":\\d+$", ""))))
			.map((node) -> CliJson.text(node, "dockerInstance"))
			.findFirst()
			.orElseGet(() -> addresses.stream().anyMatch(Storage::isOwn) ? self : "");
	}

	private static List<InetAddress> addressesOf(String host) {
		try {
			return host.isEmpty() ? List.of() : List.of(InetAddress.getAllByName(host));
		}
		catch (IOException ex) {
			return List.of();
		}
	}

	private static boolean isOwn(InetAddress address) {
		try {
			return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/** Returns the arguments with which ssh reaches it, or none unless it is sftp. */
	public List<String> sshArguments() {
		return parts().filter((parts) -> parts.group().startsWith("sftp:")).map((parts) -> {
			String login = Objects.toString(parts.group("user"), "") + hostOf(parts);
			String port = parts.namedGroups().containsKey("port") ? parts.group("port") : null;
			return (port != null) ? List.of("-p", port, "--", login) : List.of("--", login);
		}).orElse(List.of());
	}

	private Optional<Matcher> parts() {
		return Stream.of(URL, SFTP)
			.map((form) -> form.matcher(this.settings.location()))
			.filter(Matcher::matches)
			.findFirst();
	}

	private static String hostOf(Matcher parts) {
		return parts.group("host").replaceAll("[\\[\\]]", "");
	}

}
