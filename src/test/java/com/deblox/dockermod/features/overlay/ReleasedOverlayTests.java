package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.OverlayHost;
import com.deblox.dockermod.core.networks.PathReport;
import com.deblox.dockermod.core.networks.Subnet;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.MissingNode;

import static org.assertj.core.api.Assertions.assertThat;

/** The released labels, messages and stored neighbours of overlays. */
class ReleasedOverlayTests {

	@Test
	void networkKeepsItsLabelsAndAddresses() throws IOException {
		Released.assertLabels("overlay-network", (network) -> Objects.requireNonNull(Overlay.of(network)),
				(overlay, spec) -> {
					overlay.writeLabels(spec);
					overlay.writeSettings(spec);
				});
	}

	@Test
	void messagesKeepTheirFields() throws IOException {
		Released.assertRecord("overlay-report", OverlayReport.class);
		Released.assertRecord("overlay-host", OverlayHost.class);
		Released.assertRecord("path-report", PathReport.class);
	}

	@Test
	void storedNeighbourKeepsItsFields() throws IOException {
		Released.assertRecord("neighbours", Neighbours.Stored.class);
	}

	@Test
	void ledgerKeepsTheAddressOfAService(@TempDir Path folder) throws IOException {
		Subnet subnet = Objects.requireNonNull(Subnet.parse("10.9.0.0/24"));
		Overlay overlay = new Overlay("ab".repeat(32), subnet, subnet, "", 0, false, 0);
		String service = new Applicant("web", new CreateRequest(MissingNode.getInstance())).service();
		for (Sample sample : Released.samples("addresses")) {
			Path file = Files.writeString(folder.resolve("addresses"), sample.written());
			AddressLedger ledger = new AddressLedger(new DurableFile(file));
			assertThat(ledger.choose(overlay, service, Set.of(), Set.of())).isEqualTo("10.9.0.9");
			Files.delete(file);
			ledger.store(Set.of(overlay.id()));
			sample.assertWritten(Files.readString(file));
		}
	}

	@Test
	void networkKeepsItsVxlanNumber() throws IOException {
		Released.assertDerived("vxlan-number", Overlay::number);
	}

	@Test
	void hostKeepsItsEndpoints() throws IOException {
		Released.assertDerived("overlay-endpoints",
				(address) -> String.join(" ", address + ":" + Overlay.WIREGUARD_PORT,
						address + ":" + KernelState.PLAIN_PORT,
						KernelState.inTunnel(address) + ":" + KernelState.INNER_PORT));
	}

}
