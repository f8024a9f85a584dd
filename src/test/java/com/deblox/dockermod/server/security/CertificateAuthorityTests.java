package com.deblox.dockermod.server.security;

import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import javax.net.ssl.SSLContext;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.settings.WrongSettingException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.security.authentication.BadCredentialsException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link CertificateAuthority}, and for the certificates that it signs.
 */
class CertificateAuthorityTests {

	private static final ClusterSecret SECRET = new ClusterSecret("a-secret-of-the-cluster");

	private static final CertificateAuthority AUTHORITY = SECRET.authorities().getFirst();

	private static final PublicKey KEY = CertificateAuthority.newKey().getPublic();

	/** Contexts and tokens have these keys, so no version may derive others. */
	@ParameterizedTest
	@CsvSource({ "a-secret-of-the-cluster, 0gRDArUxjDDPqsNHqJvY04qGJ6sLudSg7HU1WZwMlM4",
			"another-secret-of-it, X6_pyirhKFUJV81LqnJ9jTCx5nrSrUsSGACVZ14i07k" })
	void keyOfSecretNeverChanges(String secret, String fingerprint) throws GeneralSecurityException {
		CertificateAuthority authority = new ClusterSecret(secret).authorities().getFirst();
		assertThat(authority.fingerprint()).isEqualTo(fingerprint);
		authority.certificate().verify(authority.certificate().getPublicKey());
		assertThat(AUTHORITY.hasSigned(authority.certificate())).isEqualTo(secret.startsWith("a-"));
	}

	@Test
	void certificateOfPersonSaysWhatItsTokenSays() {
		Random random = new Random(2376);
		for (int i = 0; i < 60; i++) {
			String name = "a" + random.ints(random.nextInt(127), 0, 12)
				.mapToObj((each) -> "aZ09._-+@%: ".substring(each, each + 1))
				.collect(Collectors.joining());
			Caller caller = List
				.of(new Caller(name), new Caller(name, Caller.Role.VIEWER, Set.of()),
						new Caller(name, Caller.Role.USER, Set.of("dev", "ops"), "dev", null),
						Caller.reader(name, new Caller.Share("@dev", "web")),
						Caller.reader(name, new Caller.Share("", "x")))
				.get(i % 5);
			Instant issued = Instant.ofEpochSecond(1_800_000_000L + random.nextInt(1_000_000_000));
			SignedToken token = new SignedToken(name + ":" + i, caller, issued, issued.plusSeconds(1 + i));
			assertThat(PersonalCertificates.read(PersonalCertificates.issue(token, KEY, AUTHORITY))).isEqualTo(token);
		}
	}

	@Test
	void certificateOfAuthorityIsNoPerson() {
		CallerCertificates certificates = new CallerCertificates(null, SECRET, Clock.systemUTC());
		assertThatExceptionOfType(BadCredentialsException.class)
			.isThrownBy(() -> certificates.personOf(AUTHORITY.certificate()))
			.withMessageContaining("is not that of a person in this cluster");
	}

	@Test
	void certificateOfNodeIsRenewedWhenOldOrNamesChange() {
		Set<String> names = new HashSet<>(Set.of("localhost"));
		Clock clock = mock(Clock.class);
		Instant start = Instant.now();
		NodeCertificate certificate = new NodeCertificate(SECRET, () -> Set.copyOf(names),
				new CallerTls.AnyCertificate(() -> new X509Certificate[0]), clock);
		Function<Duration, SSLContext> after = (time) -> {
			given(clock.instant()).willReturn(start.plus(time));
			return certificate.get();
		};
		SSLContext first = after.apply(Duration.ZERO);
		assertThat(after.apply(Duration.ofDays(9))).isSameAs(first);
		SSLContext second = after.apply(Duration.ofDays(11));
		assertThat(second).isNotSameAs(first);
		names.add("10.0.0.1");
		assertThat(after.apply(Duration.ofDays(12))).isNotSameAs(second);
	}

	@Test
	void namesOfNodeHaveItsAddressAndThoseOfTheSettings() {
		assertThat(new NodeNames(InetAddress.ofLiteral("127.0.0.7"), List.of("Docker.Example.com", "no name")).get())
			.contains("localhost", "127.0.0.7", "docker.example.com")
			.doesNotContain("no name");
	}

	@ParameterizedTest
	@CsvSource({ ", 10.0.0.1, true, , 2376", ", , true, , 2376", ", 127.0.0.1, true, , 0", ", 10.0.0.1, false, , 0",
			", 10.0.0.1, true, NEED, 0", "0, 10.0.0.1, true, , 0", "9376, 127.0.0.1, true, , 9376" })
	void portFollowsFromSettings(@Nullable Integer port, @Nullable String address, boolean hasSecret,
			Ssl.@Nullable ClientAuth clientAuth, int expected) {
		ServerProperties server = new ServerProperties();
		server.setAddress((address != null) ? InetAddress.ofLiteral(address) : null);
		Ssl own = new Ssl();
		own.setClientAuth(clientAuth);
		server.setSsl(own);
		assertThat(TlsPort.wanted(new TlsProperties(port, List.of(), false), server, hasSecret)).isEqualTo(expected);
	}

	@Test
	void portWithoutSecretIsRefused() {
		assertThatExceptionOfType(WrongSettingException.class)
			.isThrownBy(() -> TlsPort.wanted(new TlsProperties(2376, List.of(), false), new ServerProperties(), false))
			.withMessageContaining("set dockermod.security.secret-file, too");
	}

}
