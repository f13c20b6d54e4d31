# SPDX-License-Identifier: Apache-2.0
- name: Copy the package files
  ansible.builtin.copy:
    src: "{{ item }}"
    dest: /var/cache/duet-packages/
    mode: "0644"
  loop: "{{ duet_package_files }}"
  register: duet_copied

# An upgrade restarts the daemons, so the nodes take turns.
- name: Install the package files
  ansible.builtin.apt:
    deb: /var/cache/duet-packages/{{ item | basename }}
  loop: "{{ duet_package_files }}"
  when: not (ansible_check_mode and duet_copied is changed)
  throttle: 1

- name: Install Duet from a repository
  ansible.builtin.package:
    name: duet
  when: not duet_package_files
  register: duet_fetched

- name: Note whether Duet is new
  ansible.builtin.set_fact:
    duet_installed: "{{ duet_copied if duet_package_files else duet_fetched }}"

- name: Install the fence key
  when: duet_fence_key | length > 0
  block:
    - name: Create /etc/cluster
      ansible.builtin.file:
        path: /etc/cluster
        state: directory

    - name: Copy the fence key
      ansible.builtin.copy:
        src: "{{ duet_fence_key }}"
        dest: /etc/cluster/fence_xvm.key
        owner: root
        mode: "0600"
      diff: false
