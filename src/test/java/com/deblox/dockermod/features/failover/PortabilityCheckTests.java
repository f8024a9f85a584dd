package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.placement.PlacementProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

class PortabilityCheckTests {

	private static final Map<String, String> OF_HOST = Map.of("/volumes/local", "{'Driver':'local'}", "/volumes/nfs",
			"{'Driver':'local','Options':{'type':'nfs','device':':/data'}}", "/volumes/plugin", "{'Driver':'rexray'}",
			"/volumes/folder", "{'Driver':'local','Options':{'type':'none','o':'bind','device':'/srv'}}",
			"/networks/back", "{'Driver':'bridge'}", "/networks/lan", "{'Driver':'macvlan'}", "/networks/wide", """
					{'Driver':'bridge','Labels':{'%s':'%s',
					'%s':'{\\'subnet\\':\\'10.9.0.0/16\\',\\'range\\':\\'10.9.0.0/16\\'}'}}"""
				.formatted(Labels.NETWORK_ID, "a".repeat(64), Labels.OVERLAY));

	private final PortabilityCheck portability = new PortabilityCheck(
			new PlacementProperties(PlacementProperties.NewProjects.ASKED_NODE,
					PlacementProperties.NewNetworks.LEAST_LOADED, List.of("/mnt/shared"), List.of()),
			(path) -> OF_HOST.containsKey(path.toString()) ? json(OF_HOST.get(path.toString())) : null);

	@ParameterizedTest
	@ValueSource(strings = { "{}", "null",
			"{'Binds':null,'Mounts':null,'Devices':[],'Links':null,'PortBindings':{'80/tcp':null}}",
			"{'Binds':['nfs:/a','plugin:/b:ro','/mnt/shared/x/:/c','/etc/localtime:/etc/localtime:ro']}",
			"{'Mounts':[{'Type':'tmpfs','Target':'/a'},{'Type':'bind','Source':'/mnt/shared','Target':'/b'}]}",
			"{'Mounts':[{'Type':'volume','Source':'new','Target':'/a','VolumeOptions':{'DriverConfig':{'Options':{'type':'cifs'}}}}]}",
			"{'NetworkMode':'host','PidMode':'host','IpcMode':'private'}", "{'NetworkMode':'wide'}",
			"{'PortBindings':{'80/tcp':[{'HostPort':'80'},{'HostIp':'127.0.0.1'},{'HostIp':'::'}]}}" })
	void checkAcceptsAHostConfigThatEachHostCanHave(String hostConfig) {
		check("{'HostConfig':" + hostConfig + "}", "{}");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			{'Binds':['local:/a']}                                   | its volume local
			{'Binds':['new:/a']}                                     | its volume new
			{'Binds':['folder:/a']}                                  | its volume folder
			{'Binds':['/a']}                                         | anonymous volume at /a
			{'Binds':['/srv:/a']}                                    | mounts /srv
			{'Binds':['/mnt/shared2:/a']}                            | mounts /mnt/shared2
			{'Binds':['/mnt/shared/../../etc:/a']}                   | shared-folders
			{'Binds':['/mnt/shared//..:/a']}                         | shared-folders
			{'Mounts':[{'Type':'bind','Source':'/srv'}]}             | mounts /srv
			{'Mounts':[{'Type':'volume','Target':'/a'}]}             | anonymous volume at /a
			{'Mounts':[{'Type':'volume','Source':'local'}]}          | its volume local
			{'Mounts':[{'Type':'image','Source':'tools'}]}           | type image
			{'Devices':[{'PathOnHost':'/dev/fuse'}]}                 | --device
			{'DeviceRequests':[{'Count':-1}]}                        | --gpus
			{'AutoRemove':true}                                      | --rm
			{'Links':['db:db']}                                      | --link
			{'VolumesFrom':['db']}                                   | --volumes-from
			{'NetworkMode':'container:db'}                           | NetworkMode
			{'PidMode':'container:db'}                               | PidMode
			{'IpcMode':'container:db'}                               | IpcMode
			{'NetworkMode':'lan'}                                    | its network lan
			{'PortBindings':{'80/tcp':[{},{'HostIp':'192.0.2.1'}]}}  | at 192.0.2.1
			""")
	void checkRefusesAHostConfigThatNeedsThisHost(String hostConfig, String reason) {
		assertRefused("{'HostConfig':" + hostConfig + "}", "{}", reason);
	}

	@Test
	void checkWhenSpecOrImageHasAVolumeNeedsAMountThere() {
		String image = "{'Config':{'Volumes':{'/data/':{}}}}";
		assertRefused("{}", image, "anonymous volume at /data/");
		assertRefused("{'HostConfig':{'Binds':['nfs:/data/sub']}}", image, "anonymous volume at /data/");
		assertRefused("{'Volumes':{'/logs':{}}}", "{}", "anonymous volume at /logs");
		check("{'HostConfig':{'Binds':['nfs:/data']}}", image);
		check("{'HostConfig':{'Tmpfs':{'//data':''}}}", image);
	}

	@Test
	void checkRefusesAFixedAddressOnlyInAnOverlay() {
		String spec = "{'NetworkingConfig':{'EndpointsConfig':{'%s':{'IPAMConfig':{'IPv4Address':'%s'}}}}}";
		assertRefused(spec.formatted("wide", "10.9.0.9"), "{}", "fixed address in the network wide");
		check(spec.formatted("wide", ""), "{}");
		check(spec.formatted("back", "172.20.0.9"), "{}");
	}

	private void assertRefused(String spec, String image, String reason) {
		EngineException refusal = catchThrowableOfType(EngineException.class, () -> check(spec, image));
		assertThat(refusal).hasMessageContaining(reason).hasMessageEndingWith("or leave out the failover policy");
		assertThat(refusal.errorCode()).isEqualTo(ErrorCode.BAD_REQUEST);
	}

	private void check(String spec, String image) {
		this.portability.check(json(spec), new ImageDetails(json(image)));
	}

	private static JsonNode json(String text) {
		return JsonMapper.shared().readTree(text.replace('\'', '"'));
	}

}
