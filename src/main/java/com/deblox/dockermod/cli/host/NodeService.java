package com.deblox.dockermod.cli.host;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import org.jspecify.annotations.Nullable;

/**
 * The systemd service of this host's node, if there is one.
 */
public final class NodeService {

	public static final String UNIT = "dockermod.service";

	/** Slightly longer than systemd's own limits for a stop and a start. */
	private static final Duration TIMEOUT = Duration.ofSeconds(430);

	private final @Nullable Path systemctl;

	public NodeService(CliEnvironment environment) {
		this.systemctl = environment.program("systemctl");
	}

	/** Whether the service starts in this folder. A host can have other nodes. */
	public boolean isStartedIn(ClusterFolder folder) {
		return run("show", "--property=WorkingDirectory", "--value", UNIT).output().strip().equals(folder.toString());
	}

	/** Tells in a dry run what would follow a change of the files. */
	public String previewRestart(ClusterFolder folder) {
		return isStartedIn(folder) ? UNIT + " would restart."
				: "No " + UNIT + " of this host starts in " + folder + ", so you would restart the node there.";
	}

	/** Returns when systemd reports that the node runs. */
	public void restart() {
		Result result = run("restart", UNIT);
		if (!result.success()) {
			throw new CommandException(ExitStatus.FAILED, UNIT + " did not restart ("
					+ result.output().strip().lines().findFirst().orElse("systemctl printed no reason")
					+ "): 'journalctl -u dockermod -n 30' shows why; 'dockermod cluster leave' undoes the changes");
		}
	}

	/**
	 * Enables and starts another unit of the package, or stops and disables it.
	 * @return {@code false} if the package's service does not start in the folder
	 */
	public boolean switchUnit(Path folder, String unit, boolean on) {
		if (!isStartedIn(new ClusterFolder(folder))) {
			return false;
		}
		String verb = on ? "enable" : "disable";
		Result result = run(verb, "--now", unit);
		if (!result.success()) {
			throw new CommandException(ExitStatus.FAILED, "systemd could not " + verb + " " + unit + " ("
					+ result.output().strip() + "): fix that, and repeat the command as root");
		}
		return true;
	}

	private Result run(String... arguments) {
		if (this.systemctl == null) {
			return new Result(false, "there is no systemctl");
		}
		List<String> command = new ArrayList<>(List.of(this.systemctl.toString()));
		command.addAll(List.of(arguments));
		try {
			ProgramRun run = ProgramRun.of(new ProcessBuilder(command).redirectErrorStream(true), "", TIMEOUT);
			return new Result(run.succeeded(), run.text());
		}
		catch (IOException ex) {
			return new Result(false, String.valueOf(ex.getMessage()));
		}
	}

	/**
	 * The result of systemctl, which can print warnings and still succeed.
	 */
	private record Result(boolean success, String output) {
	}

}
