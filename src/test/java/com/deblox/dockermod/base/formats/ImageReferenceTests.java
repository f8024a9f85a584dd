package com.deblox.dockermod.base.formats;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ImageReferenceTests {

	@ParameterizedTest
	@CsvSource({ "ubuntu, ubuntu, latest", "ubuntu:24.04, ubuntu, 24.04", "shop/web, shop/web, latest",
			"host:5000/app, host:5000/app, latest", "host:5000/app:1.2, host:5000/app, 1.2",
			"app@sha256:abc, app, sha256:abc", "host:5000/app:1@sha256:abc, host:5000/app:1, sha256:abc" })
	void parseSplitsTheReference(String text, String name, String tag) {
		assertThat(ImageReference.parse(text)).isEqualTo(new ImageReference(name, tag));
	}

	@ParameterizedTest
	@CsvSource({ "docker.io/library/ubuntu, ubuntu:latest", "index.docker.io/shop/web:1, shop/web:1",
			"docker.io/library/shop/web:1, library/shop/web:1", "docker.io/reg.example/web:1, reg.example/web:1" })
	void toTagWritesTheNameAsDaemonsListIt(String text, String listed) {
		assertThat(ImageReference.toTag(text)).isEqualTo(listed);
	}

}
