package com.deblox.dockermod.scale;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The figures for each size of the cluster, and a straight line through each row.
 */
final class GrowthTable {

	private static final List<Integer> FORECASTS = List.of(200, 1000);

	private static final List<String> GROUPS = List.of("containers", "join", "loss", "return", "check", "idle",
			"memory");

	private final List<Integer> sizes = new ArrayList<>();

	private final Map<String, Map<Integer, Double>> rows = new LinkedHashMap<>();

	void addSize(int size) {
		this.sizes.add(size);
	}

	/** Adds a figure for the last size. NaN stands for none. */
	void add(String row, double value) {
		Map<Integer, Double> values = this.rows.computeIfAbsent(row, (name) -> new TreeMap<>());
		if (!Double.isNaN(value)) {
			values.put(this.sizes.getLast(), value);
		}
	}

	void print() {
		List<String> headings = new ArrayList<>();
		this.sizes.forEach((size) -> headings.add(size.toString()));
		headings.add("+1 node");
		FORECASTS.forEach((size) -> headings.add(size + "?"));
		Out.row("nodes", headings);
		for (String group : GROUPS) {
			this.rows.forEach((name, values) -> {
				if (name.startsWith(group)) {
					Out.row(name, cells(values));
				}
			});
		}
		Out.line(
				"""
						The last three columns continue a straight line through the row, with as many containers a node.
						One more node joins the cluster of each size, is killed, and returns. Each counts for 35 s, less the idle usage.
						Bytes are what the kernel received from other nodes: encrypted, and with the headers of TCP and IP.
						Processor time leaves out Java's compilers, except for the new node, and includes the check of the index.
						A lab host has a real engine without containers. It and the node with containers are separate processes.""");
	}

	private List<String> cells(Map<Integer, Double> values) {
		List<String> cells = new ArrayList<>();
		this.sizes.forEach((size) -> cells.add(Out.number(values.getOrDefault(size, Double.NaN))));
		double meanSize = values.keySet().stream().mapToInt(Integer::intValue).average().orElse(Double.NaN);
		double meanValue = values.values().stream().mapToDouble(Double::doubleValue).average().orElse(Double.NaN);
		double covariance = 0;
		double variance = 0;
		for (Map.Entry<Integer, Double> point : values.entrySet()) {
			covariance += (point.getKey() - meanSize) * (point.getValue() - meanValue);
			variance += Math.pow(point.getKey() - meanSize, 2);
		}
		double slope = covariance / variance;
		cells.add(Out.number(slope));
		// no cost falls with the size, so a falling line is noise
		FORECASTS.forEach((size) -> cells.add(Out.number(meanValue + Math.max(0, slope) * (size - meanSize))));
		return cells;
	}

}
