package com.deblox.dockermod.features.limits;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.settings.WrongSettingException;

/**
 * The limits of each owner, from the settings. Thread-safe.
 */
final class Limits {

	private static final String PREFIX = "dockermod.limits.";

	private static final String UNLIMITED = "unlimited";

	private static final Pattern PERCENT = Pattern.compile("([1-9]\\d{0,2}) ?%");

	private final Map<Limit, Amount> general;

	private final Map<String, Map<Limit, Amount>> ofOwners = new TreeMap<>();

	/**
	 * Reads the settings, each by the last part of its name.
	 * @throws WrongSettingException if a name or a value is wrong
	 */
	Limits(Map<String, String> general, Map<String, Map<String, String>> users,
			Map<String, Map<String, String>> groups) {
		this.general = read(PREFIX, general);
		users.forEach((user, own) -> this.ofOwners.put(user, read(PREFIX + "users." + user + ".", own)));
		groups.forEach(
				(group, own) -> this.ofOwners.put(Caller.GROUP + group, read(PREFIX + "groups." + group + ".", own)));
	}

	private static Map<Limit, Amount> read(String prefix, Map<String, String> settings) {
		Map<Limit, Amount> amounts = new EnumMap<>(Limit.class);
		settings.forEach((key, text) -> {
			// the name of an environment variable has no dash
			Limit limit = Stream.of(Limit.values())
				.filter((each) -> each.key().replace("-", "").equalsIgnoreCase(key.replaceAll("[-_.]", "")))
				.findFirst()
				.orElseThrow(() -> new WrongSettingException(prefix + key + " is not a setting: use "
						+ Stream.of(Limit.values()).map(Limit::key).collect(Collectors.joining(", "))
						+ ". Write a name with a dot in brackets, as in \"[alice.smith]\""));
			amounts.put(limit, amount(limit, text.strip(), prefix + key));
		});
		return amounts;
	}

	private static Amount amount(Limit limit, String text, String setting) {
		boolean isDefault = limit == Limit.CONTAINER_MEMORY || limit == Limit.CONTAINER_PROCESSORS;
		Matcher percent = PERCENT.matcher(text);
		if (limit == Limit.MEMORY && percent.matches()) {
			return new Amount(Long.parseLong(percent.group(1)), true);
		}
		if (!isDefault && text.equalsIgnoreCase(UNLIMITED)) {
			return Amount.NONE;
		}
		long amount = limit.parse(text);
		if (amount < 0) {
			throw new WrongSettingException(setting + " is '" + text + "': use " + limit.allowed()
					+ ((limit == Limit.MEMORY) ? ", or a part, as in 25%" : "")
					+ (isDefault ? "" : ", or " + UNLIMITED));
		}
		return new Amount(amount, false);
	}

	/**
	 * Returns the limits of an owner.
	 * @param owner a user, or a group after {@code @}
	 * @param clusterMemory returns the memory of all hosts
	 * @return the amount of each limit that applies
	 */
	Map<Limit, Long> of(String owner, LongSupplier clusterMemory) {
		Map<Limit, Long> limits = new EnumMap<>(Limit.class);
		amountsOf(owner).forEach((limit, amount) -> limits.put(limit,
				amount.isPercent() ? clusterMemory.getAsLong() / 100 * amount.value() : amount.value()));
		return limits;
	}

	private Map<Limit, Amount> amountsOf(String owner) {
		Map<Limit, Amount> amounts = new EnumMap<>(this.general);
		amounts.putAll(this.ofOwners.getOrDefault(owner, Map.of()));
		amounts.values().removeIf(Amount.NONE::equals);
		return amounts;
	}

	/** Whether the nodes must add up what an owner uses. */
	boolean counts(String owner) {
		return !Collections.disjoint(amountsOf(owner).keySet(), Limit.SUMS);
	}

	/** Whether the nodes must add up what any owner uses. */
	boolean countsAnybody() {
		return countsEverybody() || this.ofOwners.keySet().stream().anyMatch(this::counts);
	}

	/** Whether an owner without settings of its own has limits. */
	boolean countsEverybody() {
		return counts("");
	}

	/** Returns a text that is equal on nodes with equal limits; empty without limits. */
	String digest() {
		return countsAnybody() ? Sha256.base64((this.general + " " + this.ofOwners).getBytes(StandardCharsets.UTF_8))
				: "";
	}

	/**
	 * The value of a setting.
	 *
	 * @param value the amount, or the percentage
	 * @param isPercent whether it is a part of the memory of all hosts
	 */
	private record Amount(long value, boolean isPercent) {

		static final Amount NONE = new Amount(-1, false);

	}

}
