package com.deblox.dockermod.features.deploys.rollout;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;

/**
 * The services that fail while a restore starts its databases and loads their dumps.
 * Thread-safe.
 */
public final class FailedServices {

	private final ComposeModel model;

	private final boolean othersGoOn;

	private final Map<String, RuntimeException> errors = new ConcurrentSkipListMap<>();

	/** Unless the others go on, the first failure is thrown at once. */
	public FailedServices(ComposeModel model, boolean othersGoOn) {
		this.model = model;
		this.othersGoOn = othersGoOn;
	}

	/**
	 * Runs a step towards the start of a service, unless it or one that it depends on has
	 * failed.
	 */
	public void start(String service, Runnable step) {
		if (Dependency.closure(Set.of(service), this.model::dependencies).stream().noneMatch(this::contains)) {
			attempt(service, step);
		}
	}

	void attempt(String service, Runnable step) {
		try {
			step.run();
		}
		catch (DaemonError | EngineException ex) {
			if (!this.othersGoOn) {
				throw ex;
			}
			this.errors.putIfAbsent(service, ex);
		}
	}

	boolean contains(String service) {
		return this.errors.containsKey(service);
	}

	/** Throws the errors of all services as one. */
	void checkNone() {
		if (!this.errors.isEmpty()) {
			throw DeployFailure.ofServices(
					this.errors.values().stream().flatMap((ex) -> DeployFailure.servicesOf(ex).stream()).toList(),
					this.errors.values()
						.stream()
						.map((ex) -> String.valueOf(ex.getMessage()))
						.distinct()
						.collect(Collectors.joining("\n")));
		}
	}

}
