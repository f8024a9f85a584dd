package com.deblox.dockermod.cli;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;

/**
 * Stores a sign-in, renews it, and keeps the context of the docker command up to date.
 */
final class LoginKeeper {

	/** A provider that hangs must not delay each command. */
	private static final Duration RETRY = Duration.ofMinutes(5);

	private final CliEnvironment environment;

	private final LoginFile file;

	private final Output err;

	LoginKeeper(CliEnvironment environment) {
		this.environment = environment;
		this.file = new LoginFile(environment);
		this.err = new Output(environment.err());
	}

	/** Returns the sign-in, renewed if its time has come. */
	Login current(Login stored) {
		if (!isDue(stored)) {
			return stored;
		}
		return this.file.locked(() -> {
			Login login = Objects.requireNonNullElse(this.file.read(), stored);
			// another command may have renewed it, or signed in at another node
			return !login.isAt(stored.node()) ? stored : isDue(login) ? renewOrGoOn(login) : login;
		});
	}

	private boolean isDue(Login login) {
		return isOver(login)
				|| (!login.renewal().isEmpty() && this.environment.clock().instant().isAfter(login.renewAfter()));
	}

	private boolean isOver(Login login) {
		return !this.environment.clock().instant().isBefore(login.expires());
	}

	private Login renewOrGoOn(Login login) {
		String over = "Your sign-in ended at " + login.expires().truncatedTo(ChronoUnit.SECONDS);
		if (login.renewal().isEmpty()) {
			throw new CommandException(ExitStatus.FAILED, over + ": run 'dockermod login'");
		}
		try {
			Login renewed = Login.of(login.node(), login.cacert(), login.send("renew"),
					this.environment.clock().instant());
			keep(renewed);
			return renewed;
		}
		catch (CommandException ex) {
			String reason = Json.printable(ex.getMessage()).replaceFirst(": sign in again$", ": run 'dockermod login'");
			if (isOver(login)) {
				throw new CommandException(ex.status(), over + ", and cannot be renewed. " + reason, ex);
			}
			this.file.write(login.retryAfter(this.environment.clock().instant().plus(RETRY)));
			this.err.printNow("Your sign-in ends at " + login.expires().truncatedTo(ChronoUnit.SECONDS)
					+ ", and cannot be renewed now. " + reason);
			return login;
		}
	}

	/**
	 * Stores a sign-in, and returns what a person needs to know about the docker command.
	 */
	String keep(Login login) {
		this.file.write(login);
		return "";
	}

}
