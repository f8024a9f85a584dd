package com.deblox.dockermod.server.observability;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;

/**
 * Collects the objects that one request is about. A front end mentions each one before it
 * changes it, because the index forgets a removed object. Not thread-safe.
 */
public final class RequestSubjects {

	private final Caller caller;

	private final BooleanSupplier isChanging;

	private final List<Mention> mentions = new ArrayList<>();

	private SubjectIndex index;

	RequestSubjects(SubjectIndex index, Caller caller, BooleanSupplier isChanging) {
		this.index = index;
		this.caller = caller;
		this.isChanging = isChanging;
	}

	/**
	 * Adds an object. Only a change looks it up at once, so that reads cost nothing.
	 * @param reference its name or its id, as the client wrote it; an empty one is
	 * ignored
	 */
	public void add(Subject.Kind kind, String reference) {
		if (!reference.isEmpty()) {
			this.mentions.add(new Mention(kind, reference,
					this.isChanging.getAsBoolean() ? this.index.find(kind, reference, this.caller) : List.of(), null));
		}
	}

	/** Adds the containers of a project, or else the container with this name. */
	public void addProjectOrContainer(String name) {
		add(this.index.find(Subject.Kind.PROJECT, name, this.caller).isEmpty() ? Subject.Kind.CONTAINER
				: Subject.Kind.PROJECT, name);
	}

	/**
	 * Adds an object that the index cannot know.
	 */
	public void add(Subject subject) {
		this.mentions.add(new Mention(subject.kind(), subject.name(), List.of(subject), null));
	}

	/** Adds the container that was added last again, under another name. */
	public void addNewName(String name) {
		if (!this.mentions.isEmpty() && !name.isEmpty()) {
			Mention last = this.mentions.getLast();
			this.mentions
				.add(new Mention(last.kind(), last.reference(), last.found(), DockerFormat.withoutSlash(name)));
		}
	}

	/**
	 * Prepares for a prune, which names its objects only after their removal.
	 */
	public void expectRemovals(Subject.Kind kind) {
		this.index = this.index.snapshot(kind, this.caller);
	}

	/**
	 * Returns the objects, each once.
	 * @param node the node whose daemon answered, or {@code null} for none or several
	 */
	List<Subject> resolve(@Nullable NodeName node) {
		Set<Subject> subjects = new LinkedHashSet<>();
		for (Mention mention : this.mentions) {
			List<Subject> found = mention.found().isEmpty()
					? this.index.find(mention.kind(), mention.reference(), this.caller) : mention.found();
			if (mention.kind() == Subject.Kind.PROJECT) {
				subjects.addAll(found.isEmpty() ? List.of(mention.unknown()) : found);
			}
			else {
				Subject one = choose(found, node, mention);
				subjects.add((mention.newName() != null) ? one.withName(mention.newName()) : one);
			}
		}
		return List.copyOf(subjects);
	}

	/** The audit must not blame a user for an object that only has the same name. */
	private static Subject choose(List<Subject> found, @Nullable NodeName node, Mention mention) {
		List<Subject> there = found.stream()
			.filter((subject) -> node != null && subject.node().equals(node.value()))
			.toList();
		List<Subject> candidates = there.isEmpty() ? found : there;
		return (candidates.stream().map((subject) -> subject.id() + "/" + subject.owner()).distinct().count() == 1)
				? candidates.getFirst() : mention.unknown();
	}

	/**
	 * A reference to an object.
	 *
	 * @param reference its name or its id
	 * @param found the objects that the index had for it before the change
	 * @param newName the name that the request gives to it, or {@code null}
	 */
	private record Mention(Subject.Kind kind, String reference, List<Subject> found, @Nullable String newName) {

		Subject unknown() {
			String id = this.reference.replaceFirst("^sha256:", "");
			boolean isId = this.kind == Subject.Kind.CACHE || (this.kind != Subject.Kind.VOLUME
					&& id.length() >= DockerFormat.SHORT_ID && DockerFormat.isIdOrBeginning(id));
			if (isId) {
				return Subject.of(this.kind, "", id);
			}
			// other references can have a node or an owner as a prefix
			return Subject.of(this.kind, (this.kind == Subject.Kind.IMAGE) ? this.reference
					: this.reference.substring(this.reference.lastIndexOf('/') + 1), "");
		}

	}

}
