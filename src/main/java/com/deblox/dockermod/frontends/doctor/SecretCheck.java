package com.deblox.dockermod.frontends.doctor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.server.security.SecretFile;
import com.deblox.dockermod.server.security.TokenText;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the secret and the token exist, are long enough, and are readable for the
 * node only.
 */
final class SecretCheck {

	private static final String SECRET = "dockermod.security.secret";

	private static final String TOKEN = "dockermod.security.token";

	private static final String CLIENT_CA = "dockermod.security.client-ca";

	private static final String OPEN = "Everybody who knows it is root on every host of the cluster.";

	private static final Path FOLDER = Path.of("/etc/dockermod");

	private final LocalSettings settings;

	private final List<Finding> findings = new ArrayList<>();

	private SecretCheck(LocalSettings settings) {
		this.settings = settings;
	}

	static List<Finding> of(LocalSettings settings) {
		SecretCheck check = new SecretCheck(settings);
		check.check(SECRET,
				settings.isLoopback() ? null
						: Finding.warning("secret", "", "There is no " + SECRET + "-file",
								"Nodes join on loopback only: this one stays alone.",
								SecretFile.commandToCreate(FOLDER.resolve("secret")) + "; name it with " + SECRET
										+ "-file, the same on each host"));
		check.check(TOKEN,
				(settings.isLoopback() || settings.get(CLIENT_CA) != null) ? null : Finding.error("token", "",
						"There is no " + TOKEN + "-file, and server.address is "
								+ settings.get("server.address", "every address"),
						"The node does not start: everybody would be root here.",
						SecretFile.commandToCreate(FOLDER.resolve("token")) + "; name it with " + TOKEN + "-file"));
		return check.findings;
	}

	private void check(String setting, @Nullable Finding missing) {
		String check = setting.substring(setting.lastIndexOf('.') + 1);
		String file = this.settings.get(setting + "-file");
		String value = this.settings.get(setting);
		if (file != null && value != null) {
			this.findings.add(Finding.error(check, "", "Both " + setting + " and " + setting + "-file are set",
					"The node does not start.", "take one of them away"));
		}
		else if (file != null) {
			checkFile(check, setting, this.settings.path(file));
		}
		else if (value != null) {
			checkLength(check, setting, value.strip());
		}
		else if (missing != null) {
			this.findings.add(missing);
		}
	}

	private void checkFile(String check, String setting, Path file) {
		try {
			(setting.equals(TOKEN) ? TokenText.lines(TokenText.read(file)) : SecretFile.lines(file))
				.forEach((line) -> checkLength(check, setting + "-file " + file, line));
		}
		catch (IOException ex) {
			this.findings.add(Finding.error(check, "", setting + "-file is " + file + ", " + ex.getMessage(),
					"The node does not start, or this user is not the one that it runs as.",
					SecretFile.commandToCreate(file)
							+ " (the same content on each host), or run the doctor as the node's user"));
			return;
		}
		if (SecretFile.isReadableByOthers(file)) {
			this.findings.add(Finding.error(check, "", setting + "-file is " + file + ", which others can read", OPEN,
					SecretFile.commandToProtect(file)));
		}
	}

	private void checkLength(String check, String where, String value) {
		if (value.length() < SecretFile.LEAST) {
			this.findings.add(Finding.warning(
					check, "", where + " holds " + value.length() + " characters", "It can be guessed; of a secret, "
							+ SecretFile.LEAST + " are the least with which the node starts. " + OPEN,
					"openssl rand -hex 32"));
		}
	}

}
