package com.deblox.dockermod.frontends.dockerapi;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

import com.deblox.dockermod.base.bytes.UploadStream;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.server.web.StreamedResponse;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

/**
 * Writes the response of an engine to the client: as a whole, or as a stream.
 */
final class ResponseWriter {

	private static final int BUFFER = 32 * 1024;

	private ResponseWriter() {
	}

	/**
	 * Writes a response.
	 * @param engineResponse its response; is closed, at once or when its stream ends
	 */
	static void write(HttpServletRequest request, HttpServletResponse response, EngineRequest engineRequest,
			EngineResponse engineResponse) throws IOException, ServletException {
		StreamOptions streaming = engineRequest.streaming();
		boolean isEmpty = engineRequest.method().equals("HEAD") || engineResponse.status() == 204
				|| engineResponse.status() == 304 || "0".equals(engineResponse.header("Content-Length"));
		if (streaming == null || (isEmpty && engineResponse.hijacked() == null) || isUploading(streaming)) {
			try (engineResponse) {
				StreamedResponse.head(response, engineResponse);
				if (isUploading(streaming)) {
					// Tomcat cannot use the connection again while another thread reads
					// the rest of the upload
					response.setHeader("Connection", "close");
				}
				copy(response, engineResponse);
			}
		}
		else {
			StreamedResponse.send(request, response, engineResponse, RequestReader.upgrade(request),
					engineResponse.hijacked() != null || engineRequest.isEndless());
		}
	}

	private static boolean isUploading(@Nullable StreamOptions streaming) {
		return streaming != null && streaming.upload() instanceof UploadStream upload && !upload.isEnded();
	}

	private static void copy(HttpServletResponse response, EngineResponse engineResponse) throws IOException {
		byte[] inMemory = engineResponse.bodyInMemory();
		if (inMemory != null) {
			if (inMemory.length > 0) {
				// with a known length, Tomcat sends no chunks
				response.setContentLength(inMemory.length);
				response.getOutputStream().write(inMemory);
			}
			return;
		}
		InputStream in = engineResponse.body();
		OutputStream out = response.getOutputStream();
		byte[] bytes = new byte[BUFFER];
		for (int read = in.read(bytes); read >= 0; read = in.read(bytes)) {
			out.write(bytes, 0, read);
			if (in.available() == 0) {
				out.flush();
			}
		}
	}

}
