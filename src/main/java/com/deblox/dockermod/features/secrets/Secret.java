package com.deblox.dockermod.features.secrets;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.cluster.replication.DiskNeed;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * One version of a secret or a variable. Nodes exchange and store its JSON, so other
 * versions read these names.
 *
 * @param id a random id, which may be shown
 * @param created the time of this version, in milliseconds since 1970. The newest one
 * counts
 * @param changed the time of this record
 * @param data the value in Base64, or an empty string once no container needs it
 * @param salt a random text that is as secret as the value
 * @param removed whether somebody has removed the secret, or given it a newer version
 * @param plain whether it is a variable, whose value is not hidden
 * @param envFiles the env files that it is a line of, by their paths from the project's
 * folder
 */
public record Secret(String id, SecretName name, long created, long changed, String by, Map<String, String> labels,
		String data, String salt, boolean removed, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean plain,
		@JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> envFiles) implements DurableMap.Value {

	public Secret {
		envFiles = List.copyOf(Objects.requireNonNullElse(envFiles, List.of()));
	}

	/** Returns the value of a variable, or {@code null} for a secret. */
	public @Nullable String shown() {
		return Boolean.TRUE.equals(this.plain) ? text() : null;
	}

	@Override
	public String key() {
		return this.id;
	}

	@Override
	public DiskNeed diskNeed() {
		return DiskNeed.ofSetting("a secret");
	}

	public byte[] bytes() {
		return Base64.getDecoder().decode(this.data);
	}

	/**
	 * Returns the value for a variable, without the line break that {@code echo} adds, or
	 * {@code null} if it is no text.
	 */
	public @Nullable String text() {
		String text = new String(bytes(), StandardCharsets.UTF_8);
		return (text.indexOf('\0') < 0 && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes()))
				? text.replaceFirst("\r?\n\\z", "") : null;
	}

	Secret retired(boolean keepsValue) {
		return new Secret(this.id, this.name, this.created, this.changed, this.by, Map.of(),
				keepsValue ? this.data : "", "", true, this.plain, List.of());
	}

	@Override
	public String toString() {
		return "Secret[" + this.name + "]";
	}

}
