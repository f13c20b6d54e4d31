// SPDX-License-Identifier: Apache-2.0
// The functions behind the command table, by file.
#pragma once

#include "cli/grammar/command.hpp"

namespace duet::cli {

using HandlerType = Outcome<Exit>(Shell&, const Invocation&);

// resource_create.cpp
HandlerType resource_create, resource_update, resource_meta, resource_description, resource_op_add, resource_op_delete;
// clone.cpp
HandlerType resource_clone, resource_promotable, resource_master, resource_unclone;
/// Translates the syntax that --future selects, and calls resource_create.
HandlerType resource_create_by_syntax;
// defaults.cpp
HandlerType resource_defaults, resource_op_defaults;
// resource_change.cpp
HandlerType resource_delete, resource_enable, resource_disable, resource_safe_disable, resource_restart, resource_move,
    resource_ban, resource_clear, resource_manage, resource_unmanage, resource_cleanup, resource_refresh,
    resource_move_with_constraint;
// resource_show.cpp
HandlerType resource_status, resource_config, resource_failcount, resource_list, resource_standards, resource_providers,
    resource_agents, resource_describe, resource_relations;
// group.cpp
HandlerType group_add, group_delete, group_list;
// constraint_rule.cpp
HandlerType rule_add;
// constraint.cpp
HandlerType constraint_delete, location_set, location_add, location_delete, order_add, order_delete, colocation_add,
    colocation_delete;
// constraint_set.cpp
HandlerType colocation_set;
// constraint_show.cpp
HandlerType constraint_config, constraint_ref, location_show, order_show, colocation_show;
// stonith.cpp
HandlerType stonith_status, stonith_config, stonith_list, stonith_describe, stonith_create, stonith_update,
    stonith_delete, stonith_enable, stonith_disable, stonith_cleanup, stonith_refresh, stonith_meta;
// stonith_fence.cpp
HandlerType stonith_fence, stonith_test, stonith_confirm, stonith_cancel, stonith_history, stonith_history_cleanup,
    level_show, level_add, level_delete, level_clear, level_verify;
// stonith_key.cpp
HandlerType stonith_key_generate, stonith_key_digest, stonith_key_distribute, stonith_key_rotate;
// node.cpp
HandlerType node_standby, node_unstandby, node_maintenance, node_unmaintenance, node_attribute, node_reboot, rollout;
// consent.cpp
HandlerType consent_show, consent_give, consent_withdraw;
// debug.cpp
HandlerType debug_start, debug_stop, debug_monitor;
// relocate.cpp
HandlerType relocate_show, relocate_run, relocate_clear;
// tag.cpp
HandlerType tag_config, tag_create, tag_update, tag_delete;
// utilization.cpp
HandlerType resource_utilization, node_utilization;
// scripts.cpp
HandlerType resource_track, resource_untrack, resource_notify;
// property.cpp
HandlerType property_show, property_set, property_unset, property_describe, property_defaults;
// status.cpp
HandlerType status, status_resources, status_nodes, status_cluster, status_groups, status_wait, status_query,
    status_corosync, cluster_status;
// sbd.cpp, sbd_device.cpp, sbd_show.cpp, sbd_watchdog.cpp
HandlerType sbd_enable, sbd_disable, sbd_device_setup, sbd_device_message, sbd_status, sbd_config, sbd_watchdog_list,
    sbd_watchdog_test;
// events.cpp
HandlerType events;
// watch.cpp
HandlerType watch_command;
// doctor.cpp
HandlerType doctor_command;
// explain.cpp
HandlerType why, why_not;
// verify.cpp
HandlerType verify;
// config.cpp
HandlerType config_show, config_adopt, export_config, cluster_cib, cluster_cib_query, config_backup, history,
    show_commit, diff_commits;
// whole_config.cpp
HandlerType rollback, confirm_changes, apply_file, config_restore, cib_push;
// import.cpp
HandlerType import_cib;
// report.cpp
HandlerType report;
// crash_test.cpp
HandlerType crash_test;
// simulate.cpp
HandlerType simulate;
// cluster.cpp, cluster_setup.cpp, cluster_node.cpp
HandlerType cluster_stop, cluster_start, cluster_kill, cluster_enable, cluster_disable, cluster_destroy,
    cluster_take_over, cluster_hand_back, cluster_setup, node_remove, node_add, node_replace, node_clear;
// node_rename.cpp
HandlerType node_rename, node_rename_corosync;
// pairing.cpp
HandlerType cluster_auth, host_deauth, token, pcsd_status, not_needed;
// corosync.cpp
HandlerType corosync_config, corosync_config_update, corosync_uuid, cluster_rename, link_add, link_delete, link_update,
    corosync_show, corosync_sync, corosync_key, corosync_reload;
// uidgid.cpp
HandlerType uidgid_list, uidgid_add, uidgid_delete;
// quorum.cpp
HandlerType quorum_config, quorum_update, quorum_unblock, quorum_device, status_quorum;
// alert.cpp
HandlerType alert_config, alert_create, alert_update, alert_delete, recipient_add, recipient_update, recipient_delete;
// alert_check.cpp
HandlerType alert_test;
// init.cpp
HandlerType init;
// general.cpp
HandlerType help, version, complete, completion, not_yet_command;

}  // namespace duet::cli
