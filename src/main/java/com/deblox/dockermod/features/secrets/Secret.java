package com.deblox.dockermod.features.secrets;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;

import com.deblox.dockermod.cluster.replication.DiskNeed;
import com.deblox.dockermod.cluster.replication.DurableMap;
import org.jspecify.annotations.Nullable;

/**
 * One version of a secret. Nodes exchange and store its JSON, so other versions read
 * these names.
 *
 * @param id a random id, which may be shown
 * @param created the time of this version, in milliseconds since 1970. The newest one
 * counts
 * @param changed the time of this record
 * @param data the value in Base64, or an empty string once no container needs it
 * @param salt a random text that is as secret as the value
 * @param removed whether somebody has removed the secret, or given it a newer version
 */
public record Secret(String id, SecretName name, long created, long changed, String by, Map<String, String> labels,
		String data, String salt, boolean removed) implements DurableMap.Value {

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
				keepsValue ? this.data : "", "", true);
	}

	@Override
	public String toString() {
		return "Secret[" + this.name + "]";
	}

}
