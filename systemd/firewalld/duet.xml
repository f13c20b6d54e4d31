<?xml version="1.0" encoding="utf-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<service>
  <short>Duet node</short>
  <description>A node of a Duet cluster: corosync, duet-admind, and the callbacks and notices of the fence host.</description>
  <port protocol="udp" port="5405-5412"/>
  <port protocol="tcp" port="2224"/>
  <port protocol="tcp" port="1229"/>
  <port protocol="udp" port="1229"/>
  <protocol value="igmp"/>
</service>
