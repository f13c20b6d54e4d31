<?xml version="1.0"?>
<resources>
  <group id="hagroup">
    <meta_attributes id="hagroup-meta_attributes">
      <nvpair id="hagroup-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/>
    </meta_attributes>
    <primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2">
      <meta_attributes id="VIP-meta_attributes">
        <nvpair id="VIP-meta_attributes-priority" name="priority" value="5"/>
        <nvpair id="VIP-meta_attributes-utilization.cpu" name="utilization.cpu" value="1"/>
      </meta_attributes>
      <instance_attributes id="VIP-instance_attributes">
        <nvpair id="VIP-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
        <nvpair id="VIP-instance_attributes-ip" name="ip" value="192.168.122.100"/>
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
  <primitive id="vmfence" class="stonith" type="fence_xvm">
    <instance_attributes id="vmfence-instance_attributes">
      <nvpair id="vmfence-instance_attributes-pcmk_host_map" name="pcmk_host_map" value="server1:Node1;server4:Node4"/>
    </instance_attributes>
    <operations>
      <op id="vmfence-monitor-interval-30s" name="monitor" interval="30s"/>
    </operations>
  </primitive>
</resources>
