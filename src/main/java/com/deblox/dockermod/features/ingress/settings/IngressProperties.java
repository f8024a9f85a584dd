package com.deblox.dockermod.features.ingress.settings;

import java.net.URI;
import java.nio.file.Path;

import com.deblox.dockermod.base.settings.WrongSettingException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of domains and their certificates.
 *
 * @param image the image of Traefik 3 that an ingress host runs
 * @param legoImage the image of lego 4 that orders certificates through the DNS challenge
 * @param acmeDirectory the ACME directory of the CA from which the ingress hosts order
 * certificates
 * @param acmeCaFile a PEM file with the only CAs to trust for the connection to that
 * directory. Without it, those of the host count
 * @param checkDns whether a domain must lead to an ingress host before its certificate is
 * ordered. Turn it off if the hosts get other DNS answers than the CA
 * @param accessLog whether this ingress host logs and counts the requests of the sites
 */
@ConfigurationProperties("dockermod.ingress")
public record IngressProperties(@DefaultValue("traefik:v3.7") String image,
		@DefaultValue("goacme/lego:v4.35.2") String legoImage,
		@DefaultValue("https://acme-v02.api.letsencrypt.org/directory") URI acmeDirectory, @Nullable Path acmeCaFile,
		@DefaultValue("true") boolean checkDns, @DefaultValue("true") boolean accessLog) {

	public IngressProperties {
		checkImage("image", image, "traefik:v3.7");
		checkImage("lego-image", legoImage, "goacme/lego:v4.35.2");
		if (!"https".equals(acmeDirectory.getScheme()) || acmeDirectory.getHost() == null) {
			throw new WrongSettingException("dockermod.ingress.acme-directory is " + acmeDirectory
					+ ": use an address that starts with https://");
		}
	}

	private static void checkImage(String setting, String image, String example) {
		if (!image.matches("[A-Za-z0-9][\\w.:/@-]*")) {
			throw new WrongSettingException(
					"dockermod.ingress." + setting + " is '" + image + "': use the name of an image, as in " + example);
		}
	}

}
