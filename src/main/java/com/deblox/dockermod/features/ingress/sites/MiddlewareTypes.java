package com.deblox.dockermod.features.ingress.sites;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

import com.deblox.dockermod.server.rest.MessageField;
import com.deblox.dockermod.server.web.BadRequests;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The middlewares and options that a proxy may get. Traefik has no command that checks a
 * file, and ignores all of it for one unknown option, so only known ones pass.
 * <p>
 * Some are left out on purpose. {@code forwardAuth} and {@code errors} send requests from
 * the host's network, where they would reach the node's loopback port. {@code usersFile}
 * reads files beside the keys. {@code customRequestHeaders} would show its values to each
 * user whose container names the middleware.
 */
public final class MiddlewareTypes {

	/** Traefik's parser of YAML refuses some other characters. */
	private static final String TEXT = "[ -~]{1,1000}";

	private static final String HEADER = "[A-Za-z][A-Za-z0-9-]{0,99}";

	private static final String PATH = "/[!-~]{1,252}";

	private static final String USER = "[!-9;-~]{1,100}:(\\$2[aby]\\$(0[4-9]|1[0-9])\\$[./A-Za-z0-9]{53}"
			+ "|\\$apr1\\$[./A-Za-z0-9]{1,8}\\$[./A-Za-z0-9]{22})";

	private static final Map<String, List<MessageField>> TYPES = new TreeMap<>();

	static {
		type("basicAuth",
				list("users", "NAME:HASH, as 'htpasswd -nB NAME' prints it", (user) -> user.matches(USER)).asRequired(),
				text("realm", "printable ASCII", TEXT), text("headerField", "the name of a header", HEADER),
				MessageField.flag("removeHeader"));
		type("ipAllowList", list("sourceRange", "addresses or networks, as in 192.0.2.0/24", MiddlewareTypes::isNetwork)
			.asRequired());
		type("rateLimit", number("average").asRequired(), number("burst"),
				text("period", "a time, as in 1s, 5m or 1h", "[1-9][0-9]{0,4}[smh]"));
		type("headers", number("stsSeconds"), MessageField.flag("stsIncludeSubdomains"),
				MessageField.flag("stsPreload"),
				new MessageField("customResponseHeaders", false, "a map from headers to texts in printable ASCII",
						(map) -> map.isObject() && !map.isEmpty()
								&& map.propertyNames().stream().allMatch((name) -> name.matches(HEADER))
								&& map.valueStream().allMatch(isText((value) -> value.matches("|" + TEXT)))));
		type("redirectRegex",
				new MessageField("regex", true, "a regular expression of Go",
						isText((text) -> text.matches(TEXT) && isExpression(text))),
				text("replacement", "printable ASCII", TEXT).asRequired(), MessageField.flag("permanent"));
		type("stripPrefix", list("prefixes", "paths, as in /api", (path) -> path.matches(PATH)).asRequired());
		type("compress");
	}

	private MiddlewareTypes() {
	}

	/**
	 * Says what is wrong with a definition, and how to fix it. It quotes no value, which
	 * could be a password.
	 */
	public static @Nullable String findFlaw(JsonNode definition) {
		String type = String.join(" and ", definition.propertyNames());
		List<MessageField> fields = TYPES.get(type);
		if (fields == null) {
			return "\"" + BadRequests.shown(type) + "\" is no supported type: start it with exactly one of "
					+ String.join(", ", TYPES.keySet());
		}
		JsonNode options = definition.path(type);
		List<String> names = fields.stream().map(MessageField::name).toList();
		if (!options.isObject() || (options.isEmpty() != names.isEmpty())
				|| !names.containsAll(options.propertyNames())) {
			return type + " has missing or unsupported options: "
					+ (names.isEmpty() ? "write " + type + ": {}" : "use " + String.join(", ", names));
		}
		return fields.stream()
			.filter((field) -> (field.required() || options.has(field.name()))
					&& !field.test().test(options.path(field.name())))
			.map((field) -> type + "." + field.name() + " is missing or wrong: it must be " + field.allowed())
			.findFirst()
			.orElse(null);
	}

	/** Whether a definition without a flaw redirects an address to that same address. */
	public static boolean redirectsToItself(JsonNode definition, String address) {
		JsonNode redirect = definition.path("redirectRegex");
		if (redirect.isMissingNode()) {
			return false;
		}
		Matcher matcher = Pattern.compile(redirect.path("regex").asString()).matcher(address);
		try {
			return matcher.find() && address.equals(
					matcher.replaceAll(redirect.path("replacement").asString().replaceAll("\\$\\{(\\d+)}", "\\$$1")));
		}
		catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
			// unlike Go, this library refuses a group that the expression lacks
			return false;
		}
	}

	private static void type(String name, MessageField... fields) {
		TYPES.put(name, List.of(fields));
	}

	private static MessageField text(String name, String allowed, String pattern) {
		return new MessageField(name, false, allowed, isText((text) -> text.matches(pattern)));
	}

	private static MessageField number(String name) {
		return new MessageField(name, false, "a whole number from 1 to " + Integer.MAX_VALUE,
				(value) -> value.isInt() && value.intValue() > 0);
	}

	private static MessageField list(String name, String allowed, Predicate<String> test) {
		return new MessageField(name, false, "a list of " + allowed,
				(list) -> list.isArray() && !list.isEmpty() && list.valueStream().allMatch(isText(test)));
	}

	private static Predicate<JsonNode> isText(Predicate<String> test) {
		return (value) -> value.isString() && test.test(value.stringValue());
	}

	/** Java also reads {@code 10.1} and {@code 010.0.0.1}, which Go refuses. */
	static boolean isNetwork(String text) {
		String[] parts = text.split("/", 2);
		try {
			InetAddress address = InetAddress.ofLiteral(parts[0]);
			boolean isPlain = address.getHostAddress().equals(parts[0]) && !parts[0].contains(":");
			return (isPlain || parts[0].matches("(?=.*:)(:|[0-9A-Fa-f]{1,4}(?![0-9A-Fa-f])){2,16}"))
					&& (parts.length == 1 || (parts[1].matches("0|[1-9][0-9]{0,2}")
							&& Integer.parseInt(parts[1]) <= address.getAddress().length * Byte.SIZE));
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

	private static boolean isExpression(String text) {
		try {
			Pattern.compile(text);
			return true;
		}
		catch (PatternSyntaxException ex) {
			return false;
		}
	}

}
