package com.deblox.dockermod.frontends.api;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.server.observability.RequestObservation;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A {@link ServedApi} that collects the requests for the audit log. */
public abstract class AuditedApi extends ServedApi {

	protected static final String FORM = "application/x-www-form-urlencoded";

	private final List<String> audit = new CopyOnWriteArrayList<>();

	private volatile boolean isListening = true;

	@Autowired
	private ObservationRegistry observations;

	@BeforeEach
	void listen() {
		this.observations.observationConfig().observationHandler(new ObservationHandler<RequestObservation>() {

			@Override
			public void onStop(RequestObservation request) {
				if (request.isChanging()) {
					AuditedApi.this.audit.add(request.request());
				}
			}

			@Override
			public boolean supportsContext(Observation.Context context) {
				return AuditedApi.this.isListening && context instanceof RequestObservation;
			}

		});
	}

	@AfterEach
	void stopListening() {
		this.isListening = false;
	}

	/** The client can have its response before the request has ended. */
	protected void assertAudited(String request) {
		await().untilAsserted(() -> assertThat(this.audit).contains(request));
	}

	protected HttpResponse<String> postAsForm(String path, String body) {
		return send(request("POST", path).header("Content-Type", FORM)
			.POST(HttpRequest.BodyPublishers.ofString(body))
			.build());
	}

}
