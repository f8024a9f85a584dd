package com.deblox.dockermod.life.team;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.lab.LabTests;

/**
 * Asks the site's nginx for the pages of two services all the time. A request may fail
 * for a while, but it must never get the page of the other service. Thread-safe.
 */
final class PageReader implements AutoCloseable {

	static final int PORT = 18090;

	static final String ADMIN = "admin";

	/** The pattern of the right page for each path. */
	private static final Map<String, String> PAGES = Map.of("/", "v\\d+", "/admin/", ADMIN);

	private static final int PATIENCE_MILLIS = 4000;

	/** A connection that is kept would outlive the host behind it. */
	private static final String NO_KEEP_ALIVE = "close";

	private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

	private final Queue<String> wrongPages = new ConcurrentLinkedQueue<>();

	private final Hosts hosts;

	private final Terminal terminal;

	private volatile List<String> proxies = List.of();

	PageReader(Hosts hosts, Terminal terminal) {
		this.hosts = hosts;
		this.terminal = terminal;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	void start() {
		this.thread.scheduleWithFixedDelay(this::visit, 0, 1, TimeUnit.SECONDS);
	}

	private void visit() {
		this.proxies.forEach((host) -> PAGES.keySet().forEach((path) -> isRight(host, path)));
	}

	/** Finds the hosts on which the site's nginx runs, and visits these from now on. */
	List<String> findProxies() {
		this.proxies = this.hosts.replicasOf("site")
			.stream()
			.filter((one) -> one.runs("proxy"))
			.map(Hosts.Replica::host)
			.toList();
		return this.proxies;
	}

	/** Whether both pages come from these hosts, in enough requests for each replica. */
	boolean getsAllPages(List<String> from) {
		return !from.isEmpty() && from.stream()
			.allMatch((host) -> List.of("/", "/", "/admin/", "/").stream().allMatch((path) -> isRight(host, path)));
	}

	private boolean isRight(String host, String path) {
		String page = fetch("http://" + LabTests.lab.node(host).address() + ":" + PORT + path);
		boolean isRight = page.matches(PAGES.getOrDefault(path, ""));
		if (!isRight && !page.isEmpty()) {
			String wrong = "the nginx on " + host + " has answered " + path + " with '" + page + "'";
			this.terminal.note(wrong);
			this.wrongPages.add(wrong);
		}
		return isRight;
	}

	/** Returns an empty string unless the status is 200. */
	private static String fetch(String address) {
		try {
			URLConnection connection = URI.create(address).toURL().openConnection();
			connection.setRequestProperty("Connection", NO_KEEP_ALIVE);
			connection.setConnectTimeout(PATIENCE_MILLIS);
			connection.setReadTimeout(PATIENCE_MILLIS);
			try (InputStream body = connection.getInputStream()) {
				return new String(body.readAllBytes(), StandardCharsets.UTF_8).strip();
			}
		}
		catch (IOException ex) {
			return "";
		}
	}

	List<String> wrongPages() {
		return List.copyOf(this.wrongPages);
	}

	@Override
	public void close() {
		this.thread.close();
	}

}
