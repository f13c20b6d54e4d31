# SPDX-License-Identifier: Apache-2.0
# The haproxy pair of the tutorial. README.md says what it needs.
- name: A floating address and haproxy, with fencing through the hypervisor
  hosts: pair
  become: true
  vars:
    ip: 192.168.122.100
    map: server1:Node1;server4:Node4
    duet_cluster_name: TestCluster
    duet_package_files: "{{ query('fileglob', playbook_dir ~ '/duet_*.deb') }}"
    duet_fence_key: fence_xvm.key
    duet_config:
      schema: duet.config/2
      devices:
        - id: vmfence
          agent: fence_xvm
          parameters: {pcmk_host_map: "{{ map }}"}
      resources:
        - id: VIP
          agent: ocf:heartbeat:IPaddr2
          parameters: {ip: "{{ ip }}", cidr_netmask: "24"}
          meta: {tickle-clients: "true"}
          operations: [{action: monitor, options: {interval: 30s}}]
        - id: haproxy
          agent: systemd:haproxy
          operations: [{action: monitor, options: {interval: 60s}}]
      groups:
        - id: hagroup
          members: [VIP, haproxy]
  roles:
    - duet
