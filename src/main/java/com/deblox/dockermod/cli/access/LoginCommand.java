package com.deblox.dockermod.cli.access;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DockerFolder;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.Login;
import com.deblox.dockermod.cli.connection.LoginContext;
import com.deblox.dockermod.cli.connection.LoginFile;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.connection.TlsEndpoint;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code dockermod login}: signs in with the identity provider, and sets up a docker
 * context.
 */
@Command(name = "login", description = "Signs you in with your company's provider, and sets up the docker command. "
		+ "Later commands ask this node, and renew the sign-in themselves. If you are signed in, it only renews. "
		+ "Each cluster keeps its own sign-in, and --context gives its docker context a name.")
public final class LoginCommand implements Callable<Integer> {

	/** A node forgets an unfinished sign-in after this time. */
	private static final Duration TIME = Duration.ofMinutes(15);

	/**
	 * The OAuth device flow adds this time to the polling interval if the provider
	 * answers {@code slow_down}.
	 */
	private static final Duration SLOWER = Duration.ofSeconds(5);

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Option(names = "--browser",
			description = "Use a browser on this machine, also if the provider offers a code for " + "any device")
	private boolean browser;

	@Option(names = "--browser-port", paramLabel = "PORT",
			description = "The port of 127.0.0.1 to which the provider sends the browser back (default: a free one)")
	private int port;

	@Option(names = "--keep-context",
			description = "Create the docker context, but let the docker command go on using its present one")
	private boolean keepContext;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	private @Nullable String context;

	@Override
	public Integer call() {
		CliEnvironment environment = this.parent.environment();
		LoginFile file = new LoginFile(environment);
		this.context = this.parent.options.contextToSignIn(environment);
		if (this.context != null) {
			ContextCommand.checkName(this.context);
		}
		NodeAddress node = this.parent.options.namedAddress(environment);
		if (node.isSocket()) {
			throw new CommandException(ExitStatus.USAGE, "You are an administrator at " + node
					+ " without a sign-in: name a node with --node, as in https://host-a:2376");
		}
		if (this.dryRun) {
			preview(file, node);
		}
		else if (!file.locked(() -> renew(file, node))) {
			Path cacert = node.isTls() ? this.parent.options.cacert(environment) : null;
			// a user without a token does not know the CA yet, so this only stops
			// eavesdroppers
			TlsEndpoint tls = node.isTls() ? null : TlsEndpoint.find(node, null, "", (reason) -> {
			});
			try (NodeClient client = (tls != null) ? tls.client(null)
					: new NodeClient(node, node.dialer(cacert), null)) {
				JsonNode answer = signIn(client);
				file.locked(() -> keep(file, target(node, client.address(), cacert, file, answer), answer,
						!this.keepContext));
			}
		}
		return ExitStatus.SUCCESS;
	}

	private void preview(LoginFile file, NodeAddress node) {
		CliEnvironment environment = this.parent.environment();
		DryRun.checkCreatable(file.path().resolveSibling(""));
		Login former = former(file, node);
		Path cacert = node.isTls() ? this.parent.options.cacert(environment) : null;
		try (NodeClient client = new NodeClient(node, node.dialer(cacert), null);
				LoopbackRedirect redirect = new LoopbackRedirect(this.port)) {
			// neither the node nor the provider stores anything for this step
			step(client, "browser", Map.of("redirect", redirect.address()));
		}
		this.parent.out()
			.printNow(((former != null) ? "You would renew your sign-in at " : "You would sign in at ") + node
					+ ", if the provider accepts you. That writes " + file.path() + " and the docker context "
					+ contextName(file, node, "") + ".");
	}

	/** Returns whether the provider has renewed the sign-in without the user's help. */
	private boolean renew(LoginFile file, NodeAddress node) {
		Login former = former(file, node);
		if (former == null || former.renewal().isEmpty()) {
			return false;
		}
		JsonNode answer;
		try {
			answer = former.send("renew");
		}
		catch (CommandException ex) {
			// a new sign-in meets the same problem, or fixes it
			return false;
		}
		// the user may have chosen another context since
		return keep(file, former.target(), answer, false);
	}

	private @Nullable Login former(LoginFile file, NodeAddress node) {
		return file.find(
				(login) -> login.isAt(node) && (this.context == null || this.context.equals(login.target().context())));
	}

	/** A cluster keeps the name of its context, and a further one gets another. */
	private String contextName(LoginFile file, NodeAddress node, String token) {
		if (this.context != null) {
			return this.context;
		}
		Login same = file.find((login) -> login.isAt(node) || login.sharesCluster(token));
		if (same != null) {
			return same.target().context();
		}
		return LoginContext.NAME + ((file.read() == null) ? "" : "-" + node.hostAndPort().replaceAll("[^\\w.]", "-"));
	}

