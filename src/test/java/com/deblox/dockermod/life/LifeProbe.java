package com.deblox.dockermod.life;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.life.LifeTwin.Running;

/**
 * Finds out what the programs of a project observe. A fact is a line that begins with the
 * name of its container, without what differs between any two runs on a bare daemon.
 */
final class LifeProbe {

	private static final String NAMESPACE = "namespace ";

	/** Those of Docker's pools, and those below .200 in the subnets of the rows. */
	private static final String DYNAMIC_ADDRESS = "\\b(172\\.\\d+\\.\\d+|192\\.168\\.\\d+)\\.\\d+(/\\d+)?|NET\\.1?\\d?\\d\\b";

	private LifeProbe() {
	}

	/** Lets each container write the data that the steps must keep. */
	static void write(LifeTwin twin) {
		List<Running> running = twin.running();
		LabTests.atOnce(running.size(), (i) -> exec(running.get(i), "write"));
	}

	static Set<String> observe(LifeTwin twin) {
		List<Running> running = twin.running();
		List<Docker> outputs = LabTests.atOnce(running.size(), (i) -> exec(running.get(i), "read"));
		List<String> facts = new ArrayList<>();
		Map<String, Set<String>> namespaces = new TreeMap<>();
		for (int i = 0; i < running.size(); i++) {
			Running container = running.get(i);
			facts.add(container.name() + ": runs");
			if (outputs.get(i).exit() != 0) {
				facts.add(container.name() + ": broken: the probe fails");
			}
			settings(twin.project(), container).forEach((line) -> facts.add(container.name() + ": " + line));
			for (String line : outputs.get(i).output().lines().toList()) {
				if (line.startsWith(NAMESPACE)) {
					namespaces.computeIfAbsent(line, (key) -> new TreeSet<>()).add(container.name());
				}
				else {
					facts.add(container.name() + ": " + line);
				}
			}
		}
		namespaces.forEach((namespace, names) -> names.stream()
			.skip(1)
			.forEach((name) -> facts
				.add(name + ": shares the " + namespace.replaceFirst(":.*", "") + " with " + names.iterator().next())));
		Set<String> neutral = new TreeSet<>();
		facts.forEach((fact) -> neutral.add(neutral(fact, twin, running)));
		return neutral;
	}

	private static Docker exec(Running container, String mode) {
		return Docker.run(LabTests.lab.engineSocket(container.host()), null, "exec", container.id(), "/life/probe",
				mode);
	}

	private static List<String> settings(LifeProject project, Running container) {
		return project.rows()
			.stream()
			.map((row) -> row.fields().path("inspect").asString(""))
			.filter((pointer) -> !pointer.isEmpty() && container.label("service").equals("app"))
			.map((pointer) -> "setting " + pointer + " " + container.details().at(pointer))
			.toList();
	}

	private static String neutral(String fact, LifeTwin twin, List<Running> running) {
		String text = fact;
		for (Running container : running) {
			text = text.replace(container.id().substring(0, 12), "(the id of " + container.name() + ")");
		}
		return twin.neutral(text)
			.replaceAll("\\b(?=\\d*[a-f])[0-9a-f]{12}\\b", "(the id of no container)")
			.replaceAll(DYNAMIC_ADDRESS, "(a dynamic address)")
			.replaceAll("\\b(node[123]|host-[abc])\\b", "(its host)")
			.replaceAll("\\s+", " ")
			.strip();
	}

}
