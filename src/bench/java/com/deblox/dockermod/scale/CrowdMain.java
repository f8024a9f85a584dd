package com.deblox.dockermod.scale;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.DockerModApplication;
import com.deblox.dockermod.base.shutdown.Restart;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The program of a {@link Crowd}. Each line of its input has the name of a node. With
 * settings after the name, the node starts. Without them, it stops.
 */
final class CrowdMain {

	static final String DONE = "The crowd has done this.";

	private static final Map<String, ConfigurableApplicationContext> nodes = new ConcurrentHashMap<>();

	private CrowdMain() {
	}

	static void main(String[] arguments) {
		PrintStream out = System.out;
		try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
			for (String line = in.readLine(); line != null; line = in.readLine()) {
				String[] words = line.split("\t", -1);
				if (words.length > 1) {
					start(words[0], Arrays.copyOfRange(words, 1, words.length));
				}
				else {
					Objects.requireNonNull(nodes.remove(words[0])).close();
				}
				out.println(DONE);
			}
		}
		catch (IOException | RuntimeException ex) {
			out.println("The crowd ends: " + ex);
		}
		// the threads of the nodes would keep the process alive
		Runtime.getRuntime().halt(1);
	}

	/** The node has the last resort of one with a process of its own. */
	private static void start(String name, String[] settings) {
		ConfigurableApplicationContext node = SpringApplication.run(DockerModApplication.class, settings);
		nodes.put(name, node);
		node.getBean(Restart.class).allow(() -> {
			node.close();
			start(name, settings);
		});
	}

}
