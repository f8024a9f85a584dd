<configuration>
  <include resource="org/springframework/boot/logging/logback/defaults.xml"/>
  <include resource="org/springframework/boot/logging/logback/console-appender.xml"/>
  <appender name="AUDIT" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>/var/log/dockermod/audit.json</file>
    <encoder class="org.springframework.boot.logging.logback.StructuredLogEncoder"><format>ecs</format></encoder>
    <rollingPolicy class="ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy">
      <fileNamePattern>/var/log/dockermod/audit.%d.%i.json.gz</fileNamePattern>
      <maxFileSize>50MB</maxFileSize><maxHistory>90</maxHistory><totalSizeCap>2GB</totalSizeCap>
    </rollingPolicy>
  </appender>
  <logger name="dockermod.audit" additivity="false"><appender-ref ref="AUDIT"/></logger>
  <root level="INFO"><appender-ref ref="CONSOLE"/></root>
</configuration>
