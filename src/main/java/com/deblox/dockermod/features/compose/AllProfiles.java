package com.deblox.dockermod.features.compose;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.formats.InactiveServices;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Asks the node's compose for the services whose profiles are off. */
record AllProfiles(Config compose) implements InactiveServices.Compose {

	static final String PROFILE = "--profile=";

	static final String OPTION = PROFILE + "*";

	@Override
	public @Nullable JsonNode config(@Nullable String service, Consumer<String> error) {
		return ((service != null) ? call(error, "--format=json", "--", service) : call(error, OPTION, "--format=json"))
			.map(ModelLoader::json)
			.filter((model) -> service == null
					|| isConsistent(new ComposeService(service, model.path("services").path(service)), error))
			.orElse(null);
	}

	/**
	 * Compose checks the references of a service only if its profile is on. A task gets
	 * that check when it is run.
	 */
	private boolean isConsistent(ComposeService service, Consumer<String> error) {
		return !service.isScheduled() || call(error, PROFILE + ComposeText.of(service.json().at("/profiles/0")),
				"--quiet", "--", service.name())
			.isPresent();
	}

	@Override
	public Collection<String> services() {
		Consumer<String> ignored = (error) -> {
		};
		return call(ignored, OPTION, "--services", "--no-consistency").map((text) -> text.lines().toList())
			.orElse(List.of());
	}

	/** Only a fault of the files gives no result. */
	private Optional<String> call(Consumer<String> error, String... words) {
		try {
			return Optional.of(this.compose.print(words));
		}
		catch (EngineException ex) {
			if (ex.errorCode() != ErrorCode.BAD_REQUEST) {
				throw ex;
			}
			error.accept(String.valueOf(ex.getMessage()));
			return Optional.empty();
		}
		catch (IOException ex) {
			throw new EngineException(ErrorCode.INTERNAL, null, "Compose could not run: " + ex.getMessage(), ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.stopping();
		}
	}

	/** Runs {@code docker compose config}. */
	@FunctionalInterface
	interface Config {

		String print(String... words) throws IOException, InterruptedException;

	}

}
