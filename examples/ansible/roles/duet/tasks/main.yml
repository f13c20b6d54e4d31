# SPDX-License-Identifier: Apache-2.0
- name: Check that both nodes take part
  ansible.builtin.assert:
    that: duet_nodes | length == 2 and duet_nodes is subset(ansible_play_batch)
    fail_msg: A cluster has two nodes. Run the play on both, without --limit or serial, or name them in duet_nodes.
    quiet: true

- name: Set up the pair
  any_errors_fatal: true
  block:
    - ansible.builtin.import_tasks: install.yml
    - ansible.builtin.import_tasks: cluster.yml
      when: not (ansible_check_mode and duet_installed is changed)
