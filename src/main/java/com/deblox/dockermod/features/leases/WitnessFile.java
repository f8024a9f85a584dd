package com.deblox.dockermod.features.leases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.storage.DurableFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The file in which a witness keeps one renewal of each term. Tests replace it.
 */
class WitnessFile {

	private static final Logger logger = LoggerFactory.getLogger(WitnessFile.class);

	private final DurableFile file;

	private final Duration lease;

	/**
	 * Uses a file that need not exist yet.
	 * @param lease the usual length of a lease
	 */
	WitnessFile(DurableFile file, Duration lease) {
		this.file = file;
		this.lease = lease;
	}

	/**
	 * Reads the stored renewals. {@link LeaseRenewal#unknown} stands for the promises
	 * that the file may lack.
	 */
	List<LeaseRenewal> read() {
		Path path = this.file.path();
		if (path == null || Files.notExists(path)) {
			return List.of(LeaseRenewal.unknown((path != null) ? this.lease : LeaseProperties.PLANNED));
		}
		try {
			List<LeaseRenewal> renewals = new ArrayList<>();
			for (String line : Files.readAllLines(path)) {
				LeaseRenewal renewal = JsonMapper.shared().readValue(line, LeaseRenewal.class);
				if (renewal == null) {
					throw new IOException("A line has no lease");
				}
				renewals.add(renewal);
			}
			return renewals;
		}
		catch (IOException | JacksonException ex) {
			logger.warn("{} cannot be read, so this node names no holders of leases for two minutes: {}", path,
					ex.toString());
			return List.of(LeaseRenewal.unknown(LeaseProperties.PLANNED));
		}
	}

	/** The renewals survive a power failure when this returns. */
	void write(List<LeaseRenewal> renewals) throws IOException {
		this.file.writeToDisk(renewals.stream().map(JsonMapper.shared()::writeValueAsString).toList());
	}

}
