<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The formatter sees to layout; these are the rules of the house that it cannot know. -->
<module name="com.puppycrawl.tools.checkstyle.Checker">
	<property name="fileExtensions" value="java"/>
	<module name="FileLength">
		<property name="max" value="400"/>
	</module>
	<module name="RegexpSingleline">
		<property name="format" value="@author|@Value\(|import lombok|System\.out\."/>
		<property name="message" value="not in this house: @author, @Value, Lombok, System.out"/>
	</module>
	<module name="RegexpMultiline">
		<property name="id" value="ports"/>
		<property name="format" value="findAvailableTcpPort|new ServerSocket\(\s*0|new InetSocketAddress\(([^()]|\([^()]*\))*,\s*0\)"/>
		<property name="message" value="another process can get this port once it is closed: use TestPorts.reserve()"/>
	</module>
	<module name="SuppressionSingleFilter">
		<property name="id" value="ports"/>
		<property name="files" value="src.main.java"/>
	</module>
	<module name="SuppressWarningsFilter"/>
	<!-- the name of a test class says what it tests -->
	<module name="SuppressionSingleFilter">
		<property name="checks" value="MissingJavadocType"/>
		<property name="files" value="Tests\.java$"/>
	</module>
	<module name="com.puppycrawl.tools.checkstyle.TreeWalker">
		<module name="SuppressWarningsHolder"/>
		<module name="AvoidStarImport"/>
		<module name="UnusedImports"/>
		<module name="RedundantImport"/>
		<module name="EmptyBlock">
			<property name="option" value="text"/>
		</module>
		<module name="EqualsHashCode"/>
		<module name="FallThrough"/>
		<module name="MissingSwitchDefault"/>
		<module name="NeedBraces"/>
		<module name="OneTopLevelClass"/>
		<module name="FinalClass"/>
		<module name="MissingJavadocType">
			<property name="scope" value="package"/>
			<property name="skipAnnotations" value="Generated, Configuration"/>
		</module>
		<module name="MethodLength">
			<property name="max" value="60"/>
		</module>
		<module name="ParameterNumber">
			<property name="max" value="8"/>
			<property name="tokens" value="METHOD_DEF"/>
		</module>
		<module name="CyclomaticComplexity">
			<property name="max" value="14"/>
			<property name="switchBlockAsSingleDecisionPoint" value="true"/>
		</module>
	</module>
</module>
