package com.deblox.dockermod.base.capacity;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Measures a regular expression before RE2/J compiles it. RE2/J has no limits and no
 * public parser, so this class divides the text into the same tokens as that parser. It
 * leaves syntax errors to RE2/J, which stops at the first one.
 */
final class PatternCost {

	static final String TOO_LARGE = "it is too large: use lower numbers of repetitions, or a shorter expression";

	/** A search can run each instruction for each character of its text. */
	static final int MAX_INSTRUCTIONS = 4096;

	/** A search follows the instructions that read no character by recursion. */
	private static final int MAX_JUMPS = 1000;

	/** The cost of an empty expression, and of the table of a Unicode class. */
	private static final int TABLE = 100;

	/** RE2/J loops for ever when it case-folds these old Cyrillic letters. */
	private static final int FIRST_ENDLESS = 0x1c80;

	private static final int LAST_ENDLESS = 0x1c88;

	/** The last character that has another case in RE2/J. */
	private static final int LAST_FOLDED = 0x1044f;

	private static final Pattern QUOTE = Pattern.compile("(?s)\\\\Q(.*?)(?:\\\\E|\\z)");

	private static final Pattern FLAGS = Pattern.compile("\\(\\?([imsU]*)(-[imsU]+|)([:)])");

	private static final Pattern CAPTURE = Pattern.compile("\\((?:\\?P?<\\w+>)?");

	private static final Pattern OPERATOR = Pattern.compile("[*+?]\\??");

	private static final Pattern COUNTS = Pattern.compile("\\{(0|[1-9]\\d{0,7})(,(0|[1-9]\\d{0,7})?)?}\\??");

	private static final Pattern ANCHOR = Pattern.compile("[$^]|\\\\[AbBz]");

	private static final Pattern ESCAPED_CLASS = Pattern.compile("\\\\(?:[dDsSwW]|([pP])(?:\\{[^}]*}|\\w))");

	private static final Pattern POSIX_CLASS = Pattern.compile("\\[:\\^?[a-z]+:]");

	private static final Pattern RANGE = Pattern.compile("-(?=[^]])");

	private static final Pattern HEX = Pattern.compile("\\\\x(?:\\{0*(\\p{XDigit}{1,6})}|(\\p{XDigit}{2}))");

