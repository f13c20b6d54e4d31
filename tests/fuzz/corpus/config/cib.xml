<?xml version="1.0"?>
<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" admin_epoch="0" epoch="0" num_updates="0" cib-last-written="" update-origin="" update-client="duet" update-user="" have-quorum="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="server1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-rack" name="rack" value="7"/>
          <nvpair id="nodes-1-room" name="room" value="Zürich 2"/>
        </instance_attributes>
      </node>
      <node id="2" uname="server4">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-alone" name="alone" value="once"/>
          <nvpair id="nodes-2-utilization.cpu" name="utilization.cpu" value="4"/>
          <nvpair id="nodes-2-utilization.memory" name="utilization.memory" value="2048"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <group id="hagroup">
        <primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="VIP-instance_attributes">
            <nvpair id="VIP-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
            <nvpair id="VIP-instance_attributes-ip" name="ip" value="10.77.0.100"/>
          </instance_attributes>
          <operations>
            <op id="VIP-monitor-interval-30s" name="monitor" interval="30s"/>
            <op id="VIP-start-interval-0s" name="start" interval="0s" timeout="20s"/>
            <op id="VIP-stop-interval-0s" name="stop" interval="0s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="haproxy" class="systemd" type="haproxy">
          <operations>
            <op id="haproxy-monitor-interval-60s" name="monitor" interval="60s"/>
            <op id="haproxy-start-interval-0s" name="start" interval="0s" timeout="100s"/>
            <op id="haproxy-stop-interval-0s" name="stop" interval="0s" timeout="100s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="app" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="app-meta_attributes">
          <nvpair id="app-meta_attributes-allow-migrate" name="allow-migrate" value="true"/>
          <nvpair id="app-meta_attributes-failure-timeout" name="failure-timeout" value="10min"/>
          <nvpair id="app-meta_attributes-migration-threshold" name="migration-threshold" value="3"/>
          <nvpair id="app-meta_attributes-target-role" name="target-role" value="Stopped"/>
          <nvpair id="app-meta_attributes-utilization.cpu" name="utilization.cpu" value="2"/>
        </meta_attributes>
        <instance_attributes id="app-instance_attributes">
          <nvpair id="app-instance_attributes-fake" name="fake" value="two words"/>
        </instance_attributes>
        <operations>
          <op id="app-monitor-interval-20s" name="monitor" interval="20s" on-fail="restart"/>
          <op id="app-start-interval-0s" name="start" interval="0s" timeout="20s"/>
          <op id="app-stop-interval-0s" name="stop" interval="0s" timeout="20s"/>
          <op id="app-reload-interval-0s" name="reload" interval="0s" timeout="20s"/>
          <op id="app-migrate_to-interval-0s" name="migrate_to" interval="0s" timeout="20s"/>
          <op id="app-migrate_from-interval-0s" name="migrate_from" interval="0s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="stuck" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="stuck-meta_attributes">
          <nvpair id="stuck-meta_attributes-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
        <operations>
          <op id="stuck-stop-interval-0s" name="stop" interval="0s" on-fail="block"/>
          <op id="stuck-start-interval-0s" name="start" interval="0s" timeout="20s"/>
          <op id="stuck-monitor-interval-10s" name="monitor" interval="10s" timeout="20s"/>
          <op id="stuck-reload-interval-0s" name="reload" interval="0s" timeout="20s"/>
          <op id="stuck-migrate_to-interval-0s" name="migrate_to" interval="0s" timeout="20s"/>
          <op id="stuck-migrate_from-interval-0s" name="migrate_from" interval="0s" timeout="20s"/>
        </operations>
      </primitive>
      <clone id="state-clone">
        <meta_attributes id="state-clone-meta_attributes">
          <nvpair id="state-clone-meta_attributes-notify" name="notify" value="true"/>
          <nvpair id="state-clone-meta_attributes-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="state" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="state-monitor-interval-10s" name="monitor" interval="10s" role="Promoted"/>
            <op id="state-monitor-interval-11s" name="monitor" interval="11s" role="Unpromoted"/>
            <op id="state-start-interval-0s" name="start" interval="0s" timeout="20s"/>
            <op id="state-stop-interval-0s" name="stop" interval="0s" timeout="20s"/>
            <op id="state-promote-interval-0s" name="promote" interval="0s" timeout="20s"/>
            <op id="state-demote-interval-0s" name="demote" interval="0s" timeout="20s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="everywhere-clone">
        <meta_attributes id="everywhere-clone-meta_attributes">
          <nvpair id="everywhere-clone-meta_attributes-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="everywhere" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="everywhere-start-interval-0s" name="start" interval="0s" timeout="20s"/>
            <op id="everywhere-stop-interval-0s" name="stop" interval="0s" timeout="20s"/>
            <op id="everywhere-monitor-interval-10s" name="monitor" interval="10s" timeout="20s"/>
            <op id="everywhere-reload-interval-0s" name="reload" interval="0s" timeout="20s"/>
            <op id="everywhere-migrate_to-interval-0s" name="migrate_to" interval="0s" timeout="20s"/>
            <op id="everywhere-migrate_from-interval-0s" name="migrate_from" interval="0s" timeout="20s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="vmfence" class="stonith" type="fence_xvm">
        <instance_attributes id="vmfence-instance_attributes">
          <nvpair id="vmfence-instance_attributes-notice" name="notice" value="yes"/>
          <nvpair id="vmfence-instance_attributes-pcmk_host_map" name="pcmk_host_map" value="server1:Node1;server4:Node4"/>
        </instance_attributes>
        <operations>
          <op id="vmfence-monitor-interval-30s" name="monitor" interval="30s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="location-app-server4-500" rsc="app" node="server4" score="500"/>
      <rsc_location id="cli-ban-stuck-on-server1" rsc="stuck" node="server1" score="-INFINITY"/>
      <rsc_location id="location-app" rsc="app">
        <rule id="location-app-rule" score="-200" boolean-op="or">
          <expression id="location-app-rule-1" attribute="pingd" operation="lt" value="1"/>
          <expression id="location-app-rule-2" attribute="pingd" operation="not_defined"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="colocation-app-hagroup-50" rsc="app" with-rsc="hagroup" score="50"/>
      <rsc_colocation id="colocation-app-state-clone-20" rsc="app" with-rsc="state-clone" score="20" with-rsc-role="Promoted"/>
      <rsc_order id="order-hagroup-app-optional" first="hagroup" then="app" first-action="start" then-action="start" kind="Optional" symmetrical="false"/>
      <rsc_order id="order-state-clone-app-optional" first="state-clone" then="app" first-action="promote" then-action="start" kind="Optional" symmetrical="true"/>
    </constraints>
    <fencing-topology>
      <fencing-level id="fl-server1-1" target="server1" index="1" devices="vmfence"/>
    </fencing-topology>
    <op_defaults>
      <meta_attributes id="op_defaults-meta_attributes">
        <nvpair id="op_defaults-meta_attributes-timeout" name="timeout" value="45s"/>
      </meta_attributes>
    </op_defaults>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-meta_attributes">
        <nvpair id="rsc_defaults-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
    <alerts>
      <alert id="log" path="/usr/bin/true">
        <instance_attributes id="log-instance_attributes">
          <nvpair id="log-instance_attributes-level" name="level" value="info"/>
        </instance_attributes>
        <meta_attributes id="log-meta_attributes">
          <nvpair id="log-meta_attributes-timeout" name="timeout" value="15s"/>
        </meta_attributes>
        <recipient id="log-recipient" value="ops@example.org">
          <meta_attributes id="log-recipient-meta_attributes">
            <nvpair id="log-recipient-meta_attributes-summary" name="summary" value="true"/>
          </meta_attributes>
        </recipient>
      </alert>
      <alert id="ops" path="webhook">
        <instance_attributes id="ops-instance_attributes">
          <nvpair id="ops-instance_attributes-secret" name="secret" value="&lt;hidden&gt;"/>
          <nvpair id="ops-instance_attributes-url" name="url" value="http://127.0.0.1:9/duet"/>
        </instance_attributes>
      </alert>
    </alerts>
  </configuration>
  <status/>
</cib>
