package com.deblox.dockermod.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import com.deblox.dockermod.server.security.Pem;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.lab.OverlayLab.done;
import static com.deblox.dockermod.upgrade.UpgradeFeature.eventually;
import static com.deblox.dockermod.upgrade.UpgradeFeature.ok;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The credentials of people, during an upgrade.
 */
final class UpgradeCredentials {

	private UpgradeCredentials() {
	}

	private static Answer me(Person person, LabNode via) {
		return person.send(via, "GET", "/cluster/me", null);
	}

	/** A token keeps its role and its groups, and a revoked one stays revoked. */
	static final class Tokens implements UpgradeFeature {

		private final Path folder;

		private final Map<String, Person> valid = new LinkedHashMap<>();

		private final List<Person> revoked = new ArrayList<>();

		Tokens(Path folder) {
			this.folder = folder;
		}

		@Override
		public void use(LabNode via, LabNode host, int round) {
			this.valid.put("stays" + round, Person.of(via, this.folder, "stays" + round, "user", "sales"));
			this.revoked.add(Person.of(via, this.folder, "leaves" + round, "admin"));
			ok(host.send("DELETE", "/cluster/tokens/leaves" + round));
		}

		@Override
		public void check(LabNode via) {
			eventually(() -> checkStored(via));
			eventually(() -> assertThat(ok(via.send("GET", "/cluster/tokens")).findValuesAsString("name"))
				.containsAll(this.valid.keySet()));
		}

		@Override
		public void checkStored(LabNode via) {
			this.valid.forEach((name, person) -> {
				JsonNode me = ok(me(person, via));
				assertThat(Stream.of("/name", "/role", "/groups/0").map((field) -> me.at(field).asString("")))
					.containsExactly(name, "user", "sales");
			});
			this.revoked.forEach((person) -> assertThat(me(person, via).error()).contains("was revoked"));
		}

	}

	/** A share shows one project, and a token keeps its default group. */
	static final class Teams implements UpgradeFeature {

		private final Path folder;

		private final List<Person> members = new ArrayList<>();

		private final Map<String, Person> readers = new LinkedHashMap<>();

		Teams(Path folder) {
			this.folder = folder;
		}

		@Override
		public void use(LabNode via, LabNode host, int round) {
			String name = "team" + round;
			Person member = Person.withDefaultGroup(via, this.folder, "member" + round, "crew");
			done(member.docker(via, "create", "--name", name, "--network", "none", "-l",
					"com.docker.compose.project=" + name, "-e", "constraint:node==" + host.name(), "busybox"));
			assertThat(MoveLab.inspect(host.name(), name).at("/Config/Labels/dockermod.owner").asString())
				.isEqualTo("@crew");
			eventually(() -> assertThat(names(member, host)).contains(name));
			this.members.add(member);
			this.readers.put(name, member.share(host, name));
		}

		@Override
		public void check(LabNode via) {
			this.members.forEach(
					(member) -> assertThat(ok(me(member, via)).path("defaultGroup").asString("")).isEqualTo("crew"));
			this.readers
				.forEach((name, reader) -> eventually(() -> assertThat(names(reader, via)).containsExactly(name)));
		}

		private static List<String> names(Person person, LabNode via) {
			return ok(person.send(via, "GET", "/cluster/containers", null)).path("containers")
				.valueStream()
				.map((row) -> row.path("name").asString())
				.toList();
		}

	}

	/** A client certificate, and the CA that came with it, work at every node. */
	static final class Certificates implements UpgradeFeature {

		private final Path folder;

		private final List<String> names = new ArrayList<>();

		Certificates(Path folder) {
			this.folder = folder;
		}

		@Override
		public void use(LabNode via, LabNode host, int round) throws IOException, GeneralSecurityException {
			String name = "certified" + round;
			Person person = Person.of(via, this.folder, name, "user");
			KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
			generator.initialize(256);
			KeyPair keys = generator.generateKeyPair();
			JsonNode issued = ok(person.send(host, "POST", "/cluster/certificates",
					Http.JSON.createObjectNode().put("publicKey", Pem.of(keys.getPublic())).toString()));
			Files.writeString(person.config().resolve("key.pem"), Pem.of(keys.getPrivate()));
			Files.writeString(person.config().resolve("cert.pem"), issued.path("certificate").asString());
			Files.writeString(person.config().resolve("ca.pem"), issued.path("authority").asString());
			this.names.add(name);
		}

		@Override
		public void checkStored(LabNode via) {
			for (String name : this.names) {
				Path files = this.folder.resolve(name);
				String me = Lab.execute(List.of("curl", "-sS", "--max-time", "60", "--noproxy", "*", "--cacert",
						files + "/ca.pem", "--cert", files + "/cert.pem", "--key", files + "/key.pem",
						"https://" + via.address() + ":2376/cluster/me"));
				assertThat(Http.JSON.readTree(me).path("name").asString("")).as(me).isEqualTo(name);
			}
		}

	}

}
