package com.deblox.dockermod.core.tokens;

import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.server.security.SignedToken;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in which a node keeps the revoked tokens, so that they stay revoked when all
 * nodes have stopped. It has a line for each: id, times and caller.
 */
final class RevocationFile {

	private static final Logger logger = LoggerFactory.getLogger(RevocationFile.class);

	private final DurableFile file;

	RevocationFile(DurableFile file) {
		this.file = file;
	}

	/** A damaged line loses only its own token. */
	List<TokenRecord> read() {
		List<TokenRecord> revoked = new ArrayList<>();
		try {
			for (String line : this.file.read()) {
				try {
					revoked.add(parse(line));
				}
				catch (DateTimeException | IllegalArgumentException | IndexOutOfBoundsException ex) {
					warnOfLoss(ex);
				}
			}
		}
		catch (IOException ex) {
			warnOfLoss(ex);
		}
		return revoked;
	}

	private void warnOfLoss(Exception cause) {
		logger.warn("This node cannot read all revoked tokens from {}, and learns them from the other nodes: {}",
				this.file, cause.toString());
	}

	static TokenRecord parse(String line) {
		String[] fields = line.split(" ", -1);
		return new TokenRecord(
				new SignedToken(fields[0], Caller.parse(fields[3]), Instant.parse(fields[1]), Instant.parse(fields[2])),
				true);
	}

	/** The content is on the disk when this returns. */
	void write(Collection<TokenRecord> revoked) {
		if (!this.file.isStored()) {
			logger.warn("This node does not store which tokens are revoked, so they are valid again if all nodes stop: "
					+ "set dockermod.members.remembered");
			return;
		}
		try {
			this.file.writeToDisk(revoked.stream().map(RevocationFile::line).sorted().toList());
		}
		catch (IOException ex) {
			logger.warn(
					"This node cannot write the revoked tokens to {}, so they are valid again if all nodes stop: {}",
					this.file, ex.toString());
		}
	}

	static String line(TokenRecord revoked) {
		SignedToken token = revoked.token();
		return String.join(" ", token.id(), token.issued().toString(), token.expires().toString(),
				token.caller().toText());
	}

}
