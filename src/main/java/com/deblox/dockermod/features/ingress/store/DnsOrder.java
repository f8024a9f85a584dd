package com.deblox.dockermod.features.ingress.store;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import com.deblox.dockermod.server.rest.MessageField;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.Pem;
import com.deblox.dockermod.server.web.BadRequests;
import org.springframework.web.util.UriUtils;
import tools.jackson.databind.JsonNode;

/**
 * An administrator's order of a certificate through the DNS challenge, which the nodes
 * repeat. Other versions read the names of the components.
 *
 * @param names the domains and wildcards; the first one names the order and its
 * certificate
 * @param provider lego's name of the DNS provider
 * @param variables the provider's credentials and options
 * @param resolvers the name servers that lego asks in place of the host's
 * @param propagationWait the seconds that lego waits in place of checking the records, or
 * 0
 * @param accountKey the key of its own account at the CA as PEM, because the cluster's
 * key is also that of the CA for private names
 */
public record DnsOrder(List<String> names, String provider, Map<String, String> variables, List<String> resolvers,
		int propagationWait, String accountKey) {

	/** The time within which an order must end. */
	public static final Duration TIME = Duration.ofMinutes(20);

	/** The fields of a request. */
	public static final List<MessageField> FIELDS = List.of(MessageField.texts("names").asRequired(),
			MessageField.text("provider").asRequired(), MessageField.object("variables"),
			MessageField.texts("resolvers"),
			MessageField.number("propagationWait", 0, Duration.ofMinutes(10).toSeconds()));

	private static final int LONGEST_VARIABLES = 64 * 1024;

	/**
	 * A shorter value, such as a number of seconds, keeps nothing secret, and is a part
	 * of many messages.
	 */
	private static final int SHORTEST_SECRET = 4;

	/** Reads a request, or refuses it without quoting a variable. */
	public static DnsOrder of(JsonNode body, String accountKey) {
		List<String> names = DockerFormat.texts(body.path("names"))
			.stream()
			.flatMap(DnsOrder::namesIn)
			.distinct()
			.toList();
		check(!names.isEmpty() && names.size() <= SiteAddress.MOST,
				"An order needs from 1 to " + SiteAddress.MOST + " names");
		int wait = body.path("propagationWait").asInt(0);
		check((long) wait * names.size() < TIME.toSeconds(),
				"lego would wait " + wait + " seconds for each of " + names.size()
						+ " names, but an order must end within " + TIME.toMinutes()
						+ " minutes: shorten the wait, or order fewer names");
		String provider = body.path("provider").asString("");
		check(provider.matches("[a-z0-9-]{1,64}"),
				"\"" + BadRequests.shown(provider) + "\" is no name of a DNS provider: use lego's, such as cloudflare");
		List<String> resolvers = DockerFormat.texts(body.path("resolvers"));
		resolvers.forEach((resolver) -> check(resolver.matches("[\\w.:\\[\\]-]{1,260}"), "\""
				+ BadRequests.shown(resolver) + "\" is no name server: write it as in 192.0.2.53 or 192.0.2.53:5353"));
		check(body.path("variables").toString().length() <= LONGEST_VARIABLES,
				"The variables have more than 64 kB: send only those of the provider");
		Map<String, String> variables = new TreeMap<>();
		body.path("variables").forEachEntry((name, value) -> {
			check(name.matches("[A-Za-z_]\\w*") && value.isString() && !value.asString().contains("\0"),
					"A variable is wrong: give each a name of letters, digits and '_', and a text as its value");
			variables.put(name, value.asString());
		});
		return new DnsOrder(names, provider, variables, resolvers, wait, accountKey);
	}

	/** Accepts each spelling that a label does. */
	private static Stream<String> namesIn(String text) {
		List<SiteAddress> addresses;
		try {
			addresses = SiteAddress.parseAll(text);
		}
		catch (IllegalArgumentException ex) {
			throw BadRequests.badRequest("A name is wrong, because " + ex.getMessage()
					+ ": write it as in shop.example.com or *.shop.example.com");
		}
		return addresses.stream().map(SiteAddress::domain);
	}

	private static void check(boolean isRight, String message) {
		if (!isRight) {
			throw BadRequests.badRequest(message);
		}
	}

	public static String newAccountKey() {
		return Pem.of(CertificateAuthority.newKey().getPrivate());
	}

	DnsOrder withNewAccount() {
		return new DnsOrder(this.names, this.provider, this.variables, this.resolvers, this.propagationWait,
				newAccountKey());
	}

	public String name() {
		return this.names.getFirst();
	}

	/**
	 * Replaces the values of variables with their names, also where they are encoded or
	 * split into lines.
	 */
	public static String mask(String text, Map<String, String> variables) {
		Map<String, String> names = new HashMap<>();
		variables.forEach((name, value) -> Stream.concat(Stream.of(value), value.lines())
			.map(String::strip)
			.filter((part) -> part.length() >= SHORTEST_SECRET)
			.flatMap((part) -> Stream.of(part, URLEncoder.encode(part, StandardCharsets.UTF_8),
					UriUtils.encode(part, StandardCharsets.UTF_8), UriUtils.encodePath(part, StandardCharsets.UTF_8),
					part.replace("\\", "\\\\").replace("\"", "\\\"")))
			.forEach((form) -> names.put(form, name)));
		return names.isEmpty() ? text
				: Pattern
					.compile(names.keySet()
						.stream()
						.sorted(Comparator.comparingInt(String::length).reversed())
						.map(Pattern::quote)
						.collect(Collectors.joining("|")))
					.matcher(text)
					.replaceAll((match) -> "[" + names.get(match.group()) + "]");
	}

	/** Never shows the credentials. */
	@Override
	public String toString() {
		return "DnsOrder" + this.names;
	}

}
