package com.deblox.dockermod.cli.install;

import java.util.List;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.backups.setup.BackupServers;
import com.deblox.dockermod.cli.backups.setup.RecoveryFile;
import com.deblox.dockermod.cli.backups.setup.ServersSetup;
import com.deblox.dockermod.cli.backups.setup.SetupServer;
import com.deblox.dockermod.cli.connection.Invocation;

/** Carries out a {@link BackupChoice} in a cluster that runs. */
record BackupStep(BackupChoice choice, Servers servers, Invocation command) {

	/** Leaves this machine with what opens the repository, also if the setup is old. */
	void run(RecoveryFile file) {
		BackupServers folder = new BackupServers(this.command, null);
		List<SetupServer> chosen = this.choice.servers()
			.stream()
			.map((facts) -> SetupServer.of(this.servers.of(facts).shell(), this.command.environment()))
			.toList();
		switch (this.choice.action()) {
			case SET_UP -> {
				say("Setting up the backups …");
				new ServersSetup(folder, this.choice.location(),
						(settings) -> settings.with(NightlySettings.HOURLY, true).with(NightlySettings.TRY, true), file)
					.runOn(chosen);
			}
			case EXTEND -> {
				say("Setting up the backups on a second server …");
				new ServersSetup(folder, null, UnaryOperator.identity(), file).runOn(chosen);
			}
			case DECLINE ->
				this.servers.all().getFirst().run("decline the backups", List.of("node", "backups", "disable"));
			default -> chosen.stream()
				.limit(1)
				.map((server) -> server.readSettings(folder.file()))
				.filter(file::write)
				.forEach((settings) -> say(file.describe()));
		}
	}

	private void say(String line) {
		this.command.out().printNow(line);
	}

}
