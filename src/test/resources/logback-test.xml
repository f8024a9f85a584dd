<?xml version="1.0" encoding="UTF-8"?>
<configuration>
	<include resource="org/springframework/boot/logging/logback/defaults.xml"/>
	<include resource="org/springframework/boot/logging/logback/console-appender.xml"/>
	<root level="info">
		<appender-ref ref="CONSOLE"/>
	</root>
	<!-- members come and go by the dozen -->
	<logger name="com.hazelcast" level="error"/>
	<logger name="org.apache.hc" level="warn"/>
	<logger name="com.tngtech.archunit" level="warn"/>
</configuration>
