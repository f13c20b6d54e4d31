<?xml version="1.0" encoding="utf-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<service>
  <short>Duet status page</short>
  <description>The status page and the Prometheus metrics of duet-webd.</description>
  <port protocol="tcp" port="9664"/>
</service>
