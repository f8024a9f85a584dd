package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.backups.ShopData;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.SavedProject;

import static org.assertj.core.api.Assertions.assertThat;

/** One restore of a {@link Shop}, which watches what data its running containers see. */
final class ShopRestore {

	private static final ProjectLayout LAYOUT = Shop.running().history.of(Shop.ID).getFirst().layout();

	private static final String ORDER = " and an order";

	final DeployHost host;

	final ShopData.Restore data;

	/** The version of the archive. */
	final String wanted;

	/** The version that has run before, or an empty string. */
	final String today;

	Shop shop;

	private final List<String> todaysData;

	private final Set<String> mismatches = ConcurrentHashMap.newKeySet();

	/** The data to which the restored site has added. */
	private final List<String> orders = new CopyOnWriteArrayList<>();

	private ShopRestore(Shop shop, String today, String wanted, ShopData.Restore data) {
		this.shop = shop;
		this.host = shop.host;
		this.today = today;
		this.wanted = wanted;
		this.data = data;
		this.todaysData = ShopData.SOURCES.stream().map(this.host.data::read).toList();
		this.host.observer = () -> this.host.containers()
			.stream()
			.filter(ContainerDetails::isRunning)
			.forEach(this::observe);
	}

	static ShopRestore of(Kind kind) {
		return switch (kind) {
			case START, START_WITH_SEVERAL -> start(kind);
			case REPLACE -> replace("0");
			case REPLACE_THAT_FAILS -> replace("BAD");
			case UNDO -> undo(replace("0"));
		};
	}

	private static ShopRestore start(Kind kind) {
		Shop shop = Shop.checkedOut("site.conf");
		EngineClient client = new EngineClient(shop.host, Requests.ORIGIN);
		return new ShopRestore(shop, "", "1", shop.host.data.unpack(archiveOf(shop, "1"), true,
				(kind == Kind.START) ? null : () -> client.list().forEach((row) -> client.remove(row.id()))));
	}

	private static ShopRestore replace(String version) {
		Shop shop = Shop.running();
		ShopData.SOURCES.forEach((source) -> shop.host.data.write(source, ShopData.contentOf(source, "1")));
		return new ShopRestore(shop, "1", version, shop.host.data.unpack(archiveOf(shop, version), true, null));
	}

	private static UnaryOperator<String> archiveOf(Shop shop, String version) {
		return (source) -> shop.files(version)
			.getOrDefault(source.replace(ShopData.FOLDER, ""),
					ShopData.contentOf(source, version.toLowerCase(Locale.ROOT)));
	}

	private static ShopRestore undo(ShopRestore first) {
		assertThat(first.run().error()).isNull();
		first.data.removeArchive();
		return new ShopRestore(first.shop, first.wanted, first.today,
				first.host.data.unpack(first.data::former, false, null));
	}

	/** Only a database that loads its dump may see a part of its data. */
	private void observe(ContainerDetails container) {
		String version = container.label(Labels.CONFIG_HASH).toLowerCase(Locale.ROOT);
		boolean isSite = container.label(Labels.SERVICE).equals("web");
		boolean isRestored = !version.equals(this.today);
		for (String source : isSite ? ShopData.SOURCES : ShopData.sourcesOf(container)) {
			String seen = this.host.data.read(source);
			String whole = ShopData.contentOf(source, version);
			if (!seen.startsWith(whole) && (isSite || !isRestored || !whole.startsWith(seen))) {
				this.mismatches.add(container.name() + " of " + version + " has run on '" + seen + "'");
			}
			if (isSite && isRestored && !source.equals(ShopData.DATABASE) && seen.equals(whole)) {
				this.host.data.write(source, seen + ORDER);
				this.orders.add(seen + ORDER);
			}
		}
	}

	ProjectStarts.Outcome run() {
		try {
			return this.shop.starts.restore(Shop.ID, new SavedProject("shop", "", LAYOUT, this.shop.files(this.wanted)),
					Map.of(), this.data, (line) -> {
					}, Requests.ORIGIN);
		}
		catch (DaemonError | EngineException ex) {
			return new ProjectStarts.Outcome(false, ex.toString(), List.of());
		}
	}

	/**
	 * Returns the version that runs on its own data, or an empty string if nothing is
	 * left.
	 */
	String checkWhole(String when) {
		checkNothingLost(when);
		assertThat(this.host.data.helpers()).as(when).isEmpty();
		String version = this.host.containers().isEmpty() ? "" : this.shop.checkWhole(when);
		if (version.equals(this.today)) {
			assertThat(ShopData.SOURCES).as(when).map(this.host.data::read).isEqualTo(this.todaysData);
		}
		else {
			assertThat(ShopData.SOURCES).as("for --undo at " + when).map(this.data::former).isEqualTo(this.todaysData);
		}
		if (version.isEmpty()) {
			assertThat(this.host.data.volumes()).as(when).allMatch((name) -> name.startsWith("shop.unfinished"));
		}
		return version;
	}

	void checkNothingLost(String when) {
		this.host.observer.run();
		assertThat(this.mismatches).as(when).isEmpty();
		assertThat(this.orders).as(when).isSubsetOf(this.host.data.contents());
		assertThat(this.shop.history.unfinished()).as(when).isEmpty();
		assertThat(this.shop.node.all()).as(when).isEmpty();
	}

	/** The option of the restore, and what it meets. */
	enum Kind {

		START,

		/** Several services have data, so that of the others stays if a dump fails. */
		START_WITH_SEVERAL,

		REPLACE,

		/** The restored site does not become healthy. */
		REPLACE_THAT_FAILS,

		UNDO

	}

}
