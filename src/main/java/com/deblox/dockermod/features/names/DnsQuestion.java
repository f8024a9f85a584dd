package com.deblox.dockermod.features.names;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * A DNS message with one question (<a href="https://www.rfc-editor.org/rfc/rfc1035">RFC
 * 1035</a>), and the answers to it. Containers send it, so the parser must expect any
 * bytes.
 *
 * @param name the name, in lower case, without a dot at its end
 * @param type the type of the records
 * @param message the header and the question, as they came
 */
@SuppressWarnings("ArrayRecordComponent")
record DnsQuestion(String name, int type, byte[] message) {

	static final int A = 1;

	static final int PTR = 12;

	static final int MX = 15;

	static final int AAAA = 28;

	/** The longest answer over UDP. A client asks for the rest over TCP. */
	static final int LONGEST_DATAGRAM = 512;

	/** The longest datagram that clients and other servers agree on in practice. */
	static final int LONGEST_EDNS = 4096;

	private static final int LONGEST_MESSAGE = 65_535;

	private static final int HEADER = 12;

	private static final int LONGEST_LABEL = 63;

	private static final int LONGEST_NAME = 255;

	/** The flags that are set in an answer, and in any operation other than a query. */
	private static final int NO_QUERY = 0xf800;

	private static final int RECURSION_DESIRED = 0x0100;

	/** The flags of an authoritative answer from a server that offers recursion. */
	private static final int ANSWER = 0x8480;

	private static final int AUTHORITATIVE = 0x0400;

	private static final int TRUNCATED = 0x0200;

	private static final int RESPONSE_CODE = 0x000f;

	private static final int SERVER_FAILURE = 2;

	private static final int REFUSED = 5;

	/** A record's name, as a pointer to that of the question. */
	private static final short SAME_NAME = (short) (0xc000 | HEADER);

	private static final int RECORD_HEADER = 12;

	private static final short INTERNET = 1;

	/** Reads a message, or returns {@code null} if it is no such question. */
	static @Nullable DnsQuestion read(byte[] message) {
		ByteBuffer bytes = ByteBuffer.wrap(message);
		if (message.length <= HEADER || (bytes.getShort(2) & NO_QUERY) != 0 || bytes.getShort(4) != 1) {
			return null;
		}
		List<String> labels = new ArrayList<>();
		int at = HEADER;
		while (message[at] != 0) {
			int length = Byte.toUnsignedInt(message[at]);
			if (length > LONGEST_LABEL || at + length + 1 >= Math.min(message.length, HEADER + LONGEST_NAME)) {
				return null;
			}
			labels.add(new String(message, at + 1, length, StandardCharsets.ISO_8859_1));
			at += length + 1;
		}
		int end = at + 1 + 2 * Short.BYTES;
		return (end > message.length) ? null : new DnsQuestion(String.join(".", labels).toLowerCase(Locale.ROOT),
				Short.toUnsignedInt(bytes.getShort(at + 1)), Arrays.copyOf(message, end));
	}

	/**
	 * Returns the data of a record with a name, or {@code null} if DNS has no such name.
	 */
	static byte @Nullable [] encode(String name) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		for (String label : name.split("\\.", -1)) {
			if (label.isEmpty() || label.length() > LONGEST_LABEL) {
				return null;
			}
			bytes.write(label.length());
			bytes.writeBytes(label.getBytes(StandardCharsets.ISO_8859_1));
		}
		bytes.write(0);
		return (bytes.size() <= LONGEST_NAME) ? bytes.toByteArray() : null;
	}

	/** Writes a query for the IPv4 addresses of a valid name. */
	static byte[] write(String name) {
		byte[] encoded = Objects.requireNonNull(encode(name));
		ByteBuffer query = ByteBuffer.allocate(HEADER + encoded.length + 2 * Short.BYTES).putShort(4, (short) 1);
		return query.position(HEADER).put(encoded).putShort((short) A).putShort(INTERNET).array();
	}

	/** Whether a message answers a query, and not with a failure of its server. */
	static boolean isAnswer(byte[] message, byte[] query) {
		// the highest bit of the flags is set in an answer
		return message.length >= HEADER && Arrays.equals(message, 0, Short.BYTES, query, 0, Short.BYTES)
				&& flags(message) < 0 && (flags(message) & RESPONSE_CODE) != SERVER_FAILURE;
	}

	static boolean isRefusal(byte[] answer) {
		return (flags(answer) & RESPONSE_CODE) == REFUSED;
	}

	/** Whether the server has the name itself. */
	static boolean isAuthoritative(byte[] answer) {
		return (flags(answer) & (AUTHORITATIVE | RESPONSE_CODE)) == AUTHORITATIVE;
	}

	static boolean hasRecords(byte[] answer) {
		return ByteBuffer.wrap(answer).getShort(6) != 0;
	}

	private static short flags(byte[] message) {
		return ByteBuffer.wrap(message).getShort(2);
	}

	/** Returns a message as it travels over TCP. */
	static byte[] withLength(byte[] message) {
		return ByteBuffer.allocate(Short.BYTES + message.length).putShort((short) message.length).put(message).array();
	}

	/** Returns a refusal, after which Docker asks its next server. */
	byte[] refuse() {
		return write(REFUSED, List.of(), 0);
	}

	/** Returns a failure, by which a neighbour knows that this server cannot tell. */
	byte[] fail() {
		return write(SERVER_FAILURE, List.of(), 0);
	}

	/**
	 * Returns an answer that nobody may cache.
	 * @param records the data of the records, which all have the type of the question
	 */
	byte[] answer(List<byte[]> records, boolean isTcp) {
		int longest = isTcp ? LONGEST_MESSAGE : LONGEST_DATAGRAM;
		int count = 0;
		int length = 0;
		while (count < records.size()
				&& this.message.length + length + RECORD_HEADER + records.get(count).length <= longest) {
			length += RECORD_HEADER + records.get(count++).length;
		}
		return write((count < records.size()) ? TRUNCATED : 0, records.subList(0, count), length);
	}

	private byte[] write(int flags, List<byte[]> records, int length) {
		ByteBuffer answer = ByteBuffer.allocate(this.message.length + length);
		answer.put(this.message).putShort(2, (short) (ANSWER | (answer.getShort(2) & RECURSION_DESIRED) | flags));
		answer.putShort(6, (short) records.size()).putInt(8, 0);
		for (byte[] data : records) {
			answer.putShort(SAME_NAME).putShort((short) this.type).putShort(INTERNET).putInt(0);
			answer.putShort((short) data.length).put(data);
		}
		return answer.array();
	}

}
