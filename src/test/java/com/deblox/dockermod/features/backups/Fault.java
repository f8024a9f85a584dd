package com.deblox.dockermod.features.backups;

/**
 * What happens to a call. After a crash, no further one reaches the daemon.
 */
enum Fault {

	CRASH, REFUSAL, LOST_ANSWER

}
