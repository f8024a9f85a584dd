package com.deblox.dockermod.cluster.membership;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.cluster.discovery.HazelcastSettings;
import com.deblox.dockermod.cluster.discovery.OldestRelease;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.MemberAttributeConfig;

/**
 * Something that a node can do, and that the {@link OldestRelease} cannot. Each node
 * publishes these names, so they never change.
 */
public enum Capability {

	/** The check of a branch takes the objections to accept. */
	GIT_ACCEPT,

	/** It notes the replicas of deployed projects that somebody stops or removes. */
	ENDED_REPLICAS;

	static final Set<Capability> ALL = Set.of(values());

	private static final String OWN = Stream
		.concat(OldestRelease.CAPABILITIES.stream(), Stream.of(values()).map(Capability::name))
		.collect(Collectors.joining(","));

	static void publish(MemberAttributeConfig attributes) {
		attributes.setAttribute(HazelcastSettings.CAPABILITIES, OWN);
	}

	static Set<Capability> of(Member member) {
		String published = Objects.requireNonNullElse(member.getAttribute(HazelcastSettings.CAPABILITIES), "");
		if (published.equals(OWN)) {
			return ALL;
		}
		// a newer node also publishes names that this one does not know
		List<String> names = List.of(published.split(",", -1));
		return ALL.stream().filter((each) -> names.contains(each.name())).collect(Collectors.toUnmodifiableSet());
	}

}
