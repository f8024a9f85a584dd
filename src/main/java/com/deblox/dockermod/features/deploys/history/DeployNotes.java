package com.deblox.dockermod.features.deploys.history;

import java.util.Objects;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.formats.Transcript;
import com.fasterxml.jackson.annotation.JsonInclude;
import tools.jackson.databind.JsonNode;

/**
 * What only people read about a deploy. Each part can be empty, and nothing verifies the
 * client's. Other versions read these names.
 *
 * @param subject the first line of the commit's message
 * @param output what the client has printed, as for its build, and then the node
 * @param repetition the output of the last deploy that has only repeated this one
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record DeployNotes(String subject, String commitAuthor, String output, String repetition) {

	public static final DeployNotes NONE = new DeployNotes("", "", "", "");

	static final String DROPPED = "[The history has no room for this output any more.]";

	private static final int MOST_BYTES_OF_REPETITION = 8000;

	public DeployNotes {
		subject = Objects.requireNonNullElse(subject, "");
		commitAuthor = Objects.requireNonNullElse(commitAuthor, "");
		output = Objects.requireNonNullElse(output, "");
		repetition = Objects.requireNonNullElse(repetition, "");
	}

	/** Reads the fields of a client. They are not {@link #cleaned} yet. */
	public static DeployNotes read(JsonNode json) {
		return new DeployNotes(json.path("subject").stringValue(""), json.path("commitAuthor").stringValue(""),
				json.path("output").stringValue(""), "");
	}

	/**
	 * Returns plain text within the bounds, without the secrets that a function hides.
	 */
	public DeployNotes cleaned(UnaryOperator<String> conceal) {
		return new DeployNotes(line(this.subject, conceal), line(this.commitAuthor, conceal),
				lines(this.output, Transcript.MOST_BYTES, conceal),
				lines(this.repetition, MOST_BYTES_OF_REPETITION, conceal));
	}

	private static String line(String text, UnaryOperator<String> conceal) {
		return conceal.apply(Transcript.plain(text)).replace('\t', ' ').strip().replaceFirst("^(.{199}).{2,}", "$1…");
	}

	/** A colour can stand in the middle of a secret. */
	private static String lines(String text, int most, UnaryOperator<String> conceal) {
		return conceal.apply(new Transcript(most).add(text).text());
	}

	/** Returns these notes with the commit of others, as a rollback has it. */
	public DeployNotes withCommitOf(DeployNotes other) {
		return new DeployNotes(other.subject, other.commitAuthor, this.output, this.repetition);
	}

	public DeployNotes followedBy(String more) {
		return new DeployNotes(this.subject, this.commitAuthor, new Transcript().add(this.output).add(more).text(),
				this.repetition);
	}

	DeployNotes withRepetition(String text) {
		return new DeployNotes(this.subject, this.commitAuthor, this.output,
				new Transcript(MOST_BYTES_OF_REPETITION).add(text).text());
	}

	DeployNotes withoutOutput() {
		return new DeployNotes(this.subject, this.commitAuthor, DROPPED, "");
	}

	/** Leaves out the texts. */
	@Override
	public String toString() {
		return "DeployNotes";
	}

}
