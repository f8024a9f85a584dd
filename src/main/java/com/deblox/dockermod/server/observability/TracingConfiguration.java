package com.deblox.dockermod.server.observability;

import java.util.Collection;
import java.util.concurrent.atomic.AtomicBoolean;

import com.deblox.dockermod.base.engine.EngineTracing;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.settings.ProgramVersion;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporterBuilder;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The beans for traces. Without an endpoint there are none, and no class of OpenTelemetry
 * is loaded.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(TracingProperties.ENDPOINT)
@EnableConfigurationProperties(TracingProperties.class)
class TracingConfiguration {

	@Bean
	Spans spans(NodeName self, TracingProperties properties) {
		Resource resource = Resource.create(Attributes.builder()
			.put("service.name", "dockermod")
			.put("service.version", ProgramVersion.current())
			.put("service.instance.id", self.value())
			.put("host.name", self.value())
			.build());
		return new Spans(resource, properties.probability(), processor(properties));
	}

	/** The queue is limited. Spans that do not fit are dropped, and no request waits. */
	private static SpanProcessor processor(TracingProperties properties) {
		TracingProperties.Otlp otlp = properties.otlp();
		OtlpHttpSpanExporterBuilder exporter = OtlpHttpSpanExporter.builder()
			.setEndpoint(otlp.endpoint())
			.setTimeout(otlp.timeout());
		otlp.headers().forEach(exporter::addHeader);
		return BatchSpanProcessor.builder(new LogOnceExporter(exporter.build(), otlp.endpoint()))
			.setScheduleDelay(properties.export().scheduleDelay())
			.setMaxQueueSize(properties.export().maxQueueSize())
			.setMaxExportBatchSize(properties.export().maxBatchSize())
			.setExporterTimeout(otlp.timeout())
			.build();
	}

	@Bean
	EngineTracing engineTracing(Spans spans) {
		return (role, node, engine) -> new TracedEngine(role, node, engine, spans);
	}

	/**
	 * Logs the first failure to send traces, and the next success. The exporter itself
	 * would log each failure, so its own logging is off.
	 */
	private static final class LogOnceExporter implements SpanExporter {

		private static final Logger logger = LoggerFactory.getLogger(LogOnceExporter.class);

		private final SpanExporter exporter;

		private final String endpoint;

		private final AtomicBoolean failing = new AtomicBoolean();

		LogOnceExporter(SpanExporter exporter, String endpoint) {
			this.exporter = exporter;
			this.endpoint = endpoint;
		}

		@Override
		public CompletableResultCode export(Collection<SpanData> spans) {
			CompletableResultCode result = this.exporter.export(spans);
			return result.whenComplete(() -> log(result));
		}

		private void log(CompletableResultCode result) {
			if (result.isSuccess()) {
				if (this.failing.compareAndSet(true, false)) {
					logger.info("Traces are sent to {} again", this.endpoint);
				}
			}
			else if (this.failing.compareAndSet(false, true)) {
				logger.warn("Traces cannot be sent to {}: {}. Requests do not wait for it, and the traces are dropped",
						this.endpoint, reason(result.getFailureThrowable()));
			}
		}

		/** Only classes that are internal to the exporter know the HTTP status. */
		private static String reason(@Nullable Throwable failure) {
			Throwable cause = (failure != null) ? failure.getCause() : null;
			return (cause != null) ? cause.toString() : "the collector refuses them";
		}

		@Override
		public CompletableResultCode flush() {
			return this.exporter.flush();
		}

		@Override
		public CompletableResultCode shutdown() {
			return this.exporter.shutdown();
		}

	}

}
