package com.deblox.dockermod.features.deploys.extensions;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.NodeName;
import tools.jackson.databind.JsonNode;

/**
 * The data that a restore brings with its deploy. The deploy stops the old containers,
 * lets it write the data, and starts the {@link #loaders} before all other services.
 */
public interface DeployData {

	/**
	 * Returns what the {@link Settlement} gets from the journal.
	 * @param isUsed whether services can have added to the restored data
	 */
	JsonNode journal(boolean isUsed);

	/** Returns the anonymous volumes by {@code SERVICE/NUMBER}, and by their paths. */
	Map<String, Map<String, String>> anonymousVolumes();

	/** Brings the data to its hosts, while the old containers still run. */
	void stage();

	/** Sets the current data aside, and puts this in its place. */
	void write(Consumer<String> output);

	/** Refuses the start of a new container on a host that lacks its data. */
	void checkHost(String service, NodeName host);

	/** Returns the services that get their containers and data, and stay stopped. */
	List<String> skipped();

	/** Notes the services that have failed the restore, because they do not run well. */
	void noteFailed(List<String> services);

	/** Returns the services that load a dump. */
	Set<String> loaders();

	/** Loads the dump of a container, if it has one. Returns whether it must restart. */
	boolean load(ContainerSummary container, NodeName host, Consumer<String> output);

	/** Whether a new project keeps the data of its other services if a dump fails. */
	boolean outlastsFailedDump();

	/**
	 * Removes the containers that lack their dump, so that nobody takes them for whole.
	 */
	void removeUnloaded();

	/** Ends the change of the data. Each method can be repeated after a crash. */
	interface Settlement {

		/**
		 * Brings the former data back.
		 * @param isLate whether the deploy was interrupted, so that anybody can have
		 * written to the data
		 */
		void rollBack(JsonNode journal, boolean isLate, Consumer<String> output);

		/** Removes what only a rollback would need. The former data stays. */
		void confirm(JsonNode journal);

	}

}
