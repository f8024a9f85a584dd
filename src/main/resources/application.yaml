# The default settings of a node. application.yaml in its working directory overrides them.
spring:
  application:
    name: dockermod
  # 'dockermod cluster create' and 'join' write cluster.yaml, and the package writes limits.yaml. The user's application.yaml
  # overrides both.
  config:
    import:
      - optional:file:${dockermod.folder:.}/cluster.yaml
      - optional:file:${dockermod.folder:.}/limits.yaml
  threads:
    virtual:
      enabled: true
  autoconfigure:
    # These configurations slow down requests, starts or scrapes, for metrics and beans that nobody uses.
    exclude:
      - org.springframework.boot.autoconfigure.aop.AopAutoConfiguration
      - org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration
      - org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration
      - org.springframework.boot.micrometer.observation.autoconfigure.ScheduledTasksObservationAutoConfiguration
      - org.springframework.boot.webmvc.autoconfigure.WebMvcObservationAutoConfiguration
      - org.springframework.boot.tomcat.autoconfigure.metrics.TomcatMetricsAutoConfiguration
      - org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAspectsAutoConfiguration
      - org.springframework.boot.micrometer.metrics.autoconfigure.MetricsEndpointAutoConfiguration
      - org.springframework.boot.micrometer.metrics.autoconfigure.logging.logback.LogbackMetricsAutoConfiguration
      - org.springframework.boot.micrometer.metrics.autoconfigure.ssl.SslMetricsAutoConfiguration
      - org.springframework.boot.micrometer.metrics.autoconfigure.startup.StartupTimeMetricsListenerAutoConfiguration
      - org.springframework.boot.micrometer.metrics.autoconfigure.task.TaskExecutorMetricsAutoConfiguration
  main:
    banner-mode: "off"
  lifecycle:
    timeout-per-shutdown-phase: 10s
  # The node serves static files only on explicit paths.
  web:
    resources:
      add-mappings: false
  # The node reads each body unchanged. These filters would parse forms and change the character set.
  mvc:
    formcontent:
      filter:
        enabled: false
  servlet:
    encoding:
      enabled: false
    multipart:
      enabled: false

server:
  # Without settings, the node listens on loopback only.
  address: 127.0.0.1
  port: 8080
  # GracefulShutdown finishes the running requests before Spring stops the web server.
  shutdown: immediate
  # The node takes the client's address from the connection, because a client can forge headers.
  forward-headers-strategy: none
  error:
    whitelabel:
      enabled: false

management:
  endpoints:
    web:
      exposure:
        include: health,info,prometheus
      discovery:
        enabled: false
  endpoint:
    health:
      probes:
        enabled: true
      show-details: when-authorized
  info:
    defaults:
      enabled: false
  metrics:
    use-global-registry: false
    # A scrape contains DockerMod's metrics, and those of the JVM, the process and the host that common dashboards use.
    enable:
      all: false
      dockermod: true
      jvm: true
      jvm.classes.loaded.count: false
      jvm.compilation: false
      jvm.gc.concurrent: false
      jvm.gc.live: false
      jvm.gc.max: false
      jvm.gc.overhead: false
      jvm.info: false
      jvm.memory.usage: false
      jvm.threads.started: false
      process: true
      process.cpu.time: false
      system: true
  health:
    diskspace:
      enabled: false
    hazelcast:
      enabled: false
    ping:
      enabled: false
    ssl:
      enabled: false

logging:
  include-application-name: false
  pattern:
    # Each log line names the node, and the request id if there is one.
    correlation: "[${dockermod.node.in-logs:?}] %replace([%X{trace.id}-%X{span.id}] ){'^.-. $',''}"
  # For JSON log lines, set logging.structured.format.console=ecs.
  structured:
    ecs:
      service:
        node-name: ${dockermod.node.in-logs:?}
  level:
    com.hazelcast: warn
    # It logs each failed connection to a daemon that is down, and at the level debug all secrets in requests.
    org.apache.hc.client5: warn
    # TracingConfiguration reports failed exports once.
    io.opentelemetry: "off"
    # StartFailureReporter prints why a start failed. These loggers would add noise.
    org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext: error
    org.springframework.boot.tomcat.servlet.DeferredServletContainerInitializers: "off"
    com.hazelcast.instance.AddressPicker: "off"
    org.apache.catalina.loader.WebappClassLoaderBase: error
    org.springframework.boot.autoconfigure.logging: warn
    # It would log a malformed header line, including a token.
    org.apache.coyote.http11.Http11Processor: warn
