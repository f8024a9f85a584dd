package com.deblox.dockermod.features.updates;

import java.util.List;

import com.deblox.dockermod.cluster.replication.DiskNeed;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The registry logins of the cluster. Each node keeps them encrypted on its disk.
 */
record StoredLogins(DurableMap<Login> map) implements RegistryLogins.Stored {

	@Override
	public @Nullable JsonNode find(String registry) {
		Login login = this.map.copy().get(registry);
		return (login != null && login.exists()) ? JsonMapper.shared().readTree(login.entry()) : null;
	}

	List<Login> all() {
		return this.map.copy().all().values().stream().filter(Login::exists).toList();
	}

	/** Stores a login, or removes it if the entry is empty. */
	void put(String registry, String entry) {
		this.map.write(new Login(registry, entry, 0));
	}

	/**
	 * One login. Nodes exchange and store its JSON, so other versions read these names.
	 *
	 * @param entry the JSON of an entry of {@code auths}. Empty after the removal, so
	 * that a node that was off does not bring the login back
	 */
	record Login(String registry, String entry, long changed) implements DurableMap.Value {

		@Override
		public String key() {
			return this.registry;
		}

		@Override
		public DiskNeed diskNeed() {
			return DiskNeed.ofSetting("a login");
		}

		boolean exists() {
			return !this.entry.isEmpty();
		}

		@Override
		public String toString() {
			return "Login[" + this.registry + "]";
		}

	}

}
