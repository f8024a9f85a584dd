package com.deblox.dockermod.frontends.doctor;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.findings.Check;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.cluster.membership.HostNotice;
import com.deblox.dockermod.cluster.membership.HostNotices;

/**
 * Reports what has happened to hosts: a clone, a rollback to a snapshot, an address
 * change, a failed return to the cluster.
 */
record NoticesCheck(HostNotices notices) implements Check {

	@Override
	public List<Finding> run() {
		return this.notices.all().stream().flatMap(NoticesCheck::describe).toList();
	}

	private static Stream<Finding> describe(HostNotice notice) {
		return switch (notice.kind()) {
			case STATE_UNSAVED -> Stream.of(Finding.error("state", notice.node().value(), notice.what(),
					"If the node stops now, it loses the changes to them, such as revoked tokens and the settings of new containers.",
					notice.fix()));
			case CLONED -> warning("clone", notice,
					"They can run beside their originals, and a request with such a name or id gets 409.");
			case ROLLED_BACK -> warning("snapshot", notice, "Everything since the snapshot is lost on that host.");
			case CONTAINER_LOST -> warning("snapshot", notice, "No host runs them.");
			case ADDRESS_CHANGED -> warning("address", notice, "Clients that use the former address do not reach it.");
			case ADDRESS_LOST -> Stream.of(Finding.error("address", notice.node().value(), notice.what(),
					"No other host reaches this node, and it reaches none.", notice.fix()));
			case APART -> Stream.of(Finding.error("cluster", notice.node().value(), notice.what(),
					"The larger part counts this node as lost, and cannot control its containers.", notice.fix()));
			// these are already in the node's own report
			case NOT_SERVING, NAME_SERVER_DOWN, OTHER -> Stream.empty();
		};
	}

	private static Stream<Finding> warning(String check, HostNotice notice, String why) {
		return Stream.of(Finding.warning(check, notice.node().value(), notice.what(), why, notice.fix()));
	}

}
