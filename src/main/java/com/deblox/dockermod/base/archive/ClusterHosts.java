package com.deblox.dockermod.base.archive;

import java.util.List;
import java.util.Map;

/**
 * What a node knows of the hosts whose data backups can have. Its JSON is part of the
 * API.
 *
 * @param daemons the id of each living host's daemon, by the name of its node
 * @param members the daemons of all hosts of the cluster, also of the lost ones
 * @param losses the hosts that the cluster has given up, also if they have returned
 */
public record ClusterHosts(Map<String, String> daemons, List<String> members, List<Loss> losses) {

	/**
	 * One loss of a host.
	 *
	 * @param lost its time, in milliseconds since 1970
	 * @param replaced what has gone on without the host, if that is still gone
	 */
	public record Loss(String dockerInstance, String daemon, long lost, boolean gone, List<BackupSubject> replaced) {
	}

}
