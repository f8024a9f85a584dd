package com.deblox.dockermod.features.deploys.history;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A deploy that has ended, with the parts of its {@link DeployReport}.
 *
 * @param images the image of each service, as the files name it
 * @param rollbackTo the number of the deploy that it has repeated
 * @param files the text of each of its files, if the client has asked for them
 * @param lostImages the services whose images are gone, so that a rollback to it fails
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Deployed(long number, String time, String by, @Nullable String author, Map<String, String> images,
		@Nullable Long rollbackTo, @Nullable Map<String, String> files, String commit,
		@JsonInclude(JsonInclude.Include.NON_EMPTY) String subject,
		@JsonInclude(JsonInclude.Include.NON_EMPTY) String commitAuthor, Map<String, String> changes, boolean failed,
		@Nullable String error, @Nullable String log, @Nullable Map<String, String> replaced,
		@JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> lostImages,
		@JsonInclude(JsonInclude.Include.NON_EMPTY) List<DeployReport.Finding> findings) {

	/**
	 * Adds the files or the logs only if the client has named the number of this deploy.
	 * @param conceal hides also the secrets that were stored after the deploy
	 * @param lastLines reads the kept logs of the replaced containers
	 */
	public static Deployed of(Deploy deploy, List<String> lostImages, @Nullable Long withFiles, @Nullable Long withLogs,
			UnaryOperator<String> conceal, UnaryOperator<Map<String, String>> lastLines) {
		Map<String, String> images = new TreeMap<>();
		deploy.images().forEach((service, image) -> images.put(service, image.name()));
		DeployReport report = deploy.described();
		DeployReport.Failure failure = report.failure();
		boolean hasLogs = withLogs != null && withLogs == deploy.number();
		return new Deployed(deploy.number(), Instant.ofEpochMilli(deploy.began()).toString(), deploy.by(),
				report.author(), images, deploy.rollbackTo(),
				(withFiles != null && withFiles == deploy.number()) ? deploy.files() : null, report.commit(),
				conceal.apply(deploy.notes().subject()), conceal.apply(deploy.notes().commitAuthor()), report.changes(),
				deploy.state() != Deploy.State.DONE, (failure != null) ? failure.error() : null,
				hasLogs ? conceal.apply(outputOf(deploy)) : null, hasLogs ? logsOf(report, lastLines) : null,
				lostImages, report.findings());
	}

	private static String outputOf(Deploy deploy) {
		return Stream
			.concat(Stream.ofNullable(deploy.failure()).map(DeployReport.Failure::log),
					Stream.of(deploy.notes().output(), deploy.notes().repetition()))
			.filter((part) -> !part.isEmpty())
			.collect(Collectors.joining("\n\n"));
	}

	private static Map<String, String> logsOf(DeployReport report, UnaryOperator<Map<String, String>> lastLines) {
		return report.replaced().isEmpty() ? report.logs() : lastLines.apply(report.replaced());
	}

}
