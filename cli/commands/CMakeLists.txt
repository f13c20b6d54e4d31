# SPDX-License-Identifier: Apache-2.0
# cli/commands: the tables of commands, and their handlers by subject.
duet_library(cli LAYER 11
  SOURCES cluster/administer.cpp cluster/cluster.cpp cluster/cluster_node.cpp cluster/cluster_setup.cpp
          cluster/corosync.cpp cluster/corosync_change.cpp cluster/init.cpp cluster/node.cpp cluster/pairing.cpp
          cluster/quorum.cpp cluster/setup_words.cpp cluster/uidgid.cpp configuration/alert.cpp
          configuration/config.cpp configuration/known_config.cpp configuration/property.cpp configuration/show.cpp
          configuration/whole_config.cpp constraints/constraint.cpp constraints/constraint_rule.cpp
          constraints/constraint_set.cpp constraints/constraint_show.cpp diagnosis/doctor.cpp diagnosis/events.cpp
          diagnosis/explain.cpp diagnosis/moment.cpp diagnosis/outlook.cpp diagnosis/report.cpp diagnosis/simulate.cpp
          diagnosis/status.cpp diagnosis/status_one.cpp diagnosis/suppose.cpp diagnosis/watch.cpp
          drills/crash_test.cpp drills/drill.cpp drills/drill_checks.cpp drills/drill_picture.cpp
          drills/drill_watch.cpp fencing/stonith.cpp fencing/stonith_fence.cpp fencing/stonith_key.cpp
          fencing/stonith_test.cpp general.cpp pacemaker/hand_back.cpp pacemaker/import.cpp pacemaker/other_names.cpp
          pacemaker/pacemaker.cpp pacemaker/take_over.cpp resources/agent_show.cpp resources/clone.cpp
          resources/debug.cpp resources/defaults.cpp resources/group.cpp resources/relocate.cpp
          resources/resource_change.cpp resources/resource_create.cpp resources/resource_show.cpp
          resources/scripts.cpp
          resources/utilization.cpp run.cpp tables/table.cpp tables/table_agents.cpp tables/table_alert.cpp
          tables/table_cluster.cpp tables/table_constraint.cpp tables/table_general.cpp tables/table_node.cpp
          tables/table_placement.cpp tables/table_resource.cpp tables/table_status.cpp tables/table_stonith.cpp
          topics.cpp diagnosis/status_sections.cpp pacemaker/cib_query.cpp diagnosis/firewalld.cpp
          pacemaker/handover.cpp pacemaker/inheritance.cpp pacemaker/inherited_sbd.cpp
          constraints/location.cpp resources/tag.cpp resources/restart.cpp diagnosis/hosts.cpp
          fencing/sbd.cpp fencing/sbd_device.cpp fencing/sbd_show.cpp fencing/sbd_watchdog.cpp
          diagnosis/doctor_health.cpp diagnosis/status_query.cpp cluster/node_rename.cpp
          cluster/newcomer.cpp pacemaker/bounded_xpath.cpp diagnosis/panic_device.cpp completion.cpp
          cluster/node_reboot.cpp cluster/rollout.cpp cluster/init_plan.cpp cluster/init_on_both.cpp
          cluster/planned_job.cpp cluster/consent.cpp cluster/surveys.cpp cluster/init_files.cpp cluster/init_map.cpp
          keepalived/import.cpp
          cluster/newcomer_files.cpp cluster/rollout_targets.cpp
          keepalived/pair.cpp keepalived/take_over.cpp keepalived/hand_back.cpp
          configuration/backup.cpp configuration/pushed.cpp configuration/command_file.cpp
          configuration/declared_file.cpp configuration/statements.cpp configuration/verify.cpp
  DEPENDS cli_change listed)
