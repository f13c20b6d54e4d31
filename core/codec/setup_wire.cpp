// SPDX-License-Identifier: Apache-2.0
// What the command line asks of duet-admind, and its replies, one by one. Names and addresses are taken as they were
// typed: whether they are any good is told with all other errors of a set-up (core/setup), not by the parser.
#include "core/codec/setup_wire.hpp"

#include "core/base/limits.hpp"
#include "core/base/wipe.hpp"
#include "core/codec/admin_wire.hpp"
#include "core/codec/examination_wire.hpp"
#include "core/codec/machine_wire.hpp"
#include "core/codec/node_wire.hpp"

namespace duet::v1 {

namespace {

constexpr std::size_t links_typed = 64;    // 8 are allowed; more are refused with a better text than "limit"
constexpr std::size_t errors_told = 100;   // one for each option and each check of both nodes is less
constexpr std::size_t options_typed = 64;  // corosync.conf(5) knows about 30 of totem

using Options = std::vector<std::pair<std::string, std::string>>;

void put_options(Repeated<SetUpOption>& wire, const Options& options) {
  for (const auto& [name, value] : options) {
    SetUpOption& option = *wire.Add();
    option.set_name(name);
    option.set_value(value);
  }
}

void take_options(Check& check, const char* field, const Repeated<SetUpOption>& wire, Options& options) {
  if (!check.within(field, static_cast<std::size_t>(wire.size()), options_typed)) return;
  options.resize(static_cast<std::size_t>(wire.size()));
  for (std::size_t i = 0; i < options.size(); ++i) {
    const Check::Scope scope{check, field, i};
    check.name("name", wire.Get(static_cast<int>(i)).name(), options[i].first);
    check.name_or_empty("value", wire.Get(static_cast<int>(i)).value(), options[i].second);
  }
}

template <class Wire, class Part, class Request>
void put_on_node(Wire* wire, Part* (Wire::*request)(), const OnNode<Request>& value) {
  wire->set_node(value.node);
  put(*(wire->*request)(), value.request);
}

struct PutSetupRequest {
  SetupRequest& wire;

