package com.deblox.dockermod.core.rights;

import java.util.List;
import java.util.Set;

import com.deblox.dockermod.base.engine.NodeName;

import static org.mockito.Mockito.mock;

/** Gives other packages the real rules for users, for previews. */
public final class UserRules {

	private UserRules() {
	}

	/** Returns them with some folders that users may mount. */
	public static RightsFilter with(List<String> folders) {
		NodeName node = new NodeName("a");
		return new RightsFilter(node, mock(), mock(), new HostPorts(Set.of(), List.of()),
				new UsersProperties(folders, List.of(), List.of(), false, List.of()),
				new UserRequestLimit(node, 128, 4096));
	}

}
