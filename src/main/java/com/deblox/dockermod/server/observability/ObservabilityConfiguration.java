package com.deblox.dockermod.server.observability;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.settings.ProgramVersion;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.tomcat.ConfigurableTomcatWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * The beans for metrics, the audit log and {@code /actuator/info}.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(AuditProperties.class)
@Import({ RequestMeters.class, ProcessMeters.class })
class ObservabilityConfiguration {

	@Bean
	Observations observations(ObservationRegistry registry, ObjectProvider<SubjectIndex> index) {
		return new Observations(registry, index.getIfAvailable(() -> SubjectIndex.EMPTY));
	}

	@Bean
	RequestAudit requestAudit(AuditProperties properties, ObjectProvider<AuditSink> store) {
		return new RequestAudit(properties, logAnd(store));
	}

	@Bean
	WebServerFactoryCustomizer<ConfigurableTomcatWebServerFactory> refusedRequestAudit(
			ObjectProvider<AuditSink> store) {
		return (factory) -> factory.addEngineValves(new RefusedRequestAudit(logAnd(store)));
	}

	private static AuditSink logAnd(ObjectProvider<AuditSink> provider) {
		AuditSink store = provider.getIfAvailable();
		return (record) -> {
			if (store != null) {
				store.add(record);
			}
			AuditLine.write(record);
		};
	}

	@Bean
	InfoContributor buildInfo(NodeName self) {
		return (info) -> info.withDetail("version", ProgramVersion.current())
			.withDetail("commit", ProgramVersion.commit())
			.withDetail("dockerInstance", self.value());
	}

	@Bean
	MeterBinder buildInfoMeter(NodeName self) {
		return (registry) -> Gauge.builder("dockermod.build.info", () -> 1)
			.description("The version and commit of this node. The value is always 1")
			.tag("version", ProgramVersion.current())
			.tag("commit", ProgramVersion.commit())
			.tag("node", self.value())
			.register(registry);
	}

}
