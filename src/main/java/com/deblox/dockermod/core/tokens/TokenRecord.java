package com.deblox.dockermod.core.tokens;

import java.time.Instant;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.cluster.membership.CompactFields;
import com.deblox.dockermod.server.security.SignedToken;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;

/**
 * A token that was issued, without the token itself. A record whose id is a person's name
 * revokes all tokens that were issued to that name until then, even unknown ones.
 *
 * @param token the claims of the token
 * @param revoked whether nobody may use it any more
 */
public record TokenRecord(SignedToken token, boolean revoked) {

	/** Separates the name from the rest of a token's id. No name contains it. */
	static final char SEPARATOR = ':';

	/** Separates the id of a share from that of the token that asked for it. */
	static final char OF_SHARE = '.';

	/** Follows the separator in the id of a renewable token. */
	static final String RENEWABLE = "renewable-";

	public TokenRecord {
		// the shared map and the file do not keep the time of a renewal
		token = new SignedToken(token.id(), token.caller(), token.issued(), token.expires());
	}

	/** Returns the random part of a new id. */
	static String randomId() {
		return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong(), 12);
	}

	/**
	 * Whether the holder can renew the token. The id tells that, since a record can come
	 * from a certificate .
	 */
	public boolean isRenewable() {
		return id().contains(SEPARATOR + RENEWABLE) && this.token.caller().share() == null;
	}

	/** Returns the id of the token that created a share, or else the id itself. */
	static String parentOf(String id) {
		int end = id.indexOf(OF_SHARE, id.indexOf(SEPARATOR));
		return (end >= 0) ? id.substring(0, end) : id;
	}

	String id() {
		return this.token.id();
	}

	boolean isOfName() {
		return id().indexOf(SEPARATOR) < 0;
	}

	/** Of two revocations of one name or id, the later one covers more tokens. */
	boolean coversMoreThan(TokenRecord other) {
		return this.revoked && (!other.revoked || this.token.issued().isAfter(other.token.issued())
				|| (this.token.issued().equals(other.token.issued())
						&& this.token.expires().isAfter(other.token.expires())));
	}

	/** The wire format: nodes of other versions read these field names. */
	static final class Serializer implements CompactSerializer<TokenRecord> {

		@Override
		public TokenRecord read(CompactReader reader) {

			return new TokenRecord(new SignedToken(CompactFields.text(reader, "id"),
					Caller.parse(CompactFields.text(reader, "caller")),
					Instant.ofEpochSecond(reader.readInt64("issued")),
					Instant.ofEpochSecond(reader.readInt64("expires"))), reader.readBoolean("revoked"));
		}

		@Override
		public void write(CompactWriter writer, TokenRecord entry) {
			writer.writeString("id", entry.id());
			writer.writeString("caller", entry.token().caller().toText());
			writer.writeInt64("issued", entry.token().issued().getEpochSecond());
			writer.writeInt64("expires", entry.token().expires().getEpochSecond());
			writer.writeBoolean("revoked", entry.revoked());

		}

		@Override
		public String getTypeName() {
			return "dockermod.token";
		}

		@Override
		public Class<TokenRecord> getCompactClass() {
			return TokenRecord.class;
		}

	}

}
