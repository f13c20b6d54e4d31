// SPDX-License-Identifier: Apache-2.0
// See keywords.hpp.
#include "core/keepalived/keywords.hpp"

#include <array>
#include <map>
#include <set>

#include "core/base/text.hpp"

namespace duet::keepalived {

namespace {

struct KeywordRow {
  Section section;
  Fate fate;
  std::string_view text;
  std::string_view keywords;  ///< between blanks
};

constexpr std::string_view of_vrrp = "it only concerns VRRP's packets";
constexpr std::string_view of_process = "it only concerns keepalived's own processes";
constexpr std::string_view of_ipvs = "IPVS stays with keepalived";
constexpr std::string_view serves_other = "it only serves another directive";
constexpr std::string_view after_split = "Duet announces an address again after a split";
constexpr std::string_view no_rate = "Duet does not limit the rate of announcements across addresses";
constexpr std::string_view no_file = "Duet tracks no files; use a vrrp_script that reads the file";
constexpr std::string_view no_bfd = "Duet has no BFD";
constexpr std::string_view by_kernel = "Duet learns of a lost carrier from the kernel, and does not poll the driver";

constexpr std::array keyword_rows{
    KeywordRow{Section::top, Fate::lost, of_ipvs, "virtual_server virtual_server_group"},
    KeywordRow{Section::top, Fate::lost, "put these into the node's network configuration",
               "static_ipaddress static_routes static_rules"},
    KeywordRow{Section::top, Fate::lost, "a stateless service cannot be in another network namespace", "net_namespace"},
    KeywordRow{Section::top, Fate::lost, no_bfd, "bfd_instance"},
    KeywordRow{Section::top, Fate::differs, no_rate, "garp_group"},
    KeywordRow{Section::top, Fate::differs, by_kernel, "linkbeat_use_polling linkbeat_interfaces"},
    KeywordRow{Section::top, Fate::differs, "Duet has its own delays for a lost carrier", "interface_up_down_delays"},
    KeywordRow{Section::top, Fate::no_effect, serves_other,
               "SSL track_file vrrp_track_file track_group net_namespace_ipvs namespace_with_ipsets"},
    KeywordRow{Section::top, Fate::no_effect, of_process, "use_pid_dir instance child_wait_time"},

    KeywordRow{Section::global, Fate::lost, of_ipvs, "lvs_sync_daemon lvs_timeouts"},
    KeywordRow{Section::global, Fate::lost, "run it from a systemd unit of its own", "startup_script shutdown_script"},
    KeywordRow{Section::global, Fate::lost, "Duet writes to no FIFO; use a notify script",
               "notify_fifo notify_fifo_script vrrp_notify_fifo vrrp_notify_fifo_script"},
    KeywordRow{Section::global, Fate::lost, "Duet has no SNMP or D-Bus interface; it has metrics and alerts",
               "enable_traps enable_snmp_vrrp enable_snmp_keepalived enable_snmp_rfc enable_snmp_rfcv2 "
               "enable_snmp_rfcv3 enable_dbus"},
    KeywordRow{Section::global, Fate::differs, "Duet does not wait; it asks the network before it starts an address",
               "vrrp_startup_delay vrrp_delay_after_boot"},
    KeywordRow{Section::global, Fate::differs, "Duet has its own rules for the groups and the umask of scripts",
               "set_supplementary_groups umask"},
    KeywordRow{Section::global, Fate::differs, "a tracker that cannot run is a warning, and keeps its last verdict",
               "strict_script_exec"},
    KeywordRow{Section::global, Fate::no_effect, "Duet knows the nodes by their names", "router_id lvs_id"},
    KeywordRow{Section::global, Fate::no_effect, "it only serves smtp_alert",
               "notification_email_from smtp_helo_name smtp_connect_timeout no_email_faults"},
    KeywordRow{Section::global, Fate::no_effect, "it only serves virtual_server",
               "smtp_alert_checker checker_log_all_failures lvs_flush lvs_flush_on_stop lvs_flush_onstop nftables_ipvs "
               "nftables_ipvs_priority nftables_ipvs_start_fwmark lvs_notify_fifo lvs_notify_fifo_script "
               "enable_snmp_checker snmp_vs_stats_update_interval snmp_rs_stats_update_interval rs_init_notifies "
               "no_checker_emails"},
    KeywordRow{Section::global, Fate::no_effect, serves_other,
               "startup_script_timeout shutdown_script_timeout vrrp_iptables vrrp_ipsets nftables nftables_priority "
               "nftables_ifindex nftables_counters vrrp_notify_priority_changes fifo_write_vrrp_states_on_reload "
               "snmp_socket dbus_service_name dbus_no_interface_name vmac_prefix vmac_addr_prefix disable_local_igmp "
               "random_seed include_check iproute_usr_dir iproute_etc_dir"},
    KeywordRow{Section::global, Fate::no_effect, of_vrrp,
               "vrrp_mcast_group4 vrrp_mcast_group6 vrrp_version v3_checksum_as_v2 vrrp_lower_prio_no_advert "
               "vrrp_higher_prio_send_advert vrrp_check_unicast_src vrrp_skip_check_adv_addr log_unknown_vrids "
               "vrrp_owner_ignore_adverts vrrp_rx_bufs_policy vrrp_rx_bufs_multiplier"},
    KeywordRow{Section::global, Fate::no_effect, after_split, "vrrp_garp_lower_prio_delay vrrp_garp_lower_prio_repeat"},
    KeywordRow{Section::global, Fate::no_effect, of_process,
               "process_names process_name vrrp_process_name checker_process_name lvs_process_name bfd_process_name "
               "use_symlink_paths max_auto_priority min_auto_priority_delay dynamic_interfaces vrrp_priority "
               "vrrp_no_swap vrrp_rt_priority vrrp_cpu_affinity vrrp_rlimit_rttime vrrp_rlimit_rtime checker_priority "
               "checker_no_swap checker_rt_priority checker_cpu_affinity checker_rlimit_rttime checker_rlimit_rtime "
               "bfd_priority bfd_no_swap bfd_rt_priority bfd_cpu_affinity bfd_rlimit_rttime bfd_rlimit_rtime "
               "vrrp_netlink_cmd_rcv_bufs vrrp_netlink_cmd_rcv_bufs_force vrrp_netlink_monitor_rcv_bufs "
               "vrrp_netlink_monitor_rcv_bufs_force process_monitor_rcv_bufs process_monitor_rcv_bufs_force "
               "lvs_netlink_cmd_rcv_bufs lvs_netlink_cmd_rcv_bufs_force lvs_netlink_monitor_rcv_bufs "
               "lvs_netlink_monitor_rcv_bufs_force reload_check_config reload_time_file reload_repeat reload_file "
               "config_save_dir tmp_config_directory data_use_instance json_version state_dump_file stats_dump_file "
               "json_dump_file state_file_location stats_file_location json_file_location"},
    KeywordRow{Section::global, Fate::differs, no_rate, "vrrp_garp_interval vrrp_gna_interval"},
    KeywordRow{Section::global, Fate::differs, "Duet repeats its announcements for up to 30 s", "vrrp_min_garp"},

    KeywordRow{Section::instance, Fate::lost, "Duet has no virtual MAC address; neighbours must accept announcements",
               "use_vmac use_vmac_addr use_ipvlan"},
    KeywordRow{Section::instance, Fate::lost, "Duet moves no routing rules; put them into the network configuration",
               "virtual_rules"},
    KeywordRow{Section::instance, Fate::lost, of_ipvs, "lvs_sync_daemon_interface"},
    KeywordRow{Section::instance, Fate::lost, "Duet calls no script after a split", "notify_master_rx_lower_pri"},
    KeywordRow{Section::instance, Fate::differs, "Duet calls no script when a resource is deleted", "notify_deleted"},
    KeywordRow{Section::instance, Fate::differs, "corosync notices the loss of its own address", "track_src_ip"},
    KeywordRow{Section::instance, Fate::differs, by_kernel, "linkbeat_use_polling"},
    KeywordRow{Section::instance, Fate::differs, "Duet leaves this sysctl as it is", "promote_secondaries"},
    KeywordRow{Section::instance, Fate::no_effect, "corosync carries the heartbeats",
               "mcast_src_ip unicast_src_ip mcast_dst_ip unicast_ttl unicast_fault_no_peer vrf"},
    KeywordRow{Section::instance, Fate::no_effect, "corosync has its own key", "authentication auth_hmac"},
    KeywordRow{Section::instance, Fate::no_effect, of_vrrp,
               "virtual_router_id version native_ipv6 vmac_xmit_base check_unicast_src old_unicast_checksum "
               "v3_checksum_as_v2 skip_check_adv_addr lower_prio_no_advert higher_prio_send_advert "
               "owner_ignore_adverts kernel_rx_buf_size no_virtual_ipaddress"},
    KeywordRow{Section::instance, Fate::no_effect, of_process, "debug timer_expired_backup thread_timer_expired"},
    KeywordRow{Section::instance, Fate::no_effect, after_split, "garp_lower_prio_delay garp_lower_prio_repeat"},
    KeywordRow{Section::instance, Fate::lost, no_file, "track_file"},
    KeywordRow{Section::instance, Fate::lost, no_bfd, "track_bfd"},
    KeywordRow{Section::instance, Fate::no_effect, serves_other, "notify_priority_changes"},

    KeywordRow{Section::sync_group, Fate::lost, no_file, "track_file"},
    KeywordRow{Section::sync_group, Fate::lost, no_bfd, "track_bfd"},
    KeywordRow{Section::sync_group, Fate::no_effect, serves_other, "notify_priority_changes"},

    KeywordRow{Section::process, Fate::differs, "Duet acts at once", "delay terminate_delay fork_delay"},
    KeywordRow{Section::process, Fate::lost, "Duet only looks for a process's name; use a vrrp_script with pgrep",
               "param_match quorum quorum_max full_command"},
};

constexpr std::string_view block_keywords =
    "global_defs notification_email vrrp_instance vrrp_sync_group group vrrp_script vrrp_track_process track_script "
    "track_process track_interface track_file vrrp_track_file track_bfd track_group virtual_ipaddress "
    "virtual_ipaddress_excluded virtual_routes virtual_rules static_ipaddress static_routes static_rules unicast_peer "
    "authentication auth_hmac virtual_server virtual_server_group SSL bfd_instance garp_group linkbeat_interfaces "
    "interface_up_down_delays";

const KeywordRow* row_of(Section section, std::string_view keyword) {
  static const auto rows = [] {
    std::map<std::pair<Section, std::string_view>, const KeywordRow*> all;
    for (const KeywordRow& row : keyword_rows) {
      for (const std::string_view one : split(row.keywords, ' ')) all[{row.section, one}] = &row;
    }
    return all;
  }();
  const auto found = rows.find({section, keyword});
  return found == rows.end() ? nullptr : found->second;
}

}  // namespace

void note_other(Findings& findings, Section section, const Statement& statement) {
  const KeywordRow* const row = row_of(section, statement.keyword());
  if (row == nullptr && statement.has_block) {
    note(findings, Fate::lost, statement, "keepalived has no such block in this place. Is a '}' missing or spare?");
  } else if (row == nullptr) {
    note(findings, Fate::no_effect, statement, "keepalived has no such keyword in this place, and skips it");
  } else if (statement.has_block && statement.block.empty()) {
    note(findings, Fate::no_effect, statement, "it is empty");
  } else if (row->text == no_rate && statement.word(1) == "0") {
    note(findings, Fate::no_effect, statement, "0 sets no limit");
  } else {
    note(findings, row->fate, statement, row->text);
  }
}

bool check_block(Findings& findings, const Statement& statement) {
  static const std::set with_block{std::from_range, split(block_keywords, ' ')};
  if (statement.has_block == with_block.contains(statement.keyword())) return true;
  note(findings, Fate::lost, statement, statement.has_block ? "keepalived has no such block" : "its '{' is missing");
  return false;
}

}  // namespace duet::keepalived