	private Login.Target target(NodeAddress node, NodeAddress address, @Nullable Path cacert, LoginFile file,
			JsonNode answer) {
		Path folder = new LoginContext(this.parent.environment()).dockerConfig();
		String current = new DockerFolder(folder).currentContext();
		String name = contextName(file, node, answer.path("token").asString(""));
		Login former = file.find((login) -> login.target().context().equals(name));
		return new Login.Target(node, address, (cacert != null) ? cacert.toAbsolutePath() : null, folder,
				!current.equals(name) ? current : (former != null) ? former.target().formerContext() : "", name);
	}

	private boolean keep(LoginFile file, Login.Target target, JsonNode answer, boolean use) {
		Login login = Login.of(target, answer, this.parent.environment().clock().instant());
		file.write(login);
		List<String> groups = CliJson.texts(answer, "groups");
		LinePrinter out = this.parent.out();
		out.print("You are signed in as " + CliJson.text(answer, "name") + ", with the role "
				+ CliJson.text(answer, "role")
				+ (groups.isEmpty() ? "" : " and the groups " + String.join(", ", groups)) + ", until "
				+ CliJson.text(answer, "expires") + ".");
		out.print(login.renewal().isEmpty() ? "The provider sent no refresh token, so you must sign in again then."
				: "Each dockermod command renews the sign-in when it is time.");
		out.printNow(new LoginContext(this.parent.environment()).begin(login, use));
		return true;
	}

	private JsonNode signIn(NodeClient client) {
		if (client.address().isExposed()) {
			this.parent.err()
				.printNow("This command reaches no port with TLS at " + client.address()
						+ ", so your token will travel in plain text.");
		}
		JsonNode device = (this.browser || this.port != 0) ? CliJson.read("{}") : step(client, "device", Map.of());
		JsonNode answer = device.has("flow") ? onDevice(client, device) : null;
		return (answer != null) ? answer : inBrowser(client);
	}

	/** Returns {@code null} if the flow fails, and not because of the user. */
	private @Nullable JsonNode onDevice(NodeClient client, JsonNode begun) {
		show("Open this address in a browser on any device, and confirm the code " + CliJson.text(begun, "code") + ":",
				begun);
		Duration interval = Duration.ofSeconds(Math.clamp(begun.path("interval").asInt(5), 1, 60));
		Deadline deadline = Deadline.in(TIME);
		// the first poll does not wait, so a wrong setting shows at once
		while (!deadline.isExpired()) {
			JsonNode answer = poll(client, begun);
			if (answer == null || answer.has("token")) {
				return answer;
			}
			interval = answer.path("slowDown").asBoolean(false) ? interval.plus(SLOWER) : interval;
			try {
				Thread.sleep(interval);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				break;
			}
		}
		throw LoopbackRedirect.nobodyCame();
	}

	private @Nullable JsonNode poll(NodeClient client, JsonNode begun) {
		try {
			return step(client, "poll", Map.of("flow", begun.path("flow").asString("")));
		}
		catch (CommandException ex) {
			if (ex.isAboutRights()) {
				throw ex;
			}
			this.parent.err().printNow("The sign-in with a code failed. " + ex.getMessage());
			return null;
		}
	}

	private JsonNode inBrowser(NodeClient client) {
		try (LoopbackRedirect redirect = new LoopbackRedirect(this.port)) {
			JsonNode begun = step(client, "browser", Map.of("redirect", redirect.address()));
			String state = begun.path("state").asString("");
			redirect.expect(state);
			show("Open this address in a browser on this machine:", begun);
			return step(client, "code",
					Map.of("flow", begun.path("flow").asString(""), "state", state, "code", redirect.awaitCode(TIME)));
		}
	}

	private static JsonNode step(NodeClient client, String step, Map<String, String> fields) {
		ObjectNode body = JsonNodeFactory.instance.objectNode();
		fields.forEach(body::put);
		return client.exchange("POST", DockerPath.of("sign-in", step), body);
	}

	/** Prints the address, and also opens it if the user has a desktop. */
	private void show(String request, JsonNode begun) {
		String address = CliJson.text(begun, "address");
		this.parent.err().printNow(request + "\n  " + address);
		CliEnvironment environment = this.parent.environment();
		Path opener = environment.program("xdg-open");
		if (opener != null && environment.terminal() && address.startsWith("https://")
				&& (environment.variable("DISPLAY") != null || environment.variable("WAYLAND_DISPLAY") != null)) {
			try {
				new ProcessBuilder(opener.toString(), address).redirectErrorStream(true)
					.redirectOutput(ProcessBuilder.Redirect.DISCARD)
					.start();
			}
			catch (IOException ex) {
				// the user opens the printed address
			}
		}
	}

}
