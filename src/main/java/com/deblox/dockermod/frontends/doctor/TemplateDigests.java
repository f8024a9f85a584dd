package com.deblox.dockermod.frontends.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.core.templates.Templates;

/**
 * Digests of a node's templates, to compare them between nodes.
 *
 * @param byName the digest of each valid template
 * @param unreadable a sentence for each other one
 */
record TemplateDigests(Map<String, String> byName, List<String> unreadable) {

	private static final int DIGITS = 16;

	private static final int MAX_TEMPLATES = 1000;

	static TemplateDigests of(Templates templates) {
		Map<String, String> byName = new TreeMap<>();
		List<String> unreadable = new ArrayList<>();
		try {
			for (String name : templates.names().stream().limit(MAX_TEMPLATES).toList()) {
				try {
					byName.put(name, Sha256.hex(templates.get(name).toString()).substring(0, DIGITS));
				}
				catch (EngineException ex) {
					unreadable.add(ex.getMessage());
				}
			}
		}
		catch (EngineException ex) {
			unreadable.add(ex.getMessage());
		}
		return new TemplateDigests(byName, unreadable);
	}

}
