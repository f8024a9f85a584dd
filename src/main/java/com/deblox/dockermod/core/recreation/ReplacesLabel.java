package com.deblox.dockermod.core.recreation;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Describes a replaced container. The new container has this record in its label
 * {@link Labels#REPLACES}. After a crash, nothing else tells which of the two should run.
 *
 * @param id the id of the old container
 * @param name the name that the new container takes over
 * @param runs whether the old container ran
 * @param oldPolicy the restart policy of the old container
 * @param followers the ids of the running containers that use the old one, and stop
 * before it. Older nodes neither write nor read them
 */
public record ReplacesLabel(String id, String name, boolean runs, JsonNode oldPolicy, JsonNode newPolicy,
		List<String> followers) {

	/** Writes the label into the spec of the new container. */
	public void write(ObjectNode spec) {
		ObjectNode label = JsonNodeFactory.instance.objectNode()
			.put("id", this.id)
			.put("name", this.name)
			.put("runs", this.runs);
		label.set("old", this.oldPolicy);
		label.set("new", this.newPolicy);
		this.followers.forEach((follower) -> label.withArrayProperty("followers").add(follower));
		spec.withObject("/Labels").put(Labels.REPLACES, label.toString());
	}

	/**
	 * Reads the label. A user or an image can write one, too. So it counts only between
	 * two containers of one owner that have one name but for the ending, which only an
	 * update gives. The label of the old one cannot have the id of the new one.
	 * @return the record, or {@code null} if there is none, or the old container is gone
	 */
	public static @Nullable ReplacesLabel of(ContainerDetails container, EngineClient client) {
		String label = container.label(Labels.REPLACES);
		if (label.isEmpty()) {
			return null;
		}
		try {
			JsonNode json = JsonMapper.shared().readTree(label);
			ReplacesLabel written = new ReplacesLabel(json.path("id").asString(""), json.path("name").asString(""),
					json.path("runs").asBoolean(), json.path("old"), json.path("new"),
					json.path("followers").valueStream().map((id) -> id.asString("")).toList());
			// a text such as ".." cannot be part of a request
			ContainerDetails old = written.id.matches("[\\w-]{1,64}") ? client.find(written.id) : null;
			boolean isTrue = old != null && old.id().equals(written.id) && written.isNameOf(old)
					&& written.isNameOf(container) && old.owner().equals(container.owner());
			return isTrue ? written : null;
		}
		catch (JacksonException ex) {
			return null;
		}
	}

	private boolean isNameOf(ContainerDetails container) {
		String actual = container.name();
		return TemporaryName.original(actual).equals(this.name) && !actual.equals(TemporaryName.MOVED.of(this.name));
	}

}
