package com.deblox.dockermod.features.projectfiles;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.findings.FindingKind.Level;

/** What the checks of a deploy have found, in their order. Not thread-safe. */
public final class Findings {

	private final Map<Fact, Standing> all = new LinkedHashMap<>();

	private final Set<Emptied> emptied = new LinkedHashSet<>();

	/**
	 * Adds a finding.
	 * @param text says what is wrong, and then how to fix it
	 */
	public void report(FindingKind kind, String text) {
		this.all.putIfAbsent(new Fact(kind, text),
				(kind.level() == Level.WARNING) ? Standing.WARNING : Standing.OBJECTION);
	}

	/** Returns a receiver for the texts of one kind. */
	public Consumer<String> of(FindingKind kind) {
		return (text) -> report(kind, text);
	}

	public void addAll(Findings other) {
		other.all.forEach(this.all::putIfAbsent);
		this.emptied.addAll(other.emptied);
	}

	/** Reports that a service would not find its data at a path. */
	public void reportEmptied(Emptied mount, String text) {
		report(FindingKind.EMPTY_STORAGE, text);
		this.emptied.add(mount);
	}

	public Set<Emptied> emptied() {
		return Set.copyOf(this.emptied);
	}

	public boolean has(Fact fact) {
		return this.all.containsKey(fact);
	}

	/** Returns the dangers that count as objections so far. */
	public List<Fact> newDangers() {
		return select(Standing.OBJECTION).filter((fact) -> fact.kind().level() == Level.DANGER).toList();
	}

	/** Notes that the running project has a danger already, which so is no objection. */
	public void markPresent(Fact danger, boolean isAccepted) {
		this.all.replace(danger,
				isAccepted ? Standing.ACCEPTED : danger.kind().isProblem() ? Standing.PROBLEM : Standing.WARNING);
	}

	public Stream<Fact> select(Standing standing) {
		return select(standing::equals);
	}

	private Stream<Fact> select(Predicate<Standing> isWanted) {
		return this.all.entrySet().stream().filter((one) -> isWanted.test(one.getValue())).map(Map.Entry::getKey);
	}

	/** Returns the texts that refuse the deploy, unless its client accepts them. */
	public Set<String> objections() {
		return select(Standing.OBJECTION).map(Fact::text).collect(Collectors.toCollection(LinkedHashSet::new));
	}

	/** Returns the other texts, without the dangers that somebody has accepted before. */
	public Set<String> warnings() {
		return Stream
			.concat(select(Standing.PROBLEM).map((fact) -> fact.text()
					+ " The project has this already, and it is a problem until you fix it, or deploy with --accept "
					+ fact.kind().label() + "."), select(Standing.WARNING).map(Fact::text))
			.collect(Collectors.toCollection(LinkedHashSet::new));
	}

	/** One finding. The same facts always give the same text. */
	public record Fact(FindingKind kind, String text) {
	}

	/** What a finding means for this deploy. */
	public enum Standing {

		OBJECTION, PROBLEM, WARNING, ACCEPTED

	}

	/** A path at which a service has had its data. */
	public record Emptied(String service, String path) {
	}

}
