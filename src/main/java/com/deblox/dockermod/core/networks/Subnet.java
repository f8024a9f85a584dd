package com.deblox.dockermod.core.networks;

import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.settings.WrongSettingException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A range of IPv4 addresses.
 *
 * @param first the first address, as a number
 * @param length the prefix length
 */
public record Subnet(long first, int length) {

	private static final Pattern FORM = Pattern
		.compile("(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})(?:/(\\d{1,2}))?");

	static final int BITS = 32;

	private static final int OCTET = 8;

	private static final int MOST = 255;

	public Subnet {
		first -= first % (1L << (BITS - length));
	}

	/**
	 * Reads a subnet.
	 * @param text as in {@code 10.0.0.0/8}, or one address
	 * @return the subnet, or {@code null} if the text is something else, such as IPv6
	 */
	public static @Nullable Subnet parse(String text) {
		Matcher matcher = FORM.matcher(text);
		if (!matcher.matches()) {
			return null;
		}
		long first = 0;
		for (int i = 1; i <= BITS / OCTET; i++) {
			int octet = Integer.parseInt(matcher.group(i));
			if (octet > MOST) {
				return null;
			}
			first = (first << OCTET) + octet;
		}
		int length = (matcher.group(5) != null) ? Integer.parseInt(matcher.group(5)) : BITS;
		return (length > BITS) ? null : new Subnet(first, length);
	}

	/**
	 * Checks the ranges in a setting.
	 * @param length the prefix length of the subnets that a node takes from them
	 * @return the ranges without blanks
	 */
	static List<String> checkRanges(String setting, List<String> ranges, int length) {
		for (String range : ranges) {
			Subnet subnet = parse(range.strip());
			if (subnet == null || subnet.length() > length) {
				throw new WrongSettingException(setting + " has '" + range + "': write a range of at least "
						+ (1 << (BITS - length)) + " IPv4 addresses, such as 10.100.0.0/16");
			}
		}
		return ranges.stream().map(String::strip).toList();
	}

	/** Reads the IPv4 subnets of a network. */
	public static List<Subnet> of(JsonNode network) {
		return new NetworkDetails(network).ranges()
			.stream()
			.map((range) -> parse(range.subnet()))
			.filter(Objects::nonNull)
			.toList();
	}

	/** Returns the first address after this subnet. */
	long end() {
		return this.first + (1L << (BITS - this.length));
	}

	public boolean overlaps(Subnet other) {
		return this.first < other.end() && other.first < end();
	}

	public boolean contains(Subnet other) {
		return this.first <= other.first && other.end() <= end();
	}

	/**
	 * Whether a text is an address of this subnet. Accepts any text.
	 */
	public boolean contains(String address) {
		Subnet other = parse(address);
		return other != null && contains(other);
	}

	/**
	 * Whether a text is exactly one address of this subnet, as this class prints it, and
	 * so is safe to pass on. Other programs read a number with a leading zero as octal.
	 */
	public boolean hasAddress(String text) {
		Subnet other = parse(text);
		return other != null && contains(other) && other.address(0).equals(text);
	}

	public Stream<Subnet> divide(int length) {
		return Stream.iterate(new Subnet(this.first, length), this::contains, (part) -> new Subnet(part.end(), length));
	}

	/**
	 * Returns the address at an offset from the first one.
	 */
	public String address(int number) {
		StringJoiner text = new StringJoiner(".");
		for (int shift = BITS - OCTET; shift >= 0; shift -= OCTET) {
			text.add(Long.toString(((this.first + number) >> shift) & MOST));
		}
		return text.toString();
	}

	@Override
	public String toString() {
		return address(0) + "/" + this.length;
	}

}
