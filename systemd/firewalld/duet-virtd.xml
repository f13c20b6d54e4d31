<?xml version="1.0" encoding="utf-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<service>
  <short>Duet fence host</short>
  <description>Fence requests to duet-virtd, by multicast or TCP. Open it in the zone of the nodes' network.</description>
  <port protocol="udp" port="1229"/>
  <port protocol="tcp" port="1229"/>
  <protocol value="igmp"/>
</service>
