package com.deblox.dockermod;

import com.deblox.dockermod.base.settings.StartFailureReporter;
import com.deblox.dockermod.base.shutdown.Restart;
import com.deblox.dockermod.cli.DockerModCommand;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.FilterType;

/**
 * Starts a node, or runs the {@code dockermod} command.
 */
@SpringBootApplication(proxyBeanMethods = false)
@ComponentScan(resourcePattern = DockerModApplication.COMPONENTS,
		excludeFilters = @Filter(type = FilterType.CUSTOM, classes = TypeExcludeFilter.class))
// Spring Boot would read each class of this package, in search of Jackson's mix-ins
@AutoConfigurationPackage(basePackages = "com.deblox.dockermod.app")
public class DockerModApplication {

	/** The files in which Spring looks for beans. To read all would slow down a start. */
	static final String COMPONENTS = "**/{name:.*(?:Configuration|Controller|Errors)}.class";

	/** The size of Java's common pool, in which Hazelcast completes calls. */
	private static final String COMMON_POOL = "java.util.concurrent.ForkJoinPool.common.parallelism";

	/**
	 * The installed command sets this property, so that a wrong option starts no node.
	 */
	private static final String COMMAND = "dockermod.command";

	public static void main(String[] args) {
		if (Boolean.getBoolean(COMMAND) || DockerModCommand.isCommand(args)) {
			System.exit(DockerModCommand.execute(args));
		}
		completeCallsInPool();
		startNode(args);
		HeapTrimmer.start();
	}

	private static void startNode(String[] args) {
		try {
			ConfigurableApplicationContext node = SpringApplication.run(DockerModApplication.class, args);
			node.getBean(Restart.class).allow(() -> {
				node.close();
				startNode(args);
			});
		}
		catch (RuntimeException ex) {
			// Spring has closed the context, and reported the reason
			System.exit(StartFailureReporter.exitStatus());
		}
	}

	/**
	 * On hosts with two CPUs the pool has one thread by default. Hazelcast does not use
	 * such a pool, and starts two threads for each call to a peer instead.
	 */
	private static void completeCallsInPool() {
		if (System.getProperty(COMMON_POOL) == null && Runtime.getRuntime().availableProcessors() <= 2) {
			System.setProperty(COMMON_POOL, "2");
		}
	}

}
