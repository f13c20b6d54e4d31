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
    duet_config: |
      duet stonith create vmfence fence_xvm pcmk_host_map={{ map | quote }} notice=yes op monitor interval=30s
      duet resource create VIP ocf:duet:IPaddr2 ip={{ ip | quote }} cidr_netmask=24 \
          op monitor interval=30s meta tickle-clients=true --group hagroup
      duet resource create haproxy systemd:haproxy op monitor interval=60s --group hagroup
  roles:
    - duet
