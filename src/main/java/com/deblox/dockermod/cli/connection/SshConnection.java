package com.deblox.dockermod.cli.connection;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.docker.Connection;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.output.CliJson;

/**
 * A connection to the unix socket of another host's node. Like the docker command, it
 * runs the user's own {@code ssh}, so keys, agents, jump hosts and shared connections
 * work.
 */
final class SshConnection implements Connection {

	/** No part can be an option of ssh, or mean something to the host's shell. */
	private static final Pattern ADDRESS = Pattern.compile(
			"ssh://(?:(?<user>\\w[\\w.+-]*)@)?(?<host>\\w[\\w.-]*|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5}))?(?:/[\\w./-]*)?");

	private static final Duration EXIT_TIME = Duration.ofSeconds(2);

	private static final int MAX_ERRORS = 4096;

	private static final String RESPONSE = "HTTP/";

	private final Process ssh;

	private final CompletableFuture<String> errors;

	/** How many bytes of {@link #RESPONSE} have arrived. */
	private int matched;

	private SshConnection(Process ssh) {
		this.ssh = ssh;
		this.errors = CompletableFuture.supplyAsync(this::readErrors, Thread.ofPlatform().daemon()::start);
	}

	static boolean isAddress(URI uri) {
		return ADDRESS.matcher(uri.toString()).matches();
	}

	static String socket(URI uri) {
		return (uri.getPath().length() > 1) ? uri.getPath() : NodeAddress.SOCKET;
	}

	static Connection open(URI uri, CliEnvironment environment) throws IOException {
		Path program = environment.program("ssh");
		if (program == null) {
			throw new Failure("this machine has no ssh command");
		}
		List<String> words = new ArrayList<>(SshSharing.command(program, destination(uri)));
		words.addAll(List.of("docker", "--host", "unix://" + socket(uri), "system", "dial-stdio"));
		return new SshConnection(new ProcessBuilder(words).start());
	}

	/** Returns the arguments of ssh that name the user, the port and the host. */
	static List<String> destination(URI uri) {
		Matcher address = ADDRESS.matcher(uri.toString());
		if (!address.matches()) {
			throw new IllegalArgumentException(uri + " is no address for ssh");
		}
		List<String> words = new ArrayList<>();
		if (address.group("user") != null) {
			words.addAll(List.of("-l", address.group("user")));
		}
		if (address.group("port") != null) {
			words.addAll(List.of("-p", address.group("port")));
		}
		words.addAll(List.of("--", address.group("host").replaceAll("[\\[\\]]", "")));
		return words;
	}

	/** Returns the end of a sentence about a failure. A greeting has its own advice. */
	static String adviseOn(IOException failure) {
		return (failure instanceof Greeting) ? ""
				: ": check that you can log in there with ssh, as root or in the group docker, and that 'dockermod nodes' works for that user";
	}

	private String readErrors() {
		try (InputStream in = this.ssh.getErrorStream()) {
			String text = new String(in.readNBytes(MAX_ERRORS), StandardCharsets.UTF_8);
			in.transferTo(OutputStream.nullOutputStream());
			return text.strip().replaceAll("\\s+", " ");
		}
		catch (IOException ex) {
			return "";
		}
	}

	/** A broken connection must not look like the end of a response. */
	private void checkExit() throws IOException {
		try {
			if (this.ssh.waitFor(EXIT_TIME) && this.ssh.exitValue() != 0) {
				String reason = this.errors.completeOnTimeout("", EXIT_TIME.toSeconds(), TimeUnit.SECONDS).join();
				throw new Failure(reason.isEmpty() ? "ssh exited with status " + this.ssh.exitValue()
						: CliJson.printable(reason));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IOException("The command was interrupted", ex);
		}
	}

	/**
	 * Skipping a greeting would not help, because the docker command fails at it, too.
	 */
	private void checkStart(byte[] bytes, int offset, int length) throws Greeting {
		for (int i = 0; i < length && this.matched < RESPONSE.length(); i++) {
			if (bytes[offset + i] != RESPONSE.charAt(this.matched++)) {
				throw new Greeting(
						new String(bytes, offset, Math.min(length, MAX_ERRORS), StandardCharsets.UTF_8).strip()
							.lines()
							.findFirst()
							.orElse(""));
			}
		}
	}

	@Override
	public InputStream in() {
		return new FilterInputStream(this.ssh.getInputStream()) {

			@Override
			public int read(byte[] bytes, int offset, int length) throws IOException {
				int read = super.read(bytes, offset, length);
				if (read < 0) {
					checkExit();
				}
				checkStart(bytes, offset, read);
				return read;
			}

		};
	}

	@Override
	public OutputStream out() {
		return new FilterOutputStream(this.ssh.getOutputStream()) {

			@Override
			public void write(int value) throws IOException {
				write(new byte[] { (byte) value });
			}

			@Override
			public void write(byte[] bytes, int offset, int length) throws IOException {
				try {
					this.out.write(bytes, offset, length);
					this.out.flush();
				}
				catch (IOException ex) {
					checkExit();
					throw ex;
				}
			}

		};
	}

	@Override
	public void shutdownOutput() throws IOException {
		this.ssh.getOutputStream().close();
	}

	@Override
	public void close() {
		this.ssh.destroy();
	}

	/** A failure of ssh, or of the docker command behind it. */
	static class Failure extends IOException {

		Failure(String reason) {
			super(reason);
		}

	}

	/** The login prints a text of its own. */
	private static final class Greeting extends Failure {

		Greeting(String text) {
			super("its login prints '" + CliJson.printable(text)
					+ "' in place of the node's response: let the startup files there, such as ~/.bashrc, print only in a terminal");
		}

	}

}
