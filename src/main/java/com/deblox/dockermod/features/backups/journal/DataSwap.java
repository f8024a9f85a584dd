package com.deblox.dockermod.features.backups.journal;

import java.util.List;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.features.backups.plan.HostPart;
import com.deblox.dockermod.features.deploys.extensions.DeployData;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HostVolumes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the restore of a project changes on its hosts. Its JSON is part of the journal of
 * a deploy, which other versions read.
 *
 * @param work the id of its helpers, which ends the name of the volume with the former
 * data
 * @param request the request id in the labels of the volumes that it creates
 * @param used whether services can have added to the restored data
 */
public record DataSwap(String work, String request, String project, String owner, boolean used, List<HostPart> parts) {

	public DataSwap withUse(boolean used) {
		return new DataSwap(this.work, this.request, this.project, this.owner, used, this.parts);
	}

	public List<HostSwap> on(DataHosts hosts) {
		RequestContext context = new RequestContext(Caller.NODE, new RequestId(this.request));
		// a host that is gone for good has taken its data along
		return this.parts.stream()
			.filter((part) -> hosts.nodes().find(new NodeName(part.node())) != null)
			.map((part) -> new HostSwap(this, part,
					new HostVolumes(hosts.open(new NodeName(part.node()), context), this.work)))
			.toList();
	}

	/** Ends the swap of a deploy on all its hosts. */
	public record Settlement(DataHosts hosts) implements DeployData.Settlement {

		@Override
		public void rollBack(JsonNode journal, boolean isLate, Consumer<String> output) {
			// in reverse, because two hosts can share a folder
			read(journal).reversed().forEach((host) -> host.rollBack(isLate || host.swap().used(), output));
		}

		@Override
		public void confirm(JsonNode journal) {
			read(journal).forEach(HostSwap::confirm);
		}

		private List<HostSwap> read(JsonNode journal) {
			return JsonMapper.shared().treeToValue(journal, DataSwap.class).on(this.hosts);
		}

	}

}
