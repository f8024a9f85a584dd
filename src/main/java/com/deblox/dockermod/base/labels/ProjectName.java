package com.deblox.dockermod.base.labels;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * Names a compose project. Projects of several owners can have the same name, and have
 * nothing in common.
 * <p>
 * The administrators are an empty string here and in stored records, no label on a Docker
 * object, and {@code -} for people. Only this class converts between the three.
 *
 * @param owner a user, a group after {@code @}, or {@link #ADMINISTRATORS}
 * @param name empty for an object outside any project
 */
public record ProjectName(String owner, String name) {

	public static final String ADMINISTRATORS = "";

	private static final String TYPED = "-";

	/** Takes the owner as a label or the index has it. */
	public static ProjectName of(@Nullable String owner, String name) {
		return new ProjectName(ownerOfLabel(owner), name);
	}

	/** Reads a {@link #key()}. */
	public static ProjectName ofKey(String key) {
		int slash = key.indexOf('/');
		return new ProjectName(key.substring(0, Math.max(0, slash)), key.substring(slash + 1));
	}

	public static String ownerOfLabel(@Nullable String label) {
		return Objects.requireNonNullElse(label, ADMINISTRATORS);
	}

	public static @Nullable String labelOf(String owner) {
		return owner.isEmpty() ? null : owner;
	}

	/** Reads an owner as people type it after {@code --owner}. */
	public static String readOwner(String typed) {
		return typed.equals(TYPED) ? ADMINISTRATORS : typed;
	}

	/** Writes an owner as people type it after {@code --owner}. */
	public static String writeOwner(String owner) {
		return owner.isEmpty() ? TYPED : owner;
	}

	/** Names an owner in a sentence. */
	public static String describeOwner(String owner) {
		return owner.isEmpty() ? "the administrators" : owner;
	}

	/** Tells a client how to choose one of some owners. */
	public static String askForOwner(List<String> owners) {
		return owners.stream()
			.map((owner) -> "--owner " + writeOwner(owner))
			.collect(Collectors.joining(" or ", "add ", ""));
	}

	public boolean isOfAdministrators() {
		return this.owner.isEmpty();
	}

	/**
	 * Returns {@code owner/name}, or only the name for the administrators. The index,
	 * claims and journals have this string, so it never changes.
	 */
	public String key() {
		return (isOfAdministrators() || this.name.isEmpty()) ? this.name : this.owner + "/" + this.name;
	}

	/** Returns the words with which anybody names it to a command, after {@code -p}. */
	public String asArguments() {
		return isOfAdministrators() ? this.name : this.name + " --owner " + this.owner;
	}

}
