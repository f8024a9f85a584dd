package com.deblox.dockermod.core.events;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import com.deblox.dockermod.frontends.api.ServerSentEvents.Event;
import com.deblox.dockermod.lab.FollowedEvents;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Changes containers so fast that the nodes follow them in batches, and their indexes are
 * behind the daemons.
 */
class BurstLabTests extends LabTests {

	private static final int CLIENTS = 6;

	private static final int ROUNDS = 9;

	private static final int RENAMES = 15;

	private final Subscribers subscribers = new Subscribers();

	@AfterEach
	void leave() {
		this.subscribers.leave();
	}

	@Test
	void burstWhenNamesChangeTheirHostsFindsEachNewContainerAndKeepsTheOrderOfEvents() {
		this.subscribers.subscribeFromNow();
		atOnce(CLIENTS, (client) -> {
			LabDaemon daemon = lab.engine(node(client).name());
			String busy = daemon.create("busy" + client);
			for (int round = 0; round < ROUNDS; round++) {
				renameOften(daemon, busy);
				live(client, round);
			}
			return client;
		});
		for (FollowedEvents subscriber : this.subscribers.all()) {
			for (LabNode host : lab.nodes()) {
				IntStream.range(0, CLIENTS)
					.forEach((client) -> await(10).untilAsserted(() -> assertThat(subscriber.words(host.name()))
						.filteredOn((event) -> event.contains(name(client)))
						.isEqualTo(eventsAt(host, client))));
			}
			assertThat(subscriber.events()).noneMatch(Event::missed);
		}
	}

	/** Creates alone are too slow for batches on a small machine. */
	private static void renameOften(LabDaemon daemon, String id) {
		for (int i = 0; i < RENAMES; i++) {
			assertThat(daemon.post("/containers/" + id + "/rename?name=" + id + "-" + i, "").status()).isEqualTo(204);
		}
	}

	/** Each round has the name of the one before, on the next host. */
	private static void live(int client, int round) {
		String name = name(client);
		int entry = round / lab.nodes().size();
		Answer created = node(entry).send("POST", "/containers/create?name=" + name, """
				{"Image": "busybox", "Cmd": ["true"], "Env": ["constraint:node==%s"]}"""
			.formatted(node(client + round).name()));
		assertThat(created.status()).as(created.text()).isEqualTo(201);
		String id = created.json().path("Id").asString();
		for (LabNode node : lab.nodes()) {
			Answer found = node.send("GET", "/containers/" + ((client % 2 == 0) ? name : id) + "/json");
			assertThat(found.json().path("Id").asString("")).as(found.text()).isEqualTo(id);
		}
		change(node(entry + 1), "POST", "/containers/" + name + "/rename?name=" + name + "-" + round);
		change(node(entry + 2), "DELETE", "/containers/" + name + "-" + round);
	}

	private static void change(LabNode node, String method, String path) {
		Answer answer = node.send(method, path);
		assertThat(answer.status()).as(answer.text()).isEqualTo(204);
	}

	private static List<String> eventsAt(LabNode host, int client) {
		List<String> events = new ArrayList<>();
		for (int round = 0; round < ROUNDS; round++) {
			if (node(client + round).equals(host)) {
				events.add("container-created " + name(client));
				events.add("container-renamed " + name(client) + "-" + round);
				events.add("container-removed " + name(client) + "-" + round);
			}
		}
		return events;
	}

	private static String name(int client) {
		return "burst" + client;
	}

	private static LabNode node(int number) {
		return lab.nodes().get(number % lab.nodes().size());
	}

}
