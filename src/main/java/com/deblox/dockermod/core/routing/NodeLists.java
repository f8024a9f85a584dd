package com.deblox.dockermod.core.routing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import com.deblox.dockermod.base.capacity.AnswerBudget;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * The lists of several nodes. Their first items stay in memory, and the others spill to a
 * temporary file. Each list has arrived whole, or its node has failed, so a response can
 * name the missing nodes before it starts. The memory counts in the {@link AnswerBudget}
 * of the thread that creates this. Several threads may receive; then one reads, and
 * closes.
 */
public final class NodeLists implements AutoCloseable {

	/** The bytes that stay in memory. A response that is built from them is a copy. */
	private static final int IN_MEMORY = 2 * 1024 * 1024;

	/** People list containers to clean up a full disk, so more stays in memory then. */
	private static final int WITHOUT_DISK = 16 * 1024 * 1024;

	/** The memory for the place of an item, and for what a merge notes about it. */
	private static final int ITEM = 128;

	/** The most bytes of all items together, which limits the file. */
	private static final long LONGEST = 1024L * 1024 * 1024;

	/** Items in the file count in the budget for this fraction of their size. */
	private static final int DISK_FACTOR = 16;

	private final AnswerBudget.@Nullable Account account = AnswerBudget.current();

	private final Map<NodeName, List<Item>> items = new ConcurrentHashMap<>();

	private final AtomicLong bytes = new AtomicLong();

	private final AtomicLong inMemory = new AtomicLong();

	private final AtomicLong counted = new AtomicLong();

	private final Path folder;

	private final SpillFile file;

	/** A failure of this node, which is no reason to leave out another one. */
	private volatile @Nullable EngineException refusal;

	private List<NodeResponse> responses = List.of();

	private NodeLists(Path folder) {
		this.folder = folder;
		this.file = new SpillFile(folder);
	}

	/** Estimates the memory for a number of containers, at 2 KiB each. */
	static long memoryFor(long containers) {
		return 2 * Math.min(IN_MEMORY, containers * ITEM * DISK_FACTOR) + containers * ITEM;
	}

	/**
	 * Receives lists.
	 * @param folder the folder for the temporary file
	 * @param ask asks the nodes, and passes each response to the function that it gets
	 * @throws EngineException if this node has no room for the lists
	 */
	static NodeLists receive(Path folder, Function<Function<EngineResponse, NodeResponse>, List<NodeResponse>> ask) {
		NodeLists lists = new NodeLists(folder);
		try {
			lists.responses = ask.apply(lists::receive);
			lists.checkRefusal();
			return lists;
		}
		catch (RuntimeException ex) {
			lists.close();
			throw ex;
		}
	}

	private NodeResponse receive(EngineResponse response) {
		if (response.isError()) {
			return NodeResponse.Answered.of(response);
		}
		NodeName node = response.node();
		try (response) {
			List<Item> list = new ArrayList<>();
			JsonArrayReader reader = new JsonArrayReader(response);
			for (List<JsonSlice> block = reader.next(); !block.isEmpty(); block = reader.next()) {
				checkRefusal();
				keep(node, block, list);
			}
			this.items.put(node, list);
			return new NodeResponse.Answered(node, response.status(), response.headers(), new byte[0]);
		}
		catch (JacksonException ex) {
			return new NodeResponse.Failed(node, new EngineException(ErrorCode.ENGINE_BROKE_OFF, node,
					"The Docker engine of " + node + " sent something that is not a list, or only its start", ex));
		}
		catch (IOException ex) {
			return new NodeResponse.Failed(node, EngineException.brokeOff(node, ex));
		}
	}

	private void checkRefusal() {
		EngineException failure = this.refusal;
		if (failure != null) {
			throw failure;
		}
	}

	private void keep(NodeName node, List<JsonSlice> block, List<Item> list) {
		byte[] json = block.getFirst().json();
		int start = block.getFirst().start();
		int end = block.getLast().end();
		try {
			count(Math.max((long) block.size() * ITEM, (end - start) / DISK_FACTOR));
			long total = this.bytes.addAndGet(end - start);
			if (total > LONGEST) {
				throw new EngineException(ErrorCode.ANSWER_TOO_LARGE, null,
						"The list is longer than 1 GiB, the most that a node merges: use a filter, or ask one node");
			}
			long position = (total > IN_MEMORY) ? spill(json, start, end) : -1;
			if (position < 0) {
				this.inMemory.addAndGet(json.length);
				count(2L * (end - start));
			}
			for (JsonSlice item : block) {
				list.add((position < 0) ? new Item(node, json, item.start(), item.end() - item.start())
						: new Item(node, null, position + item.start() - start, item.end() - item.start()));
			}
		}
		catch (EngineException ex) {
			this.refusal = ex;
			throw ex;
		}
	}

	/** Returns the position in the file, or -1 if the bytes must stay in memory. */
	private long spill(byte[] json, int start, int end) {
		try {
			return this.file.append(json, start, end);
		}
		catch (IOException ex) {
			if (this.inMemory.get() + json.length > WITHOUT_DISK) {
				throw noDisk(ex);
			}
			return -1;
		}
	}

	/**
	 * A share holds about 130,000 items. Longer lists count for no more, or lists that
	 * have reserved the whole budget together would all fail before their end.
	 */
	private void count(long memory) {
		long left = AnswerBudget.ONE_SHARE - this.counted.getAndAdd(memory);
		if (this.account != null && left > 0) {
			this.account.add(Math.min(memory, left));
		}
	}

	private EngineException noDisk(IOException cause) {
		return new EngineException(ErrorCode.INTERNAL, null, "This node cannot store a long list in " + this.folder
				+ ": free some space there, use a filter, or ask another node", cause);
	}

	/**
	 * Returns one response for each node. That of a list has no body: see {@link #of}.
	 */
	public List<NodeResponse> responses() {
		return this.responses;
	}

	/** Returns the items of a node in their order; none if the node has failed. */
	public List<Item> of(NodeName node) {
		return this.items.getOrDefault(node, List.of());
	}

	/**
	 * Reads an item.
	 * @throws EngineException if the file cannot be read
	 */
	public JsonSlice read(Item item) {
		byte[] json = item.json;
		try {
			return (json != null) ? new JsonSlice(json, (int) item.position, (int) item.position + item.length)
					: new JsonSlice(this.file.read(item.position, item.length), 0, item.length);
		}
		catch (IOException ex) {
			throw noDisk(ex);
		}
	}

	/** The length of all items together. */
	public long bytes() {
		return this.bytes.get();
	}

	/** Whether the budget has room for a response in one piece. */
	public boolean isShort() {
		return bytes() <= IN_MEMORY;
	}

	@Override
	public void close() {
		this.file.close();
	}

	/** The place of one item of a node's list, in memory or in the file. */
	public static final class Item {

		private final NodeName node;

		private final byte @Nullable [] json;

		private final long position;

		private final int length;

		private Item(NodeName node, byte @Nullable [] json, long position, int length) {
			this.node = node;
			this.json = json;
			this.position = position;
			this.length = length;
		}

		/** Creates an item that no daemon has sent. */
		public static Item of(NodeName node, byte[] json) {
			return new Item(node, json, 0, json.length);
		}

		public NodeName node() {
			return this.node;
		}

	}

}