  void operator()(const duet::MakePairingCode&) const { wire.mutable_make_pairing_code(); }
  void operator()(const duet::PairHosts& value) const {
    PairHosts& out = *wire.mutable_pair_hosts();
    put_list(*out.mutable_hosts(), value.hosts);
    put_secret(*out.mutable_code(), value.code);
    out.set_user(value.user);
    put_secret(*out.mutable_password(), value.password);
    put_names(*out.mutable_fingerprints(), value.fingerprints);
    out.set_first_use(value.first_use);
  }
  void operator()(const duet::ForgetHosts& value) const {
    put_names(*wire.mutable_forget_hosts()->mutable_names(), value.names);
  }
  void operator()(const duet::ListHosts&) const { wire.mutable_list_hosts(); }
  void operator()(const duet::SetUpCluster& value) const {
    SetUpCluster& out = *wire.mutable_set_up_cluster();
    out.set_name(value.name);
    put_list(*out.mutable_nodes(), value.nodes);
    out.set_transport(value.transport);
    put_options(*out.mutable_transport_options(), value.transport_options);
    put_options(*out.mutable_compression(), value.compression);
    put_options(*out.mutable_crypto(), value.crypto);
    for (const Options& link : value.links) put_options(*out.add_links()->mutable_options(), link);
    put_options(*out.mutable_totem(), value.totem);
    put_options(*out.mutable_quorum(), value.quorum);
    out.set_overwrite(value.overwrite);
    out.set_keep_names(value.keep_names);
    out.set_dry_run(value.dry_run);
  }
  void operator()(const duet::ControlNodes& value) const {
    wire.mutable_control_nodes()->set_verb(to_wire(value.verb));
    put_names(*wire.mutable_control_nodes()->mutable_names(), value.names);
    wire.mutable_control_nodes()->set_all(value.all);
    put_names(*wire.mutable_control_nodes()->mutable_units(), value.units);
  }
  void operator()(const duet::ChangeCorosync& value) const {
    wire.mutable_change_corosync()->set_conf(value.conf);
    wire.mutable_change_corosync()->set_based_on(value.based_on);
    wire.mutable_change_corosync()->set_new_key(value.new_key);
    wire.mutable_change_corosync()->set_job(value.job);
  }
  void operator()(const duet::DistributeFenceKey& value) const {
    wire.mutable_distribute_fence_key()->set_host(value.host);
    wire.mutable_distribute_fence_key()->set_renew(value.renew);
  }
  void operator()(const duet::DescribeNodes& value) const {
    put_names(*wire.mutable_describe_nodes()->mutable_names(), value.names);
    if (value.examine) put(*wire.mutable_describe_nodes()->mutable_examine(), *value.examine);
  }
  void operator()(const duet::ReloadCorosync&) const { wire.mutable_reload_corosync(); }
  void operator()(const duet::UnblockQuorum&) const { wire.mutable_unblock_quorum(); }
  void operator()(const duet::KeepSecret& value) const {
    put_secret(*wire.mutable_keep_secret()->mutable_value(), value.value);
  }
  void operator()(const duet::CauseFaultOn& value) const {
    put_on_node(wire.mutable_cause_fault_on(), &CauseFaultOn::mutable_fault, value);
  }
  void operator()(const duet::AskDuetdOn& value) const {
    put_on_node(wire.mutable_ask_duetd_on(), &AskDuetdOn::mutable_ask, value);
  }
  void operator()(const duet::ControlSbdOn& value) const {
    put_on_node(wire.mutable_control_sbd_on(), &ControlSbdOn::mutable_control, value);
  }
  void operator()(const duet::ControlRebootOn& value) const {
    put_on_node(wire.mutable_control_reboot_on(), &ControlRebootOn::mutable_control, value);
  }
  void operator()(const duet::ReadReportOn& value) const {
    put_on_node(wire.mutable_read_report_on(), &ReadReportOn::mutable_read, value);
  }
  void operator()(const duet::ControlJobOn& value) const {
    put_on_node(wire.mutable_control_job_on(), &ControlJobOn::mutable_control, value);
  }
  void operator()(const duet::RollOutFile& value) const { put(*wire.mutable_roll_out_file(), value); }
};

void take(Check& check, const DistributeFenceKey& wire, duet::DistributeFenceKey& value) {
  check.name_or_empty("host", wire.host(), value.host);
  value.renew = wire.renew();
}

void take(Check& check, const KeepSecret& wire, duet::KeepSecret& value) {
  take_secret(check, "value", wire.value(), value.value);
}

void take(Check& check, const CauseFaultOn& wire, duet::CauseFaultOn& value) {
  check.name("node", wire.node(), value.node);
  take_part(check, "fault", wire.fault(), value.request);
}

void take(Check& check, const AskDuetdOn& wire, duet::AskDuetdOn& value) {
  check.name("node", wire.node(), value.node);
  take_part(check, "ask", wire.ask(), value.request);
}

void take(Check& check, const ControlSbdOn& wire, duet::ControlSbdOn& value) {
  check.name("node", wire.node(), value.node);
  take_part(check, "control", wire.control(), value.request);
}

void take(Check& check, const ControlRebootOn& wire, duet::ControlRebootOn& value) {
  check.name("node", wire.node(), value.node);
  take_part(check, "control", wire.control(), value.request);
}

void take(Check& check, const ReadReportOn& wire, duet::ReadReportOn& value) {
  check.name("node", wire.node(), value.node);
  take_part(check, "read", wire.read(), value.request);
}

void take(Check& check, const ControlJobOn& wire, duet::ControlJobOn& value) {
  check.name_or_empty("node", wire.node(), value.node);
  take_part(check, "control", wire.control(), value.request);
}

void take(Check& check, const PairHosts& wire, duet::PairHosts& value) {
  take_list(check, "hosts", wire.hosts(), limits::nodes, value.hosts);
  take_secret(check, "code", wire.code(), value.code);
  check.name_or_empty("user", wire.user(), value.user);
  take_secret(check, "password", wire.password(), value.password);
  if (!check.within("fingerprints", static_cast<std::size_t>(wire.fingerprints_size()), limits::nodes)) return;
  for (int i = 0; i < wire.fingerprints_size(); ++i) {
    const Check::Scope scope{check, "fingerprints", static_cast<std::size_t>(i)};
    check.digest("", wire.fingerprints(i), value.fingerprints.emplace_back());
  }
  value.first_use = wire.first_use();
}

void take(Check& check, const ForgetHosts& wire, duet::ForgetHosts& value) {
  take_names(check, "names", wire.names(), limits::nodes, value.names);
}

void take(Check& check, const SetUpCluster& wire, duet::SetUpCluster& value) {
  check.name("name", wire.name(), value.name);
  take_list(check, "nodes", wire.nodes(), limits::nodes, value.nodes);
  check.name_or_empty("transport", wire.transport(), value.transport);
  take_options(check, "transport_options", wire.transport_options(), value.transport_options);
  take_options(check, "compression", wire.compression(), value.compression);
  take_options(check, "crypto", wire.crypto(), value.crypto);
  if (!check.within("links", static_cast<std::size_t>(wire.links_size()), links_typed)) return;
  for (const SetUpLink& link : wire.links()) take_options(check, "links", link.options(), value.links.emplace_back());
  take_options(check, "totem", wire.totem(), value.totem);
  take_options(check, "quorum", wire.quorum(), value.quorum);
  value.overwrite = wire.overwrite();
  value.keep_names = wire.keep_names();
  value.dry_run = wire.dry_run();
}

void take(Check& check, const ControlNodes& wire, duet::ControlNodes& value) {
  take_enum(check, "verb", wire.verb(), value.verb);
  take_names(check, "names", wire.names(), limits::nodes, value.names);
  value.all = wire.all();
  take_units(check, wire.units(), value.verb, value.units);
}

void take(Check& check, const ChangeCorosync& wire, duet::ChangeCorosync& value) {
  check.text("conf", wire.conf(), file_size_max(duet::FileKind::corosync_conf), value.conf);
  check.digest_or_empty("based_on", wire.based_on(), value.based_on);
  value.new_key = wire.new_key();
  if (!wire.job().empty()) take_change(check, wire.job(), value.job);
}

void take(Check& check, const DescribeNodes& wire, duet::DescribeNodes& value) {
  take_names(check, "names", wire.names(), limits::nodes, value.names);
  if (wire.has_examine()) take_part(check, "examine", wire.examine(), value.examine.emplace());
}

void put(SetupProgress& wire, const duet::SetupProgress& value) {
  wire.set_node(value.node);
  wire.set_text(display_text(value.text, limits::text_length));
  wire.set_warning(value.warning);
}

void take(Check& check, const SetupProgress& wire, duet::SetupProgress& value) {
  check.name_or_empty("node", wire.node(), value.node);
  check.text("text", wire.text(), limits::text_length, value.text);
  value.warning = wire.warning();
}

void put(SetupResult& wire, const duet::SetupResult& value) {
  if (value.error) put(*wire.mutable_error(), *value.error);
  put_list(*wire.mutable_more(), value.more);
  wire.set_text(display_text(value.text, limits::preview_length));
  put_list(*wire.mutable_nodes(), value.nodes);
  put_list(*wire.mutable_hosts(), value.hosts);
  wire.set_answer(value.answer);
  if (value.reboot) put(*wire.mutable_reboot(), *value.reboot);
}

void take(Check& check, const SetupResult& wire, duet::SetupResult& value) {
  if (wire.has_error()) take_part(check, "error", wire.error(), value.error.emplace());
  take_list(check, "more", wire.more(), errors_told, value.more);
  check.text("text", wire.text(), limits::preview_length, value.text);
  take_list(check, "nodes", wire.nodes(), limits::nodes, value.nodes);
  take_list(check, "hosts", wire.hosts(), limits::nodes, value.hosts);
  if (check.within("answer", wire.answer().size(), duetd_answer_max)) value.answer = wire.answer();
  if (wire.has_reboot()) take_part(check, "reboot", wire.reboot(), value.reboot.emplace());
}

template <class Value, class Wire, class Variant>
void take_setup_body(Check& check, const char* field, const Wire& wire, Variant& out) {
  const Check::Scope scope{check, field};
  take(check, wire, out.template emplace<Value>());
}

}  // namespace

void put(HostAddress& wire, const duet::HostAddress& value) {
  wire.set_name(value.name);
  wire.set_address(value.address);
  wire.set_port(value.port);
}

void take(Check& check, const HostAddress& wire, duet::HostAddress& value) {
  check.name("name", wire.name(), value.name);
  check.name_or_empty("address", wire.address(), value.address);
  check.number("port", wire.port(), 0, 65535, value.port);
}

void put(SetUpNode& wire, const duet::SetUpNode& value) {
  wire.set_name(value.name);
  put_names(*wire.mutable_addresses(), value.addresses);
}

void take(Check& check, const SetUpNode& wire, duet::SetUpNode& value) {
  check.name("name", wire.name(), value.name);
  take_names(check, "addresses", wire.addresses(), links_typed, value.addresses);
}

void put(NodeOutcome& wire, const duet::NodeOutcome& value) {
  wire.set_node(value.node);
  if (value.error) put(*wire.mutable_error(), *value.error);
  if (value.facts) put(*wire.mutable_facts(), *value.facts);
  wire.set_fingerprint(value.fingerprint);
}

void take(Check& check, const NodeOutcome& wire, duet::NodeOutcome& value) {
  check.name("node", wire.node(), value.node);
  if (wire.has_error()) take_part(check, "error", wire.error(), value.error.emplace());
  if (wire.has_facts()) take_part(check, "facts", wire.facts(), value.facts.emplace());
  check.digest_or_empty("fingerprint", wire.fingerprint(), value.fingerprint);
}

void put(SetupRequest& wire, const duet::SetupRequest& value) {
  wire.set_number(value.number);
  std::visit(PutSetupRequest{wire}, value.body);
}

void take(Check& check, const SetupRequest& wire, duet::SetupRequest& value) {
  value.number = wire.number();
  switch (wire.body_case()) {
    case SetupRequest::kMakePairingCode:
      value.body = duet::MakePairingCode{};
      return;
    case SetupRequest::kPairHosts:
      return take_setup_body<duet::PairHosts>(check, "pair_hosts", wire.pair_hosts(), value.body);
    case SetupRequest::kForgetHosts:
      return take_setup_body<duet::ForgetHosts>(check, "forget_hosts", wire.forget_hosts(), value.body);
    case SetupRequest::kListHosts:
      value.body = duet::ListHosts{};
      return;
    case SetupRequest::kSetUpCluster:
      return take_setup_body<duet::SetUpCluster>(check, "set_up_cluster", wire.set_up_cluster(), value.body);
    case SetupRequest::kControlNodes:
      return take_setup_body<duet::ControlNodes>(check, "control_nodes", wire.control_nodes(), value.body);
    case SetupRequest::kChangeCorosync:
      return take_setup_body<duet::ChangeCorosync>(check, "change_corosync", wire.change_corosync(), value.body);
    case SetupRequest::kDistributeFenceKey:
      return take_setup_body<duet::DistributeFenceKey>(check, "distribute_fence_key", wire.distribute_fence_key(),
                                                       value.body);
    case SetupRequest::kDescribeNodes:
      return take_setup_body<duet::DescribeNodes>(check, "describe_nodes", wire.describe_nodes(), value.body);
    case SetupRequest::kReloadCorosync:
      value.body = duet::ReloadCorosync{};
      return;
    case SetupRequest::kUnblockQuorum:
      value.body = duet::UnblockQuorum{};
      return;
    case SetupRequest::kKeepSecret:
      return take_setup_body<duet::KeepSecret>(check, "keep_secret", wire.keep_secret(), value.body);
    case SetupRequest::kCauseFaultOn:
      return take_setup_body<duet::CauseFaultOn>(check, "cause_fault_on", wire.cause_fault_on(), value.body);
    case SetupRequest::kAskDuetdOn:
      return take_setup_body<duet::AskDuetdOn>(check, "ask_duetd_on", wire.ask_duetd_on(), value.body);
    case SetupRequest::kControlSbdOn:
      return take_setup_body<duet::ControlSbdOn>(check, "control_sbd_on", wire.control_sbd_on(), value.body);
    case SetupRequest::kControlRebootOn:
      return take_setup_body<duet::ControlRebootOn>(check, "control_reboot_on", wire.control_reboot_on(), value.body);
    case SetupRequest::kRollOutFile:
      return take_setup_body<duet::RollOutFile>(check, "roll_out_file", wire.roll_out_file(), value.body);
    case SetupRequest::kReadReportOn:
      return take_setup_body<duet::ReadReportOn>(check, "read_report_on", wire.read_report_on(), value.body);
    case SetupRequest::kControlJobOn:
      return take_setup_body<duet::ControlJobOn>(check, "control_job_on", wire.control_job_on(), value.body);
    case SetupRequest::BODY_NOT_SET:
      return check.refuse("body", {}, "a request that is known here");
  }
}

void wipe(SetupRequest& wire) {
  if (wire.has_roll_out_file()) wipe_contents(*wire.mutable_roll_out_file());
  if (wire.has_keep_secret()) duet::wipe(*wire.mutable_keep_secret()->mutable_value());
  if (!wire.has_pair_hosts()) return;
  duet::wipe(*wire.mutable_pair_hosts()->mutable_code());
  duet::wipe(*wire.mutable_pair_hosts()->mutable_password());
}

void put(SetupReply& wire, const duet::SetupReply& value) {
  wire.set_number(value.number);
  if (const auto* progress = std::get_if<duet::SetupProgress>(&value.body)) {
    put(*wire.mutable_progress(), *progress);
  } else {
    put(*wire.mutable_result(), std::get<duet::SetupResult>(value.body));
  }
}

void take(Check& check, const SetupReply& wire, duet::SetupReply& value) {
  value.number = wire.number();
  switch (wire.body_case()) {
    case SetupReply::kProgress:
      return take_setup_body<duet::SetupProgress>(check, "progress", wire.progress(), value.body);
    case SetupReply::kResult:
      return take_setup_body<duet::SetupResult>(check, "result", wire.result(), value.body);
    case SetupReply::BODY_NOT_SET:
      return check.refuse("body", {}, "a reply that is known here");
  }
}

}  // namespace duet::v1
