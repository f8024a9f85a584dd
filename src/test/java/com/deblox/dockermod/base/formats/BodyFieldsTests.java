package com.deblox.dockermod.base.formats;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.Requests;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class BodyFieldsTests {

	private static final Operation CREATE = Requests.post("containers", "create").operation();

	/** A name with a dot or a slash is the key of a map. */
	private static final String SPEC = """
			{"Image":"busybox","Cmd":["Cmd"],"Labels":{"a.Image":"1","a.image":"2"},"ExposedPorts":{"80/tcp":{}},\
			"Healthcheck":{"Test":["NONE"],"Interval":9007199254740993},"HostConfig":{"Binds":["data:/data"],\
			"Memory":1.50,"Privileged":true,"PortBindings":{"80/tcp":[{"HostIp":"","HostPort":"80"}]},\
			"RestartPolicy":{"Name":"always"},"Mounts":[{"Type":"volume","Source":"data","VolumeOptions":\
			{"DriverConfig":{"Options":{"o.Type":"bind"}}}}],"Devices":[{"PathOnHost":"/dev/fuse"}]},\
			"NetworkingConfig":{"EndpointsConfig":{"my.Net":{"IPAMConfig":{"IPv4Address":"10.0.0.2"}}}}}""";

	private static final Pattern FIELD = Pattern.compile("\"\\w+\":");

	static LongStream seeds() {
		return LongStream.range(0, 50);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void normalizeWhenNamesHaveAnyCaseGivesTheSameSpec(long seed) {
		Random random = new Random(seed);
		String sent = FIELD.matcher(SPEC).replaceAll((name) -> {
			StringBuilder changed = new StringBuilder();
			name.group()
				.chars()
				.forEach((c) -> changed
					.appendCodePoint(random.nextBoolean() ? Character.toLowerCase(c) : Character.toUpperCase(c)));
			return changed.toString();
		});
		assertThat(normalize(CREATE, sent)).isEqualTo(SPEC);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '^',
			textBlock = """
					{'Image':'a','image':'b'}|{'Image':'b'}
					{'Image':'a','Image':null}|{'Image':'a'}
					{'Env':['A'],'env':null}|{'Env':null}
					{'Env':['A','B'],'Env':['C']}|{'Env':['C']}
					{'Labels':{'a':'1','b':'1'},'labels':{'b':'2','A':'3'}}|{'Labels':{'a':'1','b':'2','A':'3'}}
					{'HostConfig':{'Binds':['a:/a']},'HostConfig':{'init':true}}|{'HostConfig':{'Binds':['a:/a'],'Init':true}}
					{'HostConfig':{'Mounts':[{'Type':'bind'}],'Mounts':[{'Source':'/'}]}}|{'HostConfig':{'Mounts':[{'Type':'bind','Source':'/'}]}}
					{'Ho\u017ftConfig':{'Lin\u212as':[]}}|{'HostConfig':{'Links':[]}}
					{'\u0131mage':'a','\u0130mage':'b','future':{'image':1},'tty':true}|{'\u0131mage':'a','\u0130mage':'b','future':{'image':1},'Tty':true}
					""")
	void normalizeReadsAsGoDoes(String sent, String normal) {
		assertThat(normalize(CREATE, sent.replace('\'', '"'))).isEqualTo(normal.replace('\'', '"'));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '^',
			textBlock = """
					volumes create|{'name':'a','driveropts':{'o':'bind'}}|{'Name':'a','DriverOpts':{'o':'bind'}}
					networks create|{'name':'a','ipam':{'config':[{'subnet':'s'}]}}|{'Name':'a','IPAM':{'Config':[{'Subnet':'s'}]}}
					networks n connect|{'container':'a'}|{'Container':'a'}
					networks n disconnect|{'force':true}|{'Force':true}
					containers c update|{'memory':1}|{'Memory':1}
					containers c exec|{'cmd':['id']}|{'Cmd':['id']}
					exec e start|{'detach':true}|{'Detach':true}
					commit|{'labels':{}}|{'Labels':{}}
					auth|{'username':'a'}|{'username':'a'}
					""")
	void normalizeKnowsTheBodyOfEachOperation(String path, String sent, String normal) {
		assertThat(normalize(Requests.post(path.split(" ", -1)).operation(), sent.replace('\'', '"')))
			.isEqualTo(normal.replace('\'', '"'));
	}

	@ParameterizedTest
	@ValueSource(strings = { SPEC, " { \"Image\" : \"\\u0061\" }\n", "", "null", "[{\"image\":1}]", "{\"image\":",
			"{\"image\":[1", "{\"image\":\"a\"} {}", "{\"image\":1e99999999999}" })
	void normalizeWhenBodyIsNormalOrNoObjectKeepsItsBytes(String body) {
		assertThat(normalize(CREATE, body)).isEqualTo(body);
	}

	private static String normalize(Operation operation, String body) {
		return new String(BodyFields.normalize(operation, body.getBytes(StandardCharsets.UTF_8)),
				StandardCharsets.UTF_8);
	}

}
