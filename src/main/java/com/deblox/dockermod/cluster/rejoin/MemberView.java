package com.deblox.dockermod.cluster.rejoin;

import java.util.List;
import java.util.UUID;

import com.deblox.dockermod.cluster.hazelcast.LocalMember;
import com.deblox.dockermod.cluster.membership.Members;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;

/**
 * A member's view of its part of the cluster. Other versions read it as JSON.
 *
 * @param compatibility the settings in which members must agree
 * @param master the address of the oldest member, or empty during a join
 * @param open whether the part accepts members
 * @param members the members if this is the oldest one, which decides on them
 */
record MemberView(String compatibility, Peer self, String master, boolean open, List<Peer> members) {

	static MemberView of(Cluster cluster, LocalMember local) {
		Member self = cluster.getLocalMember();
		Address master = local.master();
		return new MemberView(local.compatibility(), Peer.of(self),
				(master != null) ? Peer.address(master.getHost(), master.getPort()) : "",
				cluster.getClusterState().isJoinAllowed(),
				self.getAddress().equals(master) ? cluster.getMembers().stream().map(Peer::of).toList() : List.of());
	}

	boolean leads() {
		return this.master.equals(this.self.address());
	}

	/**
	 * A member, and its ports.
	 *
	 * @param id changes with each merge
	 */
	record Peer(UUID id, String name, String host, int port, int streamPort) {

		static Peer of(Member member) {
			return new Peer(member.getUuid(), Members.nameOf(member).value(), member.getAddress().getHost(),
					member.getAddress().getPort(), Nodes.streamAddress(member).getPort());
		}

		/** Has the form in which Hazelcast compares the addresses of equal parts. */
		static String address(String host, int port) {
			return "[" + host + "]:" + port;
		}

		String address() {
			return address(this.host, this.port);
		}

	}

}
