package com.deblox.dockermod.cli.containers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;

/**
 * Turns the options {@code --filter key=value} into query parameters.
 */
final class FilterOptions {

	private final List<Map.Entry<String, String>> values = new ArrayList<>();

	FilterOptions(List<String> filters, List<String> keys) {
		for (String filter : filters) {
			int equals = filter.indexOf('=');
			String key = (equals > 0) ? filter.substring(0, equals) : "";
			// a container can have several labels, but only one of each other property
			if (!keys.contains(key) || (has(key) && !key.equals("label"))) {
				throw new CommandException(ExitStatus.USAGE,
						"--filter is '" + filter + "': use " + String.join("=, ", keys) + "=, each once"
								+ (keys.contains("label") ? ", or label= several times" : ""));
			}
			this.values.add(Map.entry(key, filter.substring(equals + 1)));
		}
	}

	boolean has(String key) {
		return this.values.stream().anyMatch((filter) -> filter.getKey().equals(key));
	}

	DockerPath addTo(DockerPath path) {
		DockerPath filtered = path;
		for (Map.Entry<String, String> filter : this.values) {
			filtered = filtered.with(filter.getKey(), filter.getValue());
		}
		return filtered;
	}

}
