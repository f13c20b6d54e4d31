# SPDX-License-Identifier: Apache-2.0
- name: Start duet-admind
  ansible.builtin.service:
    name: duet-admind
    state: started
    enabled: true

- name: Describe this node
  ansible.builtin.set_fact:
    duet_node_words: "{{ [duet_node_name] + duet_addresses | map('regex_replace', '^', 'addr=') | list }}"

- name: Pair the nodes and create the cluster
  when: inventory_hostname == duet_nodes[0]
  vars:
    duet_peer_words: "{{ hostvars[duet_nodes[1]].duet_node_words }}"
  block:
    - name: Ask whether the nodes are paired
      ansible.builtin.command:
        argv: [duet, pcsd, status, "{{ duet_peer_words[0] }}"]
      register: duet_paired
      check_mode: false
      changed_when: duet_paired.rc != 0
      failed_when: false

    - name: Get a pairing code
      ansible.builtin.command: duet token
      delegate_to: "{{ duet_nodes[1] }}"
      register: duet_code
      when: duet_paired.rc != 0
      no_log: true

    # The code may show in Ansible's log, but this command uses it up.
    - name: Pair the nodes
      ansible.builtin.command:
        argv: "{{ ['duet', 'cluster', 'auth', '--token=-'] + duet_peer_words[:2] }}"
        stdin: "{{ duet_code.stdout }}"
      when: duet_paired.rc != 0 and not ansible_check_mode

    - name: Create the cluster
      ansible.builtin.command:
        argv: "{{ ['duet', '--output-format=json', 'cluster', 'setup', duet_cluster_name] + duet_node_words + duet_peer_words }}"
      register: duet_setup
      changed_when: duet_setup.rc == 0 and (duet_setup.stdout | from_json).changed
      when: not ansible_check_mode

- name: Start the cluster, now and at boot
  ansible.builtin.service:
    name: "{{ item }}"
    state: started
    enabled: true
  loop: [corosync, duetd]
  register: duet_started

- name: Configure the cluster
  when: inventory_hostname == duet_nodes[0] and not (ansible_check_mode and duet_started is changed)
  block:
    - name: Wait for both nodes
      ansible.builtin.command:
        argv: [duet, cluster, start, --all, "--wait={{ duet_wait }}"]
      changed_when: false

    # It may have passwords, so only the error is shown.
    - name: Apply the configuration
      ansible.builtin.command:
        argv: >-
          {{ ['duet', 'apply', '-f', '-', '--output-format=json']
             + (['--prune', '--yes'] if duet_prune | bool else [])
             + ['--dry-run' if ansible_check_mode else '--wait=' ~ duet_wait] }}
        stdin: "{{ duet_config if duet_config is string else duet_config | to_json }}"
      register: duet_applied
      check_mode: false
      changed_when: duet_applied.rc == 0 and (duet_applied.stdout | from_json)['dry_run' if ansible_check_mode else 'changed']
      failed_when: false
      when: duet_config | length > 0
      no_log: true

    - name: Report a configuration that has failed
      ansible.builtin.fail:
        msg: "{{ duet_applied.stderr }}{{ duet_applied.stdout }}"
      when: duet_applied.rc | default(0) != 0

    - name: Report the notes, such as the operating state that was kept
      ansible.builtin.debug:
        msg: "{{ duet_notes }}"
      vars:
        duet_notes: "{{ (duet_applied.stdout | default('{}') | from_json).notes | default([]) }}"
      when: duet_notes | length > 0
