<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>DockerMod's nodes</short>
  <description>Messages, streams and spread networks between the hosts of a cluster.</description>
  <port protocol="tcp" port="5700-5701"/>
  <port protocol="udp" port="5702-5703"/>
</service>
