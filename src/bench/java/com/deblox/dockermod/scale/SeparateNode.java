package com.deblox.dockermod.scale;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * A node with a stand-in, in a process and a namespace of its own. It has the jar and the
 * Java options of an installed node.
 */
final class SeparateNode extends ScaleNode {

	/** Hazelcast logs this at each change of its list of members. */
	private static final Pattern MEMBERS = Pattern.compile("Members \\{size:(\\d+),");

	/** The lines of the members follow, with the oldest one first. */
	private static final Pattern MEMBER = Pattern.compile("\\bMember \\[([0-9.]+)]:\\d+ - ");

	private static final String HAS_READ = "This node has read the index";

	private final List<String> settings;

	private List<String> options = List.of();

	private volatile @Nullable Process process;

	private volatile Members members = new Members(0, 0);

	private volatile double hasRead;

	private volatile String oldestMember = "";

	SeparateNode(String name, String address, Namespace namespace, List<String> settings) {
		super(name, address, namespace);
		this.settings = settings;
	}

	/** For a node that shares the machine with many separate ones. */
	SeparateNode withFewCompilations() {
		this.options = JavaProcess.FEW_COMPILATIONS;
		return this;
	}

	@Override
	void launch() throws IOException {
		Path application = namespace().lab().application();
		List<String> arguments = new ArrayList<>(List.of("@" + application.resolve("jvm.options"),
				"-XX:AOTCache=" + application.resolve("application.aot"), "-jar",
				application.resolve("dockermod.jar").toString(),
				"--logging.level.com.hazelcast.internal.cluster.ClusterService=info"));
		arguments.addAll(0, this.options);
		arguments.addAll(this.settings);
		this.members = new Members(0, Time.now());
		this.hasRead = 0;
		this.process = JavaProcess.start(namespace(), arguments, (line) -> {
			Matcher matcher = MEMBERS.matcher(line);
			if (matcher.find()) {
				this.members = new Members(Integer.parseInt(matcher.group(1)), Time.now());
				this.oldestMember = "";
			}
			Matcher member = MEMBER.matcher(line);
			if (this.oldestMember.isEmpty() && member.find()) {
				this.oldestMember = member.group(1);
			}
			if (line.contains(HAS_READ)) {
				this.hasRead = Time.now();
			}
		});
	}

	@Override
	void stop() throws IOException {
		signal("TERM");
		Time.await(() -> isAlive() ? name() + " has not stopped" : null);
	}

	@Override
	long pid() {
		return Objects.requireNonNull(this.process).pid();
	}

	boolean isAlive() {
		Process process = this.process;
		return process != null && process.isAlive();
	}

	void kill() {
		JavaProcess.kill(this.process);
	}

	void signal(String signal) throws IOException {
		// the id of an exited process can belong to another one
		if (!isAlive()) {
			throw new IOException(name() + " has ended by itself");
		}
		ScaleLab.run("kill -s " + signal + " " + pid());
	}

	/** Returns the moment at which the node had this many members. */
	double awaitMembers(int size) throws IOException {
		Time.await(() -> (this.members.size() == size) ? null : name() + " has no whole list of members");
		return this.members.since();
	}

	/** Returns the address of the first member in the last list. */
	String oldestMember() {
		return this.oldestMember;
	}

	Members members() {
		return this.members;
	}

	/** Returns the moment at which the newest process had read all containers. */
	double awaitIndex() throws IOException {
		Time.await(() -> (this.hasRead > 0) ? null : name() + " has not read the index");
		return this.hasRead;
	}

	/**
	 * The last list of members.
	 *
	 * @param size the number of members
	 * @param since the moment at which the node logged the list
	 */
	record Members(int size, double since) {
	}

}
