// SPDX-License-Identifier: Apache-2.0
// What the command line asks of duet-admind, and its replies, one by one. Names and addresses are taken as they were
// typed: whether they are any good is told with all other errors of a set-up (core/setup), not by the parser.
#include "core/codec/setup_wire.hpp"

#include "core/base/limits.hpp"
#include "core/codec/admin_wire.hpp"
#include "core/codec/examination_wire.hpp"
#include "core/codec/machine_wire.hpp"
#include "core/codec/node_wire.hpp"

namespace duet::v1 {

namespace {

constexpr std::size_t links_typed = 64;    // 8 are allowed; more are refused with a better text than "limit"
constexpr std::size_t errors_told = 100;   // one for each option and each check of both nodes is less
constexpr std::size_t options_typed = 64;  // corosync.conf(5) knows about 30 of totem

using Option = std::pair<std::string, std::string>;

}  // namespace

DUET_MESSAGE(HostAddress) {
  DUET_FIELD(name, as::name);
  DUET_FIELD(address, as::or_empty(as::name));
  DUET_FIELD(port, as::Number{0, 65535});
}

DUET_SECRET_MESSAGE(PairHosts) {
  DUET_FIELD(hosts, as::List{limits::nodes});
  DUET_FIELD(code, as::Password{});
  DUET_FIELD(user, as::or_empty(as::name));
  DUET_FIELD(password, as::Password{});
  DUET_FIELD(fingerprints, as::List{limits::nodes}, as::digest);
  DUET_FIELD(first_use);
}

DUET_MESSAGE(ForgetHosts) {
  DUET_FIELD(names, as::List{limits::nodes}, as::name);
}

DUET_MESSAGE(SetUpNode) {
  DUET_FIELD(name, as::name);
  DUET_FIELD(addresses, as::List{links_typed}, as::name);
}

DUET_MESSAGE_AS(SetUpOption, Option) {
  DUET_FIELD_AS(name, value.first, as::name);
  DUET_FIELD_AS(value, value.second, as::or_empty(as::name));
}

DUET_MESSAGE_AS(SetUpLink, std::vector<Option>) {
  DUET_FIELD_AS(options, value, as::List{options_typed});
}

DUET_MESSAGE(SetUpCluster) {
  DUET_FIELD(name, as::name);
  DUET_FIELD(nodes, as::List{limits::nodes});
  DUET_FIELD(transport, as::or_empty(as::name));
  DUET_FIELD(transport_options, as::List{options_typed});
  DUET_FIELD(compression, as::List{options_typed});
  DUET_FIELD(crypto, as::List{options_typed});
  DUET_FIELD(links, as::List{links_typed});
  DUET_FIELD(totem, as::List{options_typed});
  DUET_FIELD(quorum, as::List{options_typed});
  DUET_FIELD(overwrite);
  DUET_FIELD(keep_names);
  DUET_FIELD(dry_run);
}

DUET_MESSAGE(ControlNodes) {
  DUET_FIELD(verb);
  DUET_FIELD(names, as::List{limits::nodes}, as::name);
  DUET_FIELD(all);
  DUET_FIELD(units, unit_list(value.verb), as::unit_name);
}

DUET_MESSAGE(ChangeCorosync) {
  DUET_FIELD(conf, as::ExactText{file_size_max(duet::FileKind::corosync_conf)});
  DUET_FIELD(based_on, as::or_empty(as::digest));
  DUET_FIELD(new_key);
  DUET_FIELD(job, as::or_empty(as::change));
}

DUET_MESSAGE(DistributeFenceKey) {
  DUET_FIELD(host, as::or_empty(as::name));
  DUET_FIELD(renew);
  DUET_FIELD(domains, as::ExactText{limits::preview_length});
}

DUET_MESSAGE(DescribeNodes) {
  DUET_FIELD(names, as::List{limits::nodes}, as::name);
  DUET_FIELD(examine);
}

DUET_SECRET_MESSAGE(KeepSecret) {
  DUET_FIELD(value, as::Password{});
  DUET_FIELD(reference, as::or_empty(as::name));
}

DUET_MESSAGE(CauseFaultOn) {
  DUET_FIELD(node, as::name);
  DUET_FIELD_AS(fault, value.request);
}

DUET_MESSAGE(AskDuetdOn) {
  DUET_FIELD(node, as::name);
  DUET_FIELD_AS(ask, value.request);
}

DUET_MESSAGE(ControlSbdOn) {
  DUET_FIELD(node, as::name);
  DUET_FIELD_AS(control, value.request);
}

DUET_MESSAGE(ControlRebootOn) {
  DUET_FIELD(node, as::name);
  DUET_FIELD_AS(control, value.request);
}

DUET_MESSAGE(ReadReportOn) {
  DUET_FIELD(node, as::name);
  DUET_FIELD_AS(read, value.request);
}

DUET_MESSAGE(ControlJobOn) {
  DUET_FIELD(node, as::or_empty(as::name));
  DUET_FIELD_AS(control, value.request);
}

DUET_MESSAGE(ControlKeepalivedOn) {
  DUET_FIELD(names, as::List{limits::nodes}, as::name);
  DUET_FIELD(request);
}

DUET_SECRET_MESSAGE(SetupRequest) {
  DUET_FIELD(number);
  one_of<pass>(check, wire, value.body, "body", "a request that is known here",
               DUET_CASE(make_pairing_code, MakePairingCode), DUET_CASE(pair_hosts, PairHosts),
               DUET_CASE(forget_hosts, ForgetHosts), DUET_CASE(list_hosts, ListHosts),
               DUET_CASE(set_up_cluster, SetUpCluster), DUET_CASE(control_nodes, ControlNodes),
               DUET_CASE(change_corosync, ChangeCorosync), DUET_CASE(distribute_fence_key, DistributeFenceKey),
               DUET_CASE(describe_nodes, DescribeNodes), DUET_CASE(reload_corosync, ReloadCorosync),
               DUET_CASE(unblock_quorum, UnblockQuorum), DUET_CASE(keep_secret, KeepSecret),
               DUET_CASE(cause_fault_on, CauseFaultOn), DUET_CASE(ask_duetd_on, AskDuetdOn),
               DUET_CASE(control_sbd_on, ControlSbdOn), DUET_CASE(control_reboot_on, ControlRebootOn),
               DUET_CASE(roll_out_file, RollOutFile), DUET_CASE(read_report_on, ReadReportOn),
               DUET_CASE(control_job_on, ControlJobOn), DUET_CASE(supply_file, SupplyFile),
               DUET_CASE(control_keepalived_on, ControlKeepalivedOn));
}

DUET_MESSAGE(SetupProgress) {
  DUET_FIELD(node, as::or_empty(as::name));
  DUET_FIELD(text, as::Text{});
  DUET_FIELD(warning);
}

DUET_MESSAGE(NodeOutcome) {
  DUET_FIELD(node, as::name);
  DUET_FIELD(error);
  DUET_FIELD(facts);
  DUET_FIELD(fingerprint, as::or_empty(as::digest));
}

DUET_MESSAGE(SetupResult) {
  DUET_FIELD(error);
  DUET_FIELD(more, as::List{errors_told});
  DUET_FIELD(text, as::Text{limits::preview_length});
  DUET_FIELD(nodes, as::List{limits::nodes});
  DUET_FIELD(hosts, as::List{limits::nodes});
  DUET_FIELD(answer, as::Bytes{duetd_answer_max});
  DUET_FIELD(reboot);
  DUET_FIELD(doubt, as::Text{});
}

DUET_MESSAGE(SetupReply) {
  DUET_FIELD(number);
  one_of<pass>(check, wire, value.body, "body", "a reply that is known here", DUET_CASE(progress, SetupProgress),
               DUET_CASE(result, SetupResult));
}

}  // namespace duet::v1
