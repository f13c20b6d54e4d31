// SPDX-License-Identifier: Apache-2.0
// All bounds in one place, each with its reason.
#pragma once

#include <cstddef>

#include "core/base/time.hpp"

namespace duet::limits {

// --- sizes -----------------------------------------------------------------------------------------------------------
inline constexpr std::size_t id_length = 64;          ///< resource, group, constraint id (stream.md, "What is checked")
inline constexpr std::size_t node_name_length = 255;  ///< longest host name (RFC 1123)
inline constexpr std::size_t parameter_value_length =
    8192;                                       ///< longest value seen in real agents is a few hundred bytes
inline constexpr std::size_t resources = 1000;  ///< ten times the size that performance figures speak of
inline constexpr std::size_t parameters_per_resource = 256;       ///< largest agent of the field has about 120
inline constexpr std::size_t stream_body = 64 * 1024;             ///< SEC-CPG 3
inline constexpr std::size_t snapshot_chunk = 32 * 1024;          ///< replication.md 11
inline constexpr std::size_t snapshot_history = 4 * 1024 * 1024;  ///< old commits that a joiner gets; the rest: state
inline constexpr std::size_t snapshot_total = 16 * 1024 * 1024;   ///< 1,000 resources need about 1 MiB
inline constexpr std::size_t config_size = 4 * 1024 * 1024;       ///< encoded; a snapshot has room for several
inline constexpr std::size_t change_size = 3 * config_size;       ///< removes one configuration and adds another
inline constexpr std::size_t history_page = 1024 * 1024;          ///< of old commits that are decoded at a time
inline constexpr std::size_t ipc_frame_admin = 1024 * 1024;       ///< SEC-IPC 5
inline constexpr std::size_t ipc_frame_reader = 64 * 1024;        ///< SEC-IPC 5
inline constexpr std::size_t agent_output = 64 * 1024;            ///< replication.md 9
inline constexpr std::size_t agent_output_large = 1024 * 1024;    ///< meta-data and list, replication.md 9
inline constexpr std::size_t failure_history = 200;               ///< failed actions kept; the oldest go first
inline constexpr std::size_t events = 1000;                       ///< a fail-over of 100 resources has some 250
/// With its text of reason_length, `events` of these still fit into one answer to another machine.
inline constexpr std::size_t event_detail_length = 320;
inline constexpr std::size_t fencing_history = 500;  ///< as Pacemaker (agents.md 4.5)
inline constexpr std::size_t alerts = 32;            ///< each takes one of a configuration's 256 properties
inline constexpr std::size_t alert_recipients = 16;  ///< of one alert
inline constexpr std::size_t alert_size = 4000;      ///< in hexadecimal, an alert must fit into parameter_value_length
inline constexpr std::size_t alert_problems = 4;     ///< that a node reports; they travel with each heartbeat
inline constexpr std::size_t alert_problem_length = 400;  ///< as much as the status shows of a warning

/// Of the attributes that agents write, with deletions that are not yet forgotten; galera uses five per node.
inline constexpr std::size_t attributes = 1000;
inline constexpr std::size_t attribute_value_length = 1024;  ///< the longest of real agents names a host and a file

// --- what decoding accepts (core/codec) ------------------------------------------------------------------------------
inline constexpr unsigned links = 8;      ///< of knet, numbered 0 .. 7
inline constexpr std::size_t nodes = 16;  ///< above two: validation, not the parser, explains why a third is refused
inline constexpr std::size_t name_length = 255;             ///< attribute, parameter, action, cluster name, author
inline constexpr std::size_t agent_name_length = 64;        ///< SEC-AGENT 1
inline constexpr std::size_t unit_name_length = 255;        ///< systemd's UNIT_NAME_MAX
inline constexpr std::size_t command_length = 8192;         ///< typed command that a commit keeps; a longer one is cut
inline constexpr std::size_t reason_length = 512;           ///< exit reason of an agent
inline constexpr std::size_t text_length = 4096;            ///< why, detail, note: one paragraph for people
inline constexpr std::size_t preview_length = 1024 * 1024;  ///< a line for each operation of 1,000 resources
inline constexpr std::size_t operations_per_resource = 64;  ///< actions times intervals; a dozen is usual
inline constexpr std::size_t constraints = 10 * resources;  ///< of each kind
inline constexpr std::size_t edits_per_request = 1000;      ///< in one message; more travel in chunks
inline constexpr std::size_t edits_per_change = 120 * resources;  ///< from any configuration to any other
inline constexpr std::size_t kept_runs = 10 * resources;          ///< orders and monitors that execd keeps
inline constexpr Duration duration_max = 24h * 3652;              ///< 10 years, as parse_duration()
inline constexpr Duration ipc_wait_max = 30s;                     ///< GetCluster

// --- times -----------------------------------------------------------------------------------------------------------
inline constexpr Duration tick_interval = 1s;  ///< replication.md 2
/// A resource that fails sooner than this after its start has failed quickly (core/policy/crash_loop.hpp).
inline constexpr Duration stable_after = 5s;
inline constexpr Duration order_fresh = 1s;         ///< S12: an order older than this is not begun
inline constexpr Duration loop_gap = 1s;            ///< S12: a longer pause between two turns of the loop voids orders
inline constexpr Duration disk_patience = 2s;       ///< replication.md 10: then E3 counts for starts without the disk
inline constexpr Duration peer_silence = 30s;       ///< S4(c)
inline constexpr Duration refused_window = 10s;     ///< SEC-CPG 4
inline constexpr std::size_t refused_messages = 3;  ///< in that time, of one node: it is blocked
inline constexpr Duration startup_fence_wait = 120s;        ///< S4(e)
inline constexpr Duration attribute_copy_wait = 1s;         ///< for the peer's durable copy of a permanent one
inline constexpr Duration operation_timeout_default = 20s;  ///< resources.md 4
inline constexpr Duration fence_timeout_default = 60s;      ///< stonith-timeout
inline constexpr Duration fence_status_timeout = 1s;        ///< power state asked before a delay, replication.md 7
inline constexpr Duration fence_status_again = 500ms;       ///< and once more during the delay
inline constexpr Duration trial_call = 10s;                 ///< one question to a device that is about to be configured
inline constexpr Duration trial_total = 25s;                ///< all of them on one node; an administrator waits for it
inline constexpr Duration trial_answer =
    28s;                                  ///< the other node's report has come by then, or does not come (L8: 30 s)
inline constexpr std::size_t trials = 4;  ///< at once on a node, of all administrators
inline constexpr Duration fence_delay_default = 5s;  ///< 2 x F_max, F_max = 2.5 s, replication.md 7
inline constexpr Duration fence_backoff_first = 1s;  ///< L5
inline constexpr Duration fence_backoff_max = 60s;   ///< L5

}  // namespace duet::limits
