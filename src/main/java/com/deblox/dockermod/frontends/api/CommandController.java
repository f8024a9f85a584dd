package com.deblox.dockermod.frontends.api;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import com.deblox.dockermod.server.rest.ApiController;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;

/**
 * Hands out the {@code dockermod} command. A shell reads a file from its start, and Java
 * reads a jar from its end, so a launcher and the jar make one file.
 */
@ApiController
class CommandController implements AutoCloseable {

	private static final String OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Ddockermod.command=true";

	/**
	 * The options are those of the package. An older Java must get far enough to say that
	 * it is too old.
	 */
	private static final String UNIX = """
			#!/bin/sh
			case ${LC_CTYPE:-${LANG:-C}} in C | POSIX) export LC_CTYPE=C.UTF-8 ;; esac
			java=${JAVA_HOME:+$JAVA_HOME/bin/}java jar=$0 faster=-Xshare:auto
			options='@OPTIONS@ -XX:+IgnoreUnrecognizedVMOptions -Xss512k -XX:-UsePerfData -Xlog:disable
			  -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:-AOTAdapterCaching'
			FUNCTIONS
			use_cache copy $options 2>/dev/null
			exec "$java" $options "$faster" -jar "$jar" "${@:---help}"
			""";

	private static final String WINDOWS = """
			@echo off\r
			setlocal\r
			set "DOCKERMOD_JAVA=java"\r
			if defined JAVA_HOME set "DOCKERMOD_JAVA=%JAVA_HOME%\\bin\\java"\r
			"%DOCKERMOD_JAVA%" @OPTIONS@ -jar "%~f0" %*\r
			exit /b %errorlevel%\r
			""";

	private static final int BUFFER = 64 * 1024;

	private @Nullable FileChannel jar;

	@GetMapping("/cluster/command/dockermod")
	void forUnix(HttpServletResponse response) throws IOException {
		send(UNIX.replace("FUNCTIONS",
				new ClassPathResource("command-cache.sh").getContentAsString(StandardCharsets.US_ASCII)), response);
	}

	@GetMapping("/cluster/command/dockermod.cmd")
	void forWindows(HttpServletResponse response) throws IOException {
		send(WINDOWS, response);
	}

	private void send(String script, HttpServletResponse response) throws IOException {
		byte[] launcher = script.replace("@OPTIONS@", OPTIONS).getBytes(StandardCharsets.US_ASCII);
		FileChannel jar = jar();
		response.setContentType(MediaType.APPLICATION_OCTET_STREAM_VALUE);
		response.setContentLengthLong(launcher.length + jar.size());
		OutputStream out = response.getOutputStream();
		out.write(launcher);
		byte[] bytes = new byte[BUFFER];
		ByteBuffer buffer = ByteBuffer.wrap(bytes);
		for (long at = 0; jar.read(buffer.clear(), at) > 0; at += buffer.position()) {
			out.write(bytes, 0, buffer.position());
		}
	}

	/** Packs the jar once. Its file has no name, so it ends with this process. */
	private synchronized FileChannel jar() throws IOException {
		if (this.jar == null || !this.jar.isOpen()) {
			Path file = Files.createTempFile("dockermod-command", ".jar");
			try {
				CommandJar.write(Files.newOutputStream(file));
				this.jar = FileChannel.open(file);
			}
			finally {
				Files.delete(file);
			}
		}
		return this.jar;
	}

	@Override
	public synchronized void close() throws IOException {
		if (this.jar != null) {
			this.jar.close();
		}
	}

}
