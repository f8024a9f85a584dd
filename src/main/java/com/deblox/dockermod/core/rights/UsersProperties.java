package com.deblox.dockermod.core.rights;

import java.util.List;

import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.settings.Ranges;
import com.deblox.dockermod.base.settings.WrongSettingException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The rights that users have beyond their own containers, volumes and networks. Use the
 * same values on all nodes.
 *
 * @param folders folders of the host that users may mount into their containers, as in
 * /srv/shared. The folders in them cannot be mounted, because a user could replace one by
 * a link to any other folder
 * @param registries the registries from which users may pull images, as in
 * docker.io,registry.example.com:5000
 * @param ports ports of the host below 1024 that users may publish, as in 80,443
 * @param builds whether users may build images, each in a builder of their own
 * @param pushRegistries the registries to which users may push, as in
 * registry.example.com. Alice pushes below alice/ there, and the group dev below
 * groups/dev/
 */
@ConfigurationProperties("dockermod.users")
record UsersProperties(@DefaultValue List<String> folders, @DefaultValue("docker.io") List<String> registries,
		@DefaultValue List<Integer> ports, @DefaultValue("false") boolean builds,
		@DefaultValue List<String> pushRegistries) {

	UsersProperties {
		ports.forEach((port) -> Ranges.number("dockermod.users.ports", port, 1, 1023));
		for (String folder : folders) {
			if (!folder.matches("(/[^/:]+)+") || folder.matches(".*/\\.{1,2}(/.*)?")) {
				throw new WrongSettingException("dockermod.users.folders has '" + folder
						+ "': use the absolute path of a folder, without a slash at its end");
			}
		}
		checkRegistries("registries", registries);
		checkRegistries("push-registries", pushRegistries);
		for (String registry : pushRegistries) {
			String name = registry + "/x";
			if (List.of("docker.io", "localhost").contains(ImageReference.registry(name))
					|| UserImageNames.isPrivate(name)) {
				throw new WrongSettingException("dockermod.users.push-registries has '" + registry
						+ "', whose names mean the users' own images: use a host with a domain or a port, other than docker.io");
			}
		}
	}

	private static void checkRegistries(String setting, List<String> registries) {
		for (String registry : registries) {
			if (!registry.matches("[A-Za-z0-9.-]+(:\\d{1,5})?|\\[[0-9A-Fa-f:]+](:\\d{1,5})?")) {
				throw new WrongSettingException("dockermod.users." + setting + " has '" + registry
						+ "': use the name of a host, with its port if it has one, as in registry.example.com:5000");
			}
		}
	}

}
