package com.deblox.dockermod.cli.logs;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.FakeNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class LogsCommandTests {

	private final FakeNode node = new FakeNode();

	@AfterEach
	void close() {
		this.node.close();
	}

	private void container(String reference, String node) {
		this.node.json("/containers/" + reference + "/json", """
				{"Id": "id-%s", "Name": "/%s", "Node": {"Name": "%s"}}""".formatted(reference, reference, node));
	}

	private void logs(String... lines) {
		this.node.json("/cluster/logs", String.join("\n", lines) + "\n");
	}

	private static String line(int second, String container, String text) {
		return """
				{"time":"2026-11-28T03:00:%02d.000000001Z","dockerInstance":"%s","containerId":"id-%s","stream":"stdout","line":"%s"}"""
			.formatted(second, nodeOf(container), container, text);
	}

	private static String nodeOf(String container) {
		return container.equals("web") ? "node1" : "node2";
	}

	private static String stopped(String container) {
		return "{\"notice\":\"it does not run\",\"dockerInstance\":\"" + nodeOf(container) + "\",\"containerId\":\"id-"
				+ container + "\",\"state\":\"exited\"}";
	}

	@Test
	void logsOfSeveralContainersHavePrefixes() {
		container("web", "node1");
		container("database", "node2");
		logs(line(1, "web", "one"), line(2, "database", "two"), line(3, "database", "three"), line(4, "web", "four"));
		CommandResult result = CommandResult.at(this.node, "logs", "web", "database");
		assertThat(result.status()).isZero();
		assertThat(result.lines()).containsExactly("node1/web      | one", "node2/database | two",
				"node2/database | three", "node1/web      | four");
	}

	@Test
	void logsOfOneContainerHaveNoPrefix() {
		container("web", "node1");
		logs(line(1, "web", "one"), line(2, "web", ""));
		assertThat(CommandResult.at(this.node, "logs", "web").out()).isEqualTo("one\n\n");
		assertThat(CommandResult.at(this.node, "logs", "-t", "web").lines()).first()
			.isEqualTo("2026-11-28T03:00:01.000000001Z one");
	}

	@Test
	void logsOfARunAlsoAskForItsKeptLog() {
		String run = "shop-report-run-0123456789abcdef";
		container(run, "node2");
		logs(line(1, run, "one"));
		assertThat(CommandResult.at(this.node, "logs", run).out()).contains("one");
		assertThat(this.node.requests).contains("GET /cluster/logs?replaced=true&container=" + run);
	}

	@Test
	void logsSendsOptionsToNode() {
		container("web", "node1");
		logs(stopped("web"));
		CommandResult result = CommandResult.at(this.node, "logs", "-f", "--tail", "5", "--since", "10m", "web");
		assertThat(result.status()).isZero();
		assertThat(this.node.requests).last()
			.isEqualTo("GET /cluster/logs?follow=true&tail=5&since=1795834800.000000000&replaced=true&container=web");
	}

	@Test
	void logsOnTerminalAreColouredByNode() {
		container("web", "node1");
		container("database", "node2");
		logs(line(1, "web", "one"), line(2, "database", "two"));
		Map<String, String> env = Map.of("DOCKERMOD_NODE", this.node.url());
		assertThat(CommandResult.with(env, true, "logs", "web", "database").lines())
			.containsExactly("\u001b[36mnode1/web      | \u001b[0mone", "\u001b[33mnode2/database | \u001b[0mtwo");
		Map<String, String> plain = Map.of("DOCKERMOD_NODE", this.node.url(), "NO_COLOR", "1");
		assertThat(CommandResult.with(plain, true, "logs", "web", "database").out()).doesNotContain("\u001b");
	}

	@Test
	void logsWithFollowPrintsAtOnceAndEndsWhenAllContainersHaveStopped() {
		container("web", "node1");
		container("other", "node2");
		CountDownLatch seen = new CountDownLatch(1);
		this.node.on("/cluster/logs", (exchange) -> {
			exchange.sendResponseHeaders(200, 0);
			OutputStream out = exchange.getResponseBody();
			out.write((added("web", "present") + "\n" + added("other", "present") + "\n{\"live\":true}\n"
					+ stopped("other") + "\n" + line(1, "web", "one") + "\n")
				.getBytes(StandardCharsets.UTF_8));
			out.flush();
			await(seen);
			out.write((stopped("web") + "\n").getBytes(StandardCharsets.UTF_8));
			out.flush();
			// the node would go on
			await(new CountDownLatch(1));
		});
		OutputStream out = new OutputStream() {

			@Override
			public void write(int b) {
				seen.countDown();
			}

		};
		int status = new DockerModCommand(
				new CliEnvironment(Map.of("DOCKERMOD_NODE", this.node.url()), java.io.InputStream.nullInputStream(),
						out, OutputStream.nullOutputStream(), false, Path.of("/nonexistent"), Clock.systemUTC()))
			.run("logs", "-f", "web", "other");
		assertThat(status).isZero();
		assertThat(seen.getCount()).isZero();
	}

	private static void await(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Test
	void logsWhenOneBreaksOffPrintsOthers() {
		container("web", "node1");
		container("lost", "node2");
		logs("{\"notice\":\"node2 is lost\",\"containerId\":\"id-lost\"}", line(1, "web", "one"));
		CommandResult result = CommandResult.at(this.node, "logs", "web", "lost");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.lines()).containsExactly("node1/web  | one");
		assertThat(result.err()).isEqualTo("node2 is lost\n");
	}

	@Test
	void logsWhenContainerIsUnknownFails() {
		this.node.error("/containers/nope/json", 404, "{\"message\": \"No such container: nope\"}");
		CommandResult result = CommandResult.at(this.node, "logs", "nope");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.err()).isEqualTo("No such container: nope\n");
	}

	@ParameterizedTest
	@CsvSource({ "blog-report-run-1, container=blog-report-run-1", "shop-web-1, container=shop-web-1",
			"report, project=shop/report", "shop-db, project=shop/shop-db" })
	void logsOfARemovedContainerOrServiceAreFoundBesideAnyProject(String name, String kept) {
		this.node.json("/cluster/containers", "{\"containers\": [], \"total\": 0}");
		this.node.on("/cluster/logs", (exchange) -> {
			boolean isKept = exchange.getRequestURI().getQuery().endsWith("replaced=true&" + kept);
			FakeNode.answer(exchange, isKept ? 200 : 404,
					isKept ? added("old", "replaced") + "\n" + line(1, "old", "one") : "{\"error\":\"unknown\"}");
		});
		assertThat(CommandResult.at(this.node, "logs", "-p", "shop", name))
			.isEqualTo(new CommandResult(0, "one\n", ""));
		CommandResult unknown = CommandResult.at(this.node, "logs", "-p", "shop", "nope");
		assertThat(unknown.status()).isEqualTo(1);
		assertThat(unknown.err()).contains("The project shop has no log of a service nope either");
	}

	@Test
	void logsWhenSinceIsInvalidFails() {
		container("web", "node1");
		CommandResult result = CommandResult.at(this.node, "logs", "--since", "soon", "web");
		assertThat(result.status()).isEqualTo(2);
		assertThat(result.err()).contains("--since is 'soon'", "10m");
	}

	private static String added(String container, String kind) {
		return """
				{"added":"%s","dockerInstance":"%s","name":"%s","containerId":"id-%3$s"}""".formatted(kind,
				nodeOf(container), container);
	}

	@Test
	void logsWhenAKeptLogIsCutSaysSo() {
		container("web", "node1");
		logs("{\"notice\":\"it is cut\",\"incomplete\":true}", added("web", "present"), added("old", "replaced"),
				line(1, "old", "one"), line(2, "web", "two"));
		assertThat(CommandResult.at(this.node, "logs", "--since", "2d", "web"))
			.isEqualTo(new CommandResult(4, "node2/old | one\nnode1/web | two\n", "it is cut\n"));
	}

}
