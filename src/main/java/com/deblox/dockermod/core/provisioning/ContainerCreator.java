package com.deblox.dockermod.core.provisioning;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.LogContext;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.core.placement.Assignments;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.Placement;
import com.deblox.dockermod.core.routing.AccessCheck;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import org.jspecify.annotations.Nullable;

/**
 * Creates the containers of an order: assigns them to nodes, and creates them at the same
 * time. A create that has started is finished, even if the client disconnects.
 */
public final class ContainerCreator implements AutoCloseable {

	/** The maximum number of times that an image is copied for one container. */
	private static final int MOST_COPIES = 3;

	private final AccessCheck accessCheck;

	private final Placement placement;

	private final OperationDeadlines deadlines;

	private final ImageSupply.Sources images;

	private final NetworkSupply networks;

	private final SingleCreate single;

	private final Function<CreateOrder, UserOrders.Prepared> preparation;

	private final CreateLimit limit = new CreateLimit();

	/** Creates that wait for a slow daemon must not delay those with a time limit. */
	private final CreateLimit patientLimit = new CreateLimit();

	private final ExecutorService threads = Executors
		.newThreadPerTaskExecutor(Thread.ofVirtual().name("create-", 0).factory());

	public ContainerCreator(AccessCheck accessCheck, Placement placement, OperationDeadlines deadlines,
			ImageSupply.Sources images, NetworkSupply networks, SingleCreate single,
			Function<CreateOrder, UserOrders.Prepared> preparation) {
		this.accessCheck = accessCheck;
		this.placement = placement;
		this.deadlines = deadlines;
		this.images = images;
		this.networks = networks;
		this.single = single;
		this.preparation = preparation;
	}

	/**
	 * Creates the containers of an order.
	 * @return the result for each container, in the order of their numbers
	 * @throws com.deblox.dockermod.base.engine.EngineException if no create has started:
	 * the user may not do this, or no node can take a container
	 */
	public List<NodeResponse> create(CreateOrder order) {
		checkAccess(order);
		UserOrders.Prepared prepared = this.preparation.apply(order);
		return createAll(prepared.order()).stream().map(prepared::warn).toList();
	}

	private List<NodeResponse> createAll(CreateOrder order) {
		try (Assignments assignments = this.placement.assign(order)) {
			SingleCreate.SharedOrder shared = share(order, assignments);
			List<CompletableFuture<NodeResponse>> pending = new ArrayList<>(order.count());
			for (NodeName node : assignments.nodes()) {
				String name = nameOf(order, pending.size() + 1);
				pending.add(CompletableFuture.supplyAsync(() -> create(shared, name, node, assignments), this.threads));
			}
			while (pending.size() < order.count()) {
				pending.add(CompletableFuture.completedFuture(new NodeResponse.Failed(null, assignments.noNode())));
			}
			List<NodeResponse> responses = pending.stream().map(CompletableFuture::join).toList();
			if (responses.stream().noneMatch(NodeResponse::isError)) {
				this.placement.settle(order, assignments);
			}
			return responses;
		}
	}

	/**
	 * Finds out what {@link #create} would do, and creates nothing.
	 * @return the nodes that would get the containers, and the reasons
	 * @throws com.deblox.dockermod.base.engine.EngineException if no node could do it:
	 * the user may not do this, the order is wrong, or the name of a container is in use
	 */
	public CreatePreview preview(CreateOrder order) {
		checkAccess(order);
		CreateOrder prepared = this.preparation.apply(order).order();
		try (Assignments assignments = this.placement.preview(prepared)) {
			return new CreatePreviewer(share(prepared, assignments), assignments, this.single).run();
		}
	}

	private void checkAccess(CreateOrder order) {
		this.accessCheck.check(EngineRequest.of("POST", DockerPath.of("containers", "create"), order.context(),
				this.deadlines.create()));
	}

	private SingleCreate.SharedOrder share(CreateOrder order, Assignments assignments) {
		return new SingleCreate.SharedOrder(order, new ImageSupply(order, this.images),
				this.networks.forOrder(order, this.images.nodes()), assignments.home(),
				new DaemonPings(order, this.images.fanOut()));
	}

	static @Nullable String nameOf(CreateOrder order, int number) {
		return (order.name() == null || order.instances() == null) ? order.name() : order.name() + "-" + number;
	}

