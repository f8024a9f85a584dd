package com.deblox.dockermod.frontends.actions;

import java.io.IOException;
import java.io.OutputStream;

import com.deblox.dockermod.base.capacity.AnswerBudget;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.core.routing.ListMerger;
import com.deblox.dockermod.core.routing.NodeLists;

/**
 * A reply with a merged list that is written as the client reads it. It can be used once,
 * and then closes the lists.
 */
public final class LongReply {

	private static final int MEGABYTE = 1024 * 1024;

	/** A message needs this many times its size in memory until it is sent. */
	private static final int COPIES = 4;

	private static final long LONGEST_MESSAGE = Runtime.getRuntime().maxMemory() / 6;

	private final JsonBuffer start;

	private final NodeLists lists;

	private final JsonBuffer end;

	/** Creates a reply from the lists, and the JSON before and after their items. */
	LongReply(JsonBuffer start, NodeLists lists, JsonBuffer end) {
		this.start = start;
		this.lists = lists;
		this.end = end;
	}

	void writeTo(OutputStream out) throws IOException {
		try {
			this.start.writeTo(out);
			new ListMerger(this.lists).items().transferTo(out);
			this.end.writeTo(out);
		}
		finally {
			this.lists.close();
		}
	}

	/**
	 * Builds the reply in one piece.
	 * @throws EngineException if this node has no memory for that
	 */
	byte[] toBytes() {
		try {
			long bytes = this.lists.bytes();
			if (!this.lists.isShort()) {
				if (bytes > LONGEST_MESSAGE) {
					throw new EngineException(ErrorCode.ANSWER_TOO_LARGE, null,
							"The list has " + bytes / MEGABYTE + " MB, and a reply on the message bus at most "
									+ LONGEST_MESSAGE / MEGABYTE + " MB: use a filter, or send the action over HTTP");
				}
				AnswerBudget.reserve(COPIES * bytes);
			}
			JsonBuffer out = new JsonBuffer(
					(int) Math.min(Integer.MAX_VALUE, this.start.size() + bytes + bytes / 8 + this.end.size()));
			new ListMerger(this.lists).items().writeAll(out.raw(this.start.toByteArray()));
			return out.raw(this.end.toByteArray()).toByteArray();
		}
		finally {
			this.lists.close();
		}
	}

}
