package com.deblox.dockermod.features.compose;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;

/**
 * Finds out for {@code dockermod doctor} whether this host can deploy. It asks compose
 * for its version, in the sandbox of a deploy.
 */
public final class ComposeCheck {

	/** Shorter than the time for which the doctor waits for a node. */
	private static final Duration LIMIT = Duration.ofSeconds(6);

	private static final Pattern VERSION = Pattern.compile("(?m)^v?(\\d{1,4})\\.(\\d{1,4})");

	private final NodeName self;

	private final ComposeProgram program;

	ComposeCheck(NodeName self, ComposeProgram program) {
		this.self = self;
		this.program = program;
	}

	/** Returns why this host cannot deploy, or an empty text. */
	public String findProblem() {
		try (Workspace workspace = new Workspace()) {
			List<String> lines = new ArrayList<>();
			int status = this.program.run(workspace,
					new ComposeProgram.Command(List.of("version", "--short"), Map.of(), ""), LIMIT, lines::add);
			return problemOf(status, String.join("\n", lines).strip());
		}
		catch (EngineException ex) {
			return ex.getMessage();
		}
		catch (IOException | UncheckedIOException ex) {
			return this.self + " cannot start compose: " + ex.getMessage();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.stopping();
		}
	}

	String problemOf(int status, String output) {
		if (status == ComposeProgram.NO_SANDBOX) {
			return this.program.withoutSandbox(output).getMessage();
		}
		if (status != 0) {
			return "On " + this.self + ", 'docker compose version' exits with " + status
					+ (output.isEmpty() ? "" : ": " + output.lines().toList().getLast());
		}
		// a build from the sources has no number
		Matcher version = VERSION.matcher(output);
		return (version.find() && isTooOld(Integer.parseInt(version.group(1)), Integer.parseInt(version.group(2))))
				? this.self + " has compose " + version.group() + ", which is too old" : "";
	}

	private static boolean isTooOld(int major, int minor) {
		return major < 2 || (major == 2 && minor < 26);
	}

	/** Turns the result of a node's {@link #findProblem} into findings. */
	public static List<Finding> findings(String node, String problem) {
		return problem.isEmpty() ? List.of()
				: List.of(Finding.warning("compose", node, problem, "Deploys that run on this host can fail.",
						"give " + node + " compose 2.26 or later, Perl, and a kernel with Landlock"));
	}

}