	/**
	 * Tries the assigned node first, and then the alternatives, as long as the create
	 * certainly did not happen. If all of them lack the image, the last one of them gets
	 * a copy of it.
	 */
	private NodeResponse create(SingleCreate.SharedOrder shared, @Nullable String name, NodeName assigned,
			Assignments assignments) {
		try (LogContext _ = LogContext.of(shared.order().context().id())) {
			NodeName first = firstResponsive(assigned, shared, assignments);
			NodeResponse response = tryOn(first, shared, name);
			if (!mayTryAnother(shared, response)) {
				return response;
			}
			NodeResponse missing = shared.images().isMissing(response) ? response : null;
			List<NodeName> alternatives = assignments.alternatives(first);
			if (missing != null) {
				// an image that no registry has (built, committed) is on some nodes only
				alternatives = assignments.isSpread() ? List.of() : shared.images().holders(alternatives);
			}
			for (int i = 0; i < alternatives.size() && mayTryAnother(shared, response); i++) {
				if (assignments.reserve(alternatives.get(i))) {
					response = tryOn(alternatives.get(i), shared, name);
					missing = shared.images().isMissing(response) ? response : missing;
				}
			}
			return (missing != null && mayTryAnother(shared, response))
					? createWhereItRuns(shared, name, missing, assignments) : response;
		}
		finally {
			assignments.done(assigned);
		}
	}

	/**
	 * Chooses another node if the daemon of the assigned one hangs at this moment. If all
	 * of them hang, the container waits for the assigned one.
	 */
	static NodeName firstResponsive(NodeName assigned, SingleCreate.SharedOrder shared, Assignments assignments) {
		List<NodeName> alternatives = assignments.alternatives(assigned);
		if (alternatives.isEmpty() || shared.pings().answers(assigned)) {
			return assigned;
		}
		return alternatives.stream()
			.filter((node) -> shared.pings().answers(node) && assignments.reserve(node))
			.findFirst()
			.orElse(assigned);
	}

	private static boolean mayTryAnother(SingleCreate.SharedOrder shared, NodeResponse response) {
		return SingleCreate.isUnavailable(response) || shared.images().isMissing(response);
	}

	/** Goes on to the next node if the image exists only for another platform. */
	private NodeResponse createWhereItRuns(SingleCreate.SharedOrder shared, @Nullable String name, NodeResponse missing,
			Assignments assignments) {
		NodeName node = Objects.requireNonNull(missing.node());
		NodeResponse response = copyAndCreate(shared, name, missing);
		for (NodeName next : assignments.alternatives(node)) {
			if (response.isError() && shared.images().isForeignTo(node) && assignments.reserve(next)) {
				node = next;
				response = tryOn(next, shared, name);
				response = shared.images().isMissing(response) ? copyAndCreate(shared, name, response) : response;
			}
		}
		return response;
	}

	/**
	 * Copies the image to the node that lacks it. The node refuses the copy if a client
	 * has given the name to a newer image meanwhile, and then gets that one.
	 */
	private NodeResponse copyAndCreate(SingleCreate.SharedOrder shared, @Nullable String name, NodeResponse missing) {
		NodeName node = Objects.requireNonNull(missing.node());
		NodeResponse response = missing;
		for (int i = 0; i < MOST_COPIES && shared.images().isMissing(response); i++) {
			if (i > 0) {
				shared.images().forgetCopy(node);
			}
			NodeResponse failure = shared.images().copyTo(node, response);
			if (failure != null) {
				return failure;
			}
			response = tryOn(node, shared, name);
		}
		return shared.images().afterCopy(node, response);
	}

	private NodeResponse tryOn(NodeName node, SingleCreate.SharedOrder shared, @Nullable String name) {
		PermitPool.Permit permit;
		try {
			permit = (shared.isPatient() ? this.patientLimit : this.limit).acquire(node,
					shared.order().context().caller());
		}
		catch (EngineException ex) {
			return new NodeResponse.Failed(node, ex);
		}
		try (permit) {
			// the node can have failed while this create waited
			EngineException unavailable = this.placement.unavailable(node);
			return (unavailable != null) ? new NodeResponse.Failed(node, unavailable)
					: this.single.create(shared, name, node, permit);
		}
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
	}

}
