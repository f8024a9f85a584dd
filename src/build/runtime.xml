<?xml version="1.0" encoding="UTF-8"?>
<!-- A Java runtime with the modules of src/main/dist/modules and no others, out of the JDK that builds (jlink). -->
<project name="runtime" basedir="../..">

	<target name="known">
		<loadfile property="runtime.modules" srcFile="src/main/dist/modules">
			<filterchain>
				<tokenfilter>
					<replaceregex pattern="\s*#.*" replace=""/>
					<ignoreblank/>
				</tokenfilter>
				<suffixlines suffix=","/>
				<striplinebreaks/>
			</filterchain>
		</loadfile>
		<property name="runtime.made.of" value="${java.home} ${java.runtime.version} ${runtime.modules}"/>
		<loadfile property="runtime.was.made.of" srcFile="${target}/runtime.txt" failonerror="false" quiet="true"/>
		<condition property="runtime.fits">
			<equals arg1="${runtime.made.of}" arg2="${runtime.was.made.of}"/>
		</condition>
	</target>

	<target name="runtime" depends="known" unless="runtime.fits">
		<delete dir="${target}/runtime"/>
		<delete file="${target}/runtime.txt"/>
		<exec executable="${java.home}/bin/jlink" failonerror="true">
			<arg line="--add-modules ${runtime.modules} --output ${target}/runtime"/>
			<arg value="@${basedir}/src/build/jlink.options"/>
		</exec>
		<echo file="${target}/runtime.txt" message="${runtime.made.of}"/>
	</target>

</project>
