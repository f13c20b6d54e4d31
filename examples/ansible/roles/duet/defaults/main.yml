# SPDX-License-Identifier: Apache-2.0
# README.md describes the variables.
duet_cluster_name: duet
duet_nodes: "{{ ansible_play_hosts_all }}"
duet_node_name: "{{ ansible_hostname }}"
duet_addresses: []
duet_package_files: []
duet_fence_key: ""
duet_config: ""
duet_prune: false
duet_wait: 120
