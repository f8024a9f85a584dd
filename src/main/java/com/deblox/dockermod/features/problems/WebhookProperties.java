package com.deblox.dockermod.features.problems;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;

import com.deblox.dockermod.base.settings.WrongSettingException;
import com.deblox.dockermod.server.security.SecretFile;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The settings of a webhook that only this node calls, beside that of the cluster.
 *
 * @param url the address that gets a POST when a problem begins or ends. It is a secret,
 * so prefer the file
 * @param urlFile a file with the address of the webhook. The node reads it at its start
 * @param format the body that the receiver expects: {@code json}, {@code slack},
 * {@code mattermost}, {@code discord}, {@code telegram}, {@code teams},
 * {@code google-chat}, {@code ntfy} or {@code alertmanager}. Without it, the node tells
 * it from the address, except for Teams
 */
@ConfigurationProperties("dockermod.webhook")
record WebhookProperties(@Nullable String url, @Nullable Path urlFile, @Nullable WebhookFormat format) {

	WebhookProperties {
		read(url, urlFile);
	}

	/** Returns {@code null} if there is no webhook. */
	@Nullable URI address() {
		return read(this.url, this.urlFile);
	}

	/** A workflow at an address of Teams may have been built for the JSON format. */
	WebhookFormat formatFor(URI address) {
		WebhookFormat guessed = WebhookFormat.guess(address);
		return Objects.requireNonNullElse(this.format, (guessed == WebhookFormat.TEAMS) ? WebhookFormat.JSON : guessed);
	}

	private static @Nullable URI read(@Nullable String url, @Nullable Path file) {
		if (url != null && !url.isBlank()) {
			if (file != null) {
				throw new WrongSettingException(
						"dockermod.webhook.url and dockermod.webhook.url-file are both set: use only one");
			}
			return parse("dockermod.webhook.url", url);
		}
		try {
			return (file != null) ? parse("The text in dockermod.webhook.url-file", SecretFile.read(file)) : null;
		}
		catch (IOException ex) {
			throw new WrongSettingException("dockermod.webhook.url-file is " + file + ", " + ex.getMessage()
					+ ": use a file with the address of the webhook", ex);
		}
	}

	private static URI parse(String setting, String text) {
		URI address = Receiver.parse(text);
		if (address == null) {
			throw new WrongSettingException(
					setting + " is not an address: use one line, as in https://chat.example.com/hooks/abc");
		}
		return address;
	}

	/** Never shows the address. */
	@Override
	public String toString() {
		return "WebhookProperties";
	}

}
