package com.deblox.dockermod.cli.output;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A table of text, with columns as wide as their widest cell.
 */
public final class Table {

	private static final String GAP = "   ";

	private final List<String[]> rows = new ArrayList<>();

	private final int[] widths;

	public Table(String... headings) {
		this.widths = new int[headings.length];
		row(headings);
	}

	private Table(int columns) {
		this.widths = new int[columns];
	}

	public static Table withoutHeadings(int columns) {
		return new Table(columns);
	}

	public void row(String... cells) {
		// names from other people must not move the cursor
		String[] row = Arrays.stream(cells).map((cell) -> cell.replaceAll("\\p{Cc}", "?")).toArray(String[]::new);
		for (int i = 0; i < row.length; i++) {
			this.widths[i] = Math.max(this.widths[i], row[i].codePointCount(0, row[i].length()));
		}
		this.rows.add(row);
	}

	public void print(LinePrinter out) {
		for (String[] row : this.rows) {
			StringBuilder line = new StringBuilder();
			for (int i = 0; i < row.length; i++) {
				int padding = this.widths[i] - row[i].codePointCount(0, row[i].length());
				line.append(row[i]).repeat(" ", padding).append(GAP);
			}
			out.print(line.toString().stripTrailing());
		}
		out.flush();
	}

}
