package com.deblox.dockermod.core.rights;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;

/**
 * The names of the images that users build. A name without a registry belongs to the
 * person or the group: Alice's {@code web} is {@code user.localhost/alice/web}, and that
 * of the group dev is {@code group.localhost/dev/web}. No registry has these hosts, so
 * nobody can pull an unrelated image under such a name.
 */
public final class UserImageNames {

	/** The hosts in the names of images that belong to somebody. */
	public static final List<String> HOSTS = ImageReference.PRIVATE_HOSTS;

	/** The repository of a user's builds without a name. */
	public static final String UNTAGGED = "untagged";

	/** In a registry, the paths of groups are below this one. */
	private static final String GROUPS = "groups";

	private static final Pattern PLAIN = Pattern.compile("[a-z0-9]+([._-][a-z0-9]+)*");

	private static final Pattern TAG = Pattern
		.compile("([A-Za-z0-9.:\\[\\]-]+/)?([a-z0-9]+(([._/]|__|-+)[a-z0-9]+)*):\\w[\\w.-]{0,127}");

	/** Also protects the stack: {@link #TAG} needs some of it for each part of a name. */
	private static final int LONGEST = 255;

	/** With its colon. */
	private static final int LONGEST_TAG = 129;

	private final UsersProperties settings;

	UserImageNames(UsersProperties settings) {
		this.settings = settings;
	}

	/**
	 * Whether users may build images.
	 */
	public boolean areBuildsAllowed() {
		return this.settings.builds();
	}

	/**
	 * Returns the hosts of the registries whose images a build may find in the cluster.
	 */
	public List<String> registries() {
		return Stream.of(List.of("docker.io"), this.settings.registries(), this.settings.pushRegistries())
			.flatMap(List::stream)
			.distinct()
			.toList();
	}

	/**
	 * Returns the name of an owner in a form that the name of an image allows. Two users
	 * never have the same one, and neither have two groups.
	 * @param owner a user, or a group after {@code @}
	 * @return one part of a path
	 */
	public static String pathOf(String owner) {
		String name = owner.startsWith(Caller.GROUP) ? owner.substring(1) : owner;
		if (PLAIN.matcher(name).matches() && !name.equals(GROUPS)) {
			return name;
		}
		String letters = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
		// no plain name has two underscores
		return (letters.isEmpty() ? "x" : letters) + "__" + Sha256.hex(name).substring(0, 20);
	}

	/** Returns the prefix of the names of an owner's images, with its slash. */
	static String prefixOf(String owner) {
		return HOSTS.get(owner.startsWith(Caller.GROUP) ? 1 : 0) + "/" + pathOf(owner) + "/";
	}

	/**
	 * Returns the name under which the daemons keep an image that a user builds or tags.
	 * @param name the name as the user writes it
	 * @return the full name, with its tag
	 * @throws EngineException if the name is not for this user
	 */
	public String ofNew(String name, Caller caller) {
		String tag = (name.length() <= LONGEST) ? ImageReference.toTag(name) : null;
		String full = (tag != null && isShort(tag)) ? prefixOf(caller.defaultOwner()) + tag : tag;
		if (full == null || !TAG.matcher(full).matches() || DockerFormat.isId(name)) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"The name of the image is not valid: use lower-case letters and digits, as in web:1.2");
		}
		if (!isOwn(full, caller) && !mayPush(name, caller)) {
			throw new EngineException(ErrorCode.FORBIDDEN, null, "You may not use the name " + name
					+ ": use one without a registry" + pushHint(", or one that begins with ", caller));
		}
		return full;
	}

	/**
	 * Checks the name of an image that a user pushes.
	 * @throws EngineException if the user may not push it
	 */
	public void checkPush(String name, Caller caller) {
		String tag = (name.length() <= LONGEST + LONGEST_TAG) ? ImageReference.toTag(name) : null;
		if (tag == null || !TAG.matcher(tag).matches() || !mayPush(name, caller)) {
			throw new EngineException(ErrorCode.FORBIDDEN, null,
					"You may not push " + name + ": "
							+ (this.settings.pushRegistries().isEmpty()
									? "ask an administrator to add a registry to dockermod.users.push-registries"
									: pushHint("use a name that begins with ", caller)));
		}
	}

	/**
	 * Returns the names that a user can mean by one name, the best one first.
	 * @param name the name as the user writes it
	 * @return the names among the user's own images, and then the name itself; none if it
	 * is one of somebody else
	 */
	public List<String> candidates(String name, Caller caller) {
		String tag = ImageReference.toTag(name);
		if (tag == null || !isShort(tag) || DockerFormat.isId(name)) {
			return (isPrivate(name) && !isOwn(name, caller)) ? List.of() : List.of(name);
		}
		Stream<String> own = Stream.concat(Stream.of(caller.defaultOwner()), caller.owners().stream())
			.distinct()
			.map((owner) -> prefixOf(owner) + tag);
		return Stream.concat(own, Stream.of(name)).toList();
	}

	/**
	 * Whether a full name belongs to a person or a group.
	 */
	public static boolean isPrivate(String name) {
		return ImageReference.isPrivate(name);
	}

	/** Whether a user may give and remove a full name. */
	boolean belongsTo(String name, Caller caller) {
		return caller.owners().stream().anyMatch((owner) -> isOf(name, owner));
	}

	boolean isOf(String name, String owner) {
		return name.startsWith(prefixOf(owner)) || pushPrefixes(owner).anyMatch(name::startsWith);
	}

	/** Whether users can build images under such names. */
	boolean isInPushRegistry(String name) {
		return areBuildsAllowed() && this.settings.pushRegistries().contains(ImageReference.registry(name));
	}

	/** Whether a full name is that of a build without a name. */
	static boolean isUntagged(String name) {
		return isPrivate(name) && name.matches("[^/]+/[^/]+/" + UNTAGGED + ":[0-9a-f]{12}");
	}

	static boolean isOwn(String name, Caller caller) {
		return caller.owners().stream().map(UserImageNames::prefixOf).anyMatch(name::startsWith);
	}

	/** Testcontainers calls its images {@code localhost/testcontainers/…}. */
	private static boolean isShort(String tag) {
		return List.of("docker.io", "localhost").contains(ImageReference.registry(tag));
	}

	/**
	 * Takes the name as it is written: {@code docker.io/reg.example/…} is at Docker Hub.
	 */
	private boolean mayPush(String name, Caller caller) {
		return pushPrefixes(caller).anyMatch(name::startsWith);
	}

	private Stream<String> pushPrefixes(Caller caller) {
		return caller.owners().stream().flatMap(this::pushPrefixes);
	}

	/** A user and a group can have the same name. */
	private Stream<String> pushPrefixes(String owner) {
		String path = (owner.startsWith(Caller.GROUP) ? GROUPS + "/" : "") + pathOf(owner);
		return this.settings.pushRegistries().stream().map((registry) -> registry + "/" + path + "/");
	}

	private String pushHint(String words, Caller caller) {
		List<String> prefixes = pushPrefixes(caller).limit(3).toList();
		return prefixes.isEmpty() ? "" : words + String.join(" or ", prefixes);
	}

}
