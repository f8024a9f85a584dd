package com.deblox.dockermod.cli.install;

import java.util.List;

import com.deblox.dockermod.docs.Page;
import com.deblox.dockermod.docs.PageRun;
import com.deblox.dockermod.lab.Lab;
import org.junit.jupiter.api.AfterEach;

/** A user without root types commands on a laptop, and has new Debian 13 servers. */
abstract class AbstractServersLabTests {

	static final String FUNCTIONS = """
			export PATH=~/dockermod/script:$PATH
			says() { local text; text=$("${@:2}" 2>&1) || true; echo "$text"; [[ $text == *$1* ]]; }
			""";

	/** The lab's CA has the first address of the servers' subnet. */
	static final String LAB_CA = """
			address=$(getent hosts host-a | cut -d' ' -f1)
			ca=${address%.*}.1
			""";

	final Lab lab = Lab.running();

	@AfterEach
	void off() {
		this.lab.run("debian-off");
	}

	static Page.Fence fence(int line, String script) {
		return new Page.Fence(line, "sh", "servers", List.of(), "", script.lines().toList());
	}

	/**
	 * The laptop has the package already, and its user must own the folder of the run.
	 */
	static void run(Page page, List<Page.Fence> fences) throws Exception {
		new PageRun(page, 1800, "sh", "-c",
				"chown -R $(script/cluster laptop id -u) $3 && exec script/cluster laptop \"$@\"", "sh")
			.as((line) -> line.replaceFirst("^(script/package|git pull).*", ""))
			.run(fences);
	}

}
