package com.deblox.dockermod.cli.domains;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.fuzz.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An env file is refused, or has variables that stay the same in double quotes.
 */
class ProviderVariablesFuzzTarget extends FuzzTarget {

	@Override
	protected boolean check(byte[] input) {
		Map<String, String> variables;
		try {
			variables = ProviderVariables.parse(text(input));
		}
		catch (CommandException ex) {
			return false;
		}
		assertThat(ProviderVariables.parse(variables.entrySet()
			.stream()
			.map((each) -> each.getKey() + "=\"" + each.getValue().replace("\\", "\\\\").replace("\"", "\\\"") + "\"")
			.collect(Collectors.joining("\n")))).isEqualTo(variables);
		return true;
	}

	@Override
	protected List<byte[]> samples() {
		return utf8("# zone\nTOKEN=a$b # note\n", "export KEY='a\nb'\r\nJSON=\"{\\\"a\\\": 1}\"");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("\"", "'", "\\", "\\n", " #", "=", "\n", "\r", "$", "export ");
	}

}
