package com.deblox.dockermod.cli.connection;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;

/**
 * Renews a sign-in when a command needs its token, and its docker context with it.
 */
public final class LoginRenewal {

	/** A provider that hangs must not delay each command. */
	private static final Duration RETRY = Duration.ofMinutes(5);

	private final CliEnvironment environment;

	private final LoginFile file;

	private final LinePrinter err;

	public LoginRenewal(CliEnvironment environment) {
		this.environment = environment;
		this.file = new LoginFile(environment);
		this.err = new LinePrinter(environment.err());
	}

	/** Returns the sign-in, renewed if that is due. */
	public Login current(Login stored) {
		if (!isDue(stored)) {
			return stored;
		}
		return this.file.locked(() -> {
			Login login = this.file.find(stored::hasContextOf);
			// another command may have renewed it, signed out, or signed in elsewhere
			return (login == null || !login.target().equals(stored.target())) ? stored
					: isDue(login) ? renewOrGoOn(login) : login;
		});
	}

	private boolean isDue(Login login) {
		return isOver(login) || (!login.renewal().isEmpty() && now().isAfter(login.renewAfter()));
	}

	private boolean isOver(Login login) {
		return !now().isBefore(login.expires());
	}

	private Login renewOrGoOn(Login login) {
		Instant end = login.expires().truncatedTo(ChronoUnit.SECONDS);
		if (login.renewal().isEmpty()) {
			throw new CommandException(ExitStatus.FAILED, "Your sign-in ended at " + end + ": run 'dockermod login'");
		}
		Login renewed;
		try {
			renewed = Login.of(login.target(), login.send("renew"), now());
		}
		catch (CommandException ex) {
			String reason = CliJson.printable(ex.getMessage())
				.replaceFirst(MatchedPhrases.SIGN_IN_AGAIN + "$", ": run 'dockermod login'");
			if (isOver(login)) {
				throw new CommandException(ex.status(),
						"Your sign-in ended at " + end + ", and cannot be renewed. " + reason, ex);
			}
			return retryLater(login, "Your sign-in ends at " + end + ", and cannot be renewed now. " + reason);
		}
		this.file.update(renewed);
		try {
			new LoginContext(this.environment).write(renewed);
			return renewed;
		}
		catch (CommandException ex) {
			return retryLater(renewed, "Your sign-in is renewed, but its docker context is not. " + ex.getMessage());
		}
	}

	private Login retryLater(Login login, String warning) {
		this.file.update(login.retryAfter(now().plus(RETRY)));
		this.err.printNow(warning);
		return login;
	}

	private Instant now() {
		return this.environment.clock().instant();
	}

}