	private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{1,3})");

	private final String text;

	private final Matcher token;

	private final Deque<Group> groups = new ArrayDeque<>();

	private int position;

	private boolean ignoresCase;

	/** The size of all that has been read. Each program has two instructions more. */
	private Size total = new Size(2, 0);

	/** The part that a repetition would repeat, also after flags or an empty quote. */
	private Size last = Size.NONE;

	private int captures;

	private int tables = TABLE;

	private PatternCost(String text) {
		this.text = text;
		this.token = QUOTE.matcher(text);
	}

	/**
	 * Measures an expression.
	 * @throws PatternSyntaxException if it is too expensive for RE2/J
	 */
	static PatternCost of(String expression) {
		PatternCost cost = new PatternCost(expression);
		cost.check();
		while (cost.hasMore()) {
			cost.readToken();
			cost.check();
		}
		cost.endAlternative();
		cost.check();
		return cost;
	}

	/** The program has at most this number of instructions. */
	long instructions() {
		return this.total.instructions();
	}

	/** The unit is one instruction. A search keeps all captures for each instruction. */
	long weight() {
		return this.text.length() + instructions() + instructions() * this.captures / 8 + this.tables;
	}

	private void check() {
		if (Math.max(this.text.length(), instructions()) > MAX_INSTRUCTIONS || this.total.jumps() > MAX_JUMPS
				|| weight() > ClientPattern.MAX_WEIGHT) {
			throw new PatternSyntaxException(TOO_LARGE, this.text, -1);
		}
	}

	private void readToken() {
		if (take(QUOTE)) {
			this.token.group(1).codePoints().forEach(this::addLiteral);
		}
		else if (take(FLAGS)) {
			if (this.token.group(3).equals(":")) {
				open(0);
			}
			this.ignoresCase = (this.ignoresCase || this.token.group(1).contains("i"))
					&& !this.token.group(2).contains("i");
		}
		else if (take(CAPTURE)) {
			this.captures++;
			open(2);
		}
		else if (!this.groups.isEmpty() && take(")")) {
			endAlternative();
			Group group = this.groups.pop();
			this.last = this.total.minus(group.before());
			this.ignoresCase = group.ignoredCase();
		}
		else if (take("|")) {
			endAlternative();
			add(Size.JUMP);
			this.last = Size.NONE;
		}
		else if (take(OPERATOR)) {
			repeat(1, (this.last.jumps() == 0) ? 1 : 2);
		}
		else if (take(COUNTS)) {
			readCounts();
		}
		else {
			readAtom();
		}
	}

	private void open(int jumps) {
		this.groups.push(new Group(this.total, this.ignoresCase));
		add(new Size(jumps, jumps));
		this.last = Size.NONE;
	}

	private void endAlternative() {
		if (this.last.equals(Size.NONE)) {
			add(Size.JUMP);
		}
	}

	private void readCounts() {
		long least = Long.parseLong(this.token.group(1));
		long most = (this.token.group(3) != null) ? Math.max(least, Long.parseLong(this.token.group(3))) : least;
		repeat(Math.max(most, 1), (most == 0 || ",".equals(this.token.group(2))) ? 2 : most - least);
	}

	private void repeat(long copies, long branches) {
		// a part without jumps reads a character, which ends the recursion
		long jumps = (this.last.jumps() == 0) ? Math.min(branches, 1) : this.last.jumps() * copies + branches;
		this.total = this.total.minus(this.last);
		add(new Size(this.last.instructions() * copies + branches, jumps));
	}

	private void readAtom() {
		if (take(ANCHOR)) {
			add(Size.JUMP);
		}
		else if (take("[")) {
			readClass();
			add(Size.CHARACTER);
		}
		else if (takeEscapedClass()) {
			add(Size.CHARACTER);
		}
		else {
			addLiteral(readCharacter());
		}
	}

	private void readClass() {
		take("^");
		// a bracket in the first place is a member of the class
		for (boolean isFirst = true; hasMore() && (isFirst || !take("]")); isFirst = false) {
			if (!take(POSIX_CLASS) && !takeEscapedClass()) {
				int low = readCharacter();
				fold(low, take(RANGE) ? readCharacter() : low);
			}
		}
	}

	private boolean takeEscapedClass() {
		boolean isClass = take(ESCAPED_CLASS);
		this.tables += (isClass && this.token.group(1) != null) ? TABLE : 0;
		return isClass;
	}

	private int readCharacter() {
		if (take(HEX)) {
			return Integer.parseInt(this.token.group((this.token.group(1) != null) ? 1 : 2), 16);
		}
		if (take(OCTAL)) {
			return Integer.parseInt(this.token.group(1), 8);
		}
		boolean isEscaped = this.position + 1 < this.text.length() && take("\\");
		int character = this.text.codePointAt(this.position);
		this.position += Character.charCount(character);
		int control = isEscaped ? "afnrtv".indexOf(character) : -1;
		return (control >= 0) ? "\007\f\n\r\t\013".codePointAt(control) : character;
	}

	private void addLiteral(int character) {
		fold(character, character);
		add(Size.CHARACTER);
	}

	/** RE2/J looks up each character of a range, unless the range has all letters. */
	private void fold(int low, int high) {
		if (!this.ignoresCase || (low <= 'A' && high >= LAST_FOLDED)) {
			return;
		}
		if (low <= LAST_ENDLESS && high >= FIRST_ENDLESS) {
			throw new PatternSyntaxException(
					"(?i) does not work for the characters U+1C80 to U+1C88: put them, or their range, into (?-i:...)",
					this.text, -1);
		}
		this.tables += Math.max(0, Math.min(high, LAST_FOLDED) - low) / 32;
	}

	private void add(Size part) {
		this.total = new Size(instructions() + part.instructions(), this.total.jumps() + part.jumps());
		this.last = part;
	}

	private boolean hasMore() {
		return this.position < this.text.length();
	}

	private boolean take(String expected) {
		boolean isThere = this.text.startsWith(expected, this.position);
		this.position += isThere ? expected.length() : 0;
		return isThere;
	}

	private boolean take(Pattern expected) {
		boolean isThere = this.token.usePattern(expected).region(this.position, this.text.length()).lookingAt();
		this.position = isThere ? this.token.end() : this.position;
		return isThere;
	}

	/** Instructions, and those of them that can run in a row without a character. */
	private record Size(long instructions, long jumps) {

		static final Size NONE = new Size(0, 0);

		static final Size CHARACTER = new Size(1, 0);

		static final Size JUMP = new Size(1, 1);

		Size minus(Size other) {
			return new Size(this.instructions - other.instructions, this.jumps - other.jumps);
		}

	}

	/** The state at an opening parenthesis. */
	private record Group(Size before, boolean ignoredCase) {
	}

}
