package com.deblox.dockermod.core.streams;

import tools.jackson.core.io.JsonStringEncoder;

/**
 * Writes a line of JSON, field by field. Thousands of lines come each second, so it
 * builds no JSON tree.
 */
public final class JsonLine {

	private final StringBuilder text = new StringBuilder(256).append('{');

	public JsonLine with(String name, String value) {
		key(name).append('"');
		JsonStringEncoder.getInstance().quoteAsString(value, this.text);
		this.text.append('"');
		return this;
	}

	public JsonLine with(String name, long value) {
		key(name).append(value);
		return this;
	}

	/**
	 * Adds a flag only if it is set.
	 */
	public JsonLine flag(String name, boolean value) {
		if (value) {
			key(name).append(true);
		}
		return this;
	}

	public JsonLine with(String name, double value) {
		key(name).append(Math.round(value * 10) / 10.0);
		return this;
	}

	public JsonLine with(String name, boolean value) {
		key(name).append(value);
		return this;
	}

	private StringBuilder key(String name) {
		if (this.text.length() > 1) {
			this.text.append(',');
		}
		return this.text.append('"').append(name).append("\":");
	}

	public JsonLine with(Part part) {
		part.addTo(this);
		return this;
	}

	/**
	 * Closes the object, and returns the line with its line feed.
	 */
	public String line() {
		return this.text.append("}\n").toString();
	}

	/**
	 * Fields that belong together.
	 */
	@FunctionalInterface
	public interface Part {

		void addTo(JsonLine line);

	}

}
