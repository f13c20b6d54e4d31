// SPDX-License-Identifier: Apache-2.0
// What one duet-admind asks of another, and its replies, one by one. The first two requests come from strangers, all
// others from a node that is paired and still not trusted to be sane (SEC-TLS 5).
#include "core/codec/node_wire.hpp"

#include "core/base/limits.hpp"
#include "core/base/wipe.hpp"
#include "core/codec/admin_wire.hpp"
#include "core/codec/examination_wire.hpp"
#include "core/codec/machine_wire.hpp"

namespace duet::v1 {

template <>
struct WireOf<duet::ChangeFate> : WireEnum<ChangeFate, duet::ChangeFate::switched> {};
static_assert(to_wire(duet::ChangeFate::unknown) == CHANGE_FATE_UNKNOWN &&
              to_wire(duet::ChangeFate::staged) == CHANGE_FATE_STAGED &&
              to_wire(duet::ChangeFate::switched) == CHANGE_FATE_SWITCHED);

namespace {

constexpr std::size_t addresses_max = 64;  // of one machine or name; a host with many VLANs has a few dozen
constexpr std::size_t names_asked = 64;    // names of two nodes and one address of each for 8 links
constexpr std::size_t proof_size = 32;     // HMAC-SHA-256

struct PutNodeRequest {
  NodeRequest& wire;

  void operator()(const duet::PairByCode& value) const { put(*wire.mutable_pair_by_code(), value); }
  void operator()(const duet::PairByPassword& value) const {
    PairByPassword& out = *wire.mutable_pair_by_password();
    put(*out.mutable_self(), value.self);
    out.set_user(value.user);
    put_secret(*out.mutable_password(), value.password);
  }
  void operator()(const duet::DescribeNode& value) const {
    put_names(*wire.mutable_describe_node()->mutable_names(), value.names);
    if (value.examine) put(*wire.mutable_describe_node()->mutable_examine(), *value.examine);
  }
  void operator()(const duet::StageChange& value) const {
    StageChange& out = *wire.mutable_stage_change();
    out.set_change(value.change);
    put_names(*out.mutable_members(), value.members);
    put_list(*out.mutable_files(), value.files);
    put_list(*out.mutable_nodes(), value.nodes);
    out.set_overwrite(value.overwrite);
    out.set_based_on(value.based_on);
  }
  void operator()(const duet::SwitchChange& value) const { wire.mutable_switch_change()->set_change(value.change); }
  void operator()(const duet::DropChange& value) const { wire.mutable_drop_change()->set_change(value.change); }
  void operator()(const duet::AskChange& value) const { wire.mutable_ask_change()->set_change(value.change); }
  void operator()(const duet::ForgetNode& value) const {
    wire.mutable_forget_node()->set_fingerprint(value.fingerprint);
  }
  void operator()(const duet::ReadFile& value) const { put(*wire.mutable_read_file(), value); }
  void operator()(const duet::ControlCluster& value) const { put(*wire.mutable_control_cluster(), value); }
  void operator()(const duet::AddSecrets& value) const { put(*wire.mutable_add_secrets(), value); }
  void operator()(const duet::CauseFault& value) const { put(*wire.mutable_cause_fault(), value); }
  void operator()(const duet::AskDuetd& value) const { put(*wire.mutable_ask_duetd(), value); }
  void operator()(const duet::ControlSbd& value) const { put(*wire.mutable_control_sbd(), value); }
  void operator()(const duet::ShareClients& value) const { put(*wire.mutable_share_clients(), value); }
  void operator()(const duet::RebootMachine& value) const { put(*wire.mutable_reboot_machine(), value); }
  void operator()(const duet::ControlReboot& value) const { put(*wire.mutable_control_reboot(), value); }
  void operator()(const duet::ChangeFile& value) const { put(*wire.mutable_change_file(), value); }
  void operator()(const duet::ReadReport& value) const { put(*wire.mutable_read_report(), value); }
  void operator()(const duet::JobList& value) const { put(*wire.mutable_job_list(), value); }
  void operator()(const duet::ControlJob& value) const { put(*wire.mutable_control_job(), value); }
  void operator()(const duet::FetchFenceKey& value) const {
    FetchFenceKey& out = *wire.mutable_fetch_fence_key();
    out.set_host(value.host);
    out.set_proof(value.proof);
    out.set_accepted(value.accepted);
  }
};

void take_proof(Check& check, const std::string& wire, std::string& out) {
  if (wire.size() != proof_size) return check.refuse("proof", {}, "32 bytes");
  out = wire;
}

void take(Check& check, const FetchFenceKey& wire, duet::FetchFenceKey& value) {
  check.name("host", wire.host(), value.host);
  take_proof(check, wire.proof(), value.proof);
  value.accepted = wire.accepted();
}

void take(Check& check, const FenceKey& wire, duet::FenceKey& value) {
  take_proof(check, wire.proof(), value.proof);
  if (check.within("key", wire.key().size(), file_size_max(duet::FileKind::fence_key))) value.key = wire.key();
}

/// What is in it is decoded by whoever knows duetd's requests.
void take(Check& check, const DuetdAnswer& wire, duet::DuetdAnswer& value) {
  if (check.within("answer", wire.answer().size(), duetd_answer_max)) value.answer = wire.answer();
}

void take(Check& check, const PairByPassword& wire, duet::PairByPassword& value) {
  take_part(check, "self", wire.self(), value.self);
  check.name("user", wire.user(), value.user);
  take_secret(check, "password", wire.password(), value.password);
}

void take(Check& check, const DescribeNode& wire, duet::DescribeNode& value) {
  take_names(check, "names", wire.names(), names_asked, value.names);
  if (wire.has_examine()) take_part(check, "examine", wire.examine(), value.examine.emplace());
}

/// The first one decides, so there is one.
void take_members(Check& check, const Repeated<std::string>& wire, std::vector<std::string>& out) {
  if (wire.empty()) return check.refuse("members", {}, "a list of nodes: it is empty");
  take_names(check, "members", wire, limits::nodes, out);
}

void take(Check& check, const StageChange& wire, duet::StageChange& value) {
  take_change(check, wire.change(), value.change);
  take_members(check, wire.members(), value.members);
  take_files(check, wire.files(), value.files);
  take_list(check, "nodes", wire.nodes(), limits::nodes, value.nodes);
  value.overwrite = wire.overwrite();
  check.digest_or_empty("based_on", wire.based_on(), value.based_on);
}

void take(Check& check, const SwitchChange& wire, duet::SwitchChange& value) {
  take_change(check, wire.change(), value.change);
}

void take(Check& check, const DropChange& wire, duet::DropChange& value) {
  take_change(check, wire.change(), value.change);
}

void take(Check& check, const AskChange& wire, duet::AskChange& value) {
  take_change(check, wire.change(), value.change);
}

void take(Check& check, const ForgetNode& wire, duet::ForgetNode& value) {
  check.digest("fingerprint", wire.fingerprint(), value.fingerprint);
}

void take_change_or_empty(Check& check, const std::string& wire, std::string& out) {
  if (!wire.empty()) take_change(check, wire, out);
}

template <class Value, class Wire, class Variant>
void take_node_body(Check& check, const char* field, const Wire& wire, Variant& out) {
  const Check::Scope scope{check, field};
  take(check, wire, out.template emplace<Value>());
}

}  // namespace

void put(PairByCode& wire, const duet::PairByCode& value) {
  put(*wire.mutable_self(), value.self);
  wire.set_proof(value.proof);
}

void take(Check& check, const PairByCode& wire, duet::PairByCode& value) {
  take_part(check, "self", wire.self(), value.self);
  take_proof(check, wire.proof(), value.proof);
}

void put(AskDuetd& wire, const duet::AskDuetd& value) {
  wire.set_question(value.question);
}

void take(Check& check, const AskDuetd& wire, duet::AskDuetd& value) {
  if (check.within("question", wire.question().size(), duetd_question_max)) value.question = wire.question();
}

void put(AddressFact& wire, const duet::AddressFact& value) {
  wire.set_interface(value.interface);
  wire.set_address(value.address);
  wire.set_mtu(value.mtu);
}

void take(Check& check, const AddressFact& wire, duet::AddressFact& value) {
  check.name("interface", wire.interface(), value.interface);
  check.name("address", wire.address(), value.address);
  value.mtu = wire.mtu();
}

void put(NameFact& wire, const duet::NameFact& value) {
  wire.set_name(value.name);
  put_names(*wire.mutable_addresses(), value.addresses);
  wire.set_source(value.source);
}

void take(Check& check, const NameFact& wire, duet::NameFact& value) {
  check.name("name", wire.name(), value.name);
  take_names(check, "addresses", wire.addresses(), addresses_max, value.addresses);
  check.name_or_empty("source", wire.source(), value.source);
}

void take_secret(Check& check, const char* field, const std::string& wire, SecretText& out) {
  constexpr std::size_t secret_length = 512;  // PAM_MAX_RESP_SIZE
  if (!check.within(field, wire.size(), secret_length)) return;
  if (wire.find('\0') != std::string::npos) return check.refuse(field, "<hidden>", "without NUL");
  out = wire;
}

void put(KnownNode& wire, const duet::KnownNode& value) {
  wire.set_name(value.name);
  put_names(*wire.mutable_addresses(), value.addresses);
  wire.set_port(value.port);
  wire.set_fingerprint(value.fingerprint);
}

void take(Check& check, const KnownNode& wire, duet::KnownNode& value) {
  check.node_name("name", wire.name(), value.name);
  take_names(check, "addresses", wire.addresses(), addresses_max, value.addresses);
  check.number("port", wire.port(), 1, 65535, value.port);
  check.digest("fingerprint", wire.fingerprint(), value.fingerprint);
}

void put(NodeFacts& wire, const duet::NodeFacts& value) {
  wire.set_name(value.name);
  wire.set_version(value.version);
  wire.set_unix_ms(value.unix_ms);
  put_list(*wire.mutable_addresses(), value.addresses);
  put_list(*wire.mutable_names(), value.names);
  wire.set_cluster(value.cluster);
  wire.set_corosync_conf_sha256(value.corosync_conf_sha256);
  wire.set_cluster_runs(value.cluster_runs);
  wire.set_free_bytes(value.free_bytes);
  if (value.examined) put(*wire.mutable_examined(), *value.examined);
}

void take(Check& check, const NodeFacts& wire, duet::NodeFacts& value) {
  check.name("name", wire.name(), value.name);
  check.name("version", wire.version(), value.version);
  check.wall_time("unix_ms", wire.unix_ms(), value.unix_ms);
  take_list(check, "addresses", wire.addresses(), addresses_max, value.addresses);
  take_list(check, "names", wire.names(), names_asked, value.names);
  check.name_or_empty("cluster", wire.cluster(), value.cluster);
  check.digest_or_empty("corosync_conf_sha256", wire.corosync_conf_sha256(), value.corosync_conf_sha256);
  value.cluster_runs = wire.cluster_runs();
  value.free_bytes = wire.free_bytes();
  if (wire.has_examined()) take_part(check, "examined", wire.examined(), value.examined.emplace());
}

void put(NodeRequest& wire, const duet::NodeRequest& value) {
  wire.set_number(value.number);
  wire.set_author(value.author);
  std::visit(PutNodeRequest{wire}, value.body);
}

void take(Check& check, const NodeRequest& wire, duet::NodeRequest& value) {
  value.number = wire.number();
  check.name_or_empty("author", wire.author(), value.author);
  switch (wire.body_case()) {
    case NodeRequest::kPairByCode:
      return take_node_body<duet::PairByCode>(check, "pair_by_code", wire.pair_by_code(), value.body);
    case NodeRequest::kPairByPassword:
      return take_node_body<duet::PairByPassword>(check, "pair_by_password", wire.pair_by_password(), value.body);
    case NodeRequest::kDescribeNode:
      return take_node_body<duet::DescribeNode>(check, "describe_node", wire.describe_node(), value.body);
    case NodeRequest::kStageChange:
      return take_node_body<duet::StageChange>(check, "stage_change", wire.stage_change(), value.body);
    case NodeRequest::kSwitchChange:
      return take_node_body<duet::SwitchChange>(check, "switch_change", wire.switch_change(), value.body);
    case NodeRequest::kDropChange:
      return take_node_body<duet::DropChange>(check, "drop_change", wire.drop_change(), value.body);
    case NodeRequest::kAskChange:
      return take_node_body<duet::AskChange>(check, "ask_change", wire.ask_change(), value.body);
    case NodeRequest::kForgetNode:
      return take_node_body<duet::ForgetNode>(check, "forget_node", wire.forget_node(), value.body);
    case NodeRequest::kReadFile:
      return take_node_body<duet::ReadFile>(check, "read_file", wire.read_file(), value.body);
    case NodeRequest::kControlCluster:
      return take_node_body<duet::ControlCluster>(check, "control_cluster", wire.control_cluster(), value.body);
    case NodeRequest::kFetchFenceKey:
      return take_node_body<duet::FetchFenceKey>(check, "fetch_fence_key", wire.fetch_fence_key(), value.body);
    case NodeRequest::kAddSecrets:
      return take_node_body<duet::AddSecrets>(check, "add_secrets", wire.add_secrets(), value.body);
    case NodeRequest::kCauseFault:
      return take_node_body<duet::CauseFault>(check, "cause_fault", wire.cause_fault(), value.body);
    case NodeRequest::kAskDuetd:
      return take_node_body<duet::AskDuetd>(check, "ask_duetd", wire.ask_duetd(), value.body);
    case NodeRequest::kControlSbd:
      return take_node_body<duet::ControlSbd>(check, "control_sbd", wire.control_sbd(), value.body);
    case NodeRequest::kShareClients:
      return take_node_body<duet::ShareClients>(check, "share_clients", wire.share_clients(), value.body);
    case NodeRequest::kRebootMachine:
      return take_node_body<duet::RebootMachine>(check, "reboot_machine", wire.reboot_machine(), value.body);
    case NodeRequest::kControlReboot:
      return take_node_body<duet::ControlReboot>(check, "control_reboot", wire.control_reboot(), value.body);
    case NodeRequest::kChangeFile:
      return take_node_body<duet::ChangeFile>(check, "change_file", wire.change_file(), value.body);
    case NodeRequest::kReadReport:
      return take_node_body<duet::ReadReport>(check, "read_report", wire.read_report(), value.body);
    case NodeRequest::kJobList:
      return take_node_body<duet::JobList>(check, "job_list", wire.job_list(), value.body);
    case NodeRequest::kControlJob:
      return take_node_body<duet::ControlJob>(check, "control_job", wire.control_job(), value.body);
    case NodeRequest::BODY_NOT_SET:
      return check.refuse("body", {}, "a request that is known here");
  }
}

void wipe(NodeRequest& wire) {
  if (wire.has_pair_by_password()) duet::wipe(*wire.mutable_pair_by_password()->mutable_password());
  if (wire.has_change_file()) wipe_contents(*wire.mutable_change_file());
  if (wire.has_add_secrets()) duet::wipe(*wire.mutable_add_secrets()->mutable_lines());
  if (!wire.has_stage_change()) return;
  for (NodeFile& file : *wire.mutable_stage_change()->mutable_files()) duet::wipe(*file.mutable_content());
}

void put(NodeReply& wire, const duet::NodeReply& value) {
  wire.set_number(value.number);
  if (value.error) put(*wire.mutable_error(), *value.error);
  if (const auto* node = std::get_if<duet::KnownNode>(&value.body)) {
    put(*wire.mutable_known_node(), *node);
  } else if (const auto* proof = std::get_if<duet::PairByCode>(&value.body)) {
    put(*wire.mutable_pair_by_code(), *proof);
  } else if (const auto* facts = std::get_if<duet::NodeFacts>(&value.body)) {
    put(*wire.mutable_facts(), *facts);
  } else if (const auto* fate = std::get_if<duet::ChangeFate>(&value.body)) {
    wire.set_fate(to_wire(*fate));
  } else if (const auto* file = std::get_if<duet::FileState>(&value.body)) {
    put(*wire.mutable_file(), *file);
  } else if (const auto* key = std::get_if<duet::FenceKey>(&value.body)) {
    wire.mutable_fence_key()->set_proof(key->proof);
    put_secret(*wire.mutable_fence_key()->mutable_key(), key->key);
  } else if (const auto* answer = std::get_if<duet::DuetdAnswer>(&value.body)) {
    wire.mutable_duetd_answer()->set_answer(answer->answer);
  } else if (const auto* job = std::get_if<duet::RebootJob>(&value.body)) {
    put(*wire.mutable_reboot_job(), *job);
  } else if (const auto* jobs = std::get_if<duet::JobList>(&value.body)) {
    put(*wire.mutable_job_list(), *jobs);
  }
}

void wipe(NodeReply& wire) {
  if (wire.has_fence_key()) duet::wipe(*wire.mutable_fence_key()->mutable_key());
}

void take(Check& check, const NodeReply& wire, duet::NodeReply& value) {
  value.number = wire.number();
  if (wire.has_error()) take_part(check, "error", wire.error(), value.error.emplace());
  switch (wire.body_case()) {
    case NodeReply::kKnownNode:
      return take_node_body<duet::KnownNode>(check, "known_node", wire.known_node(), value.body);
    case NodeReply::kPairByCode:
      return take_node_body<duet::PairByCode>(check, "pair_by_code", wire.pair_by_code(), value.body);
    case NodeReply::kFacts:
      return take_node_body<duet::NodeFacts>(check, "facts", wire.facts(), value.body);
    case NodeReply::kFate:
      return take_enum(check, "fate", wire.fate(), value.body.emplace<duet::ChangeFate>());
    case NodeReply::kFile:
      return take_node_body<duet::FileState>(check, "file", wire.file(), value.body);
    case NodeReply::kFenceKey:
      return take_node_body<duet::FenceKey>(check, "fence_key", wire.fence_key(), value.body);
    case NodeReply::kDuetdAnswer:
      return take_node_body<duet::DuetdAnswer>(check, "duetd_answer", wire.duetd_answer(), value.body);
    case NodeReply::kRebootJob:
      return take_node_body<duet::RebootJob>(check, "reboot_job", wire.reboot_job(), value.body);
    case NodeReply::kJobList:
      return take_node_body<duet::JobList>(check, "job_list", wire.job_list(), value.body);
    case NodeReply::BODY_NOT_SET:
      return;  // done, or the error says it all
  }
}

void put(AdmindState& wire, const duet::AdmindState& value) {
  put_list(*wire.mutable_nodes(), value.nodes);
  if (const auto& staged = value.record.staged) {
    StagedChange& out = *wire.mutable_staged();
    out.set_change(staged->change);
    put_names(*out.mutable_members(), staged->members);
    put_list(*out.mutable_nodes(), staged->nodes);
    out.set_overwrite(staged->overwrite);
  }
  wire.set_destroyed(value.record.destroyed);
  wire.set_switched(value.record.switched);
  wire.set_decided(value.decision.change);
  put_names(*wire.mutable_waiting(), value.decision.waiting);
  put_list(*wire.mutable_jobs(), value.jobs);
}

void take(Check& check, const AdmindState& wire, duet::AdmindState& value) {
  take_list(check, "nodes", wire.nodes(), limits::nodes, value.nodes);
  if (wire.has_staged()) {
    const Check::Scope scope{check, "staged"};
    duet::StageChange& staged = value.record.staged.emplace();
    take_change(check, wire.staged().change(), staged.change);
    take_members(check, wire.staged().members(), staged.members);
    take_list(check, "nodes", wire.staged().nodes(), limits::nodes, staged.nodes);
    staged.overwrite = wire.staged().overwrite();
  }
  value.record.destroyed = wire.destroyed();
  take_change_or_empty(check, wire.switched(), value.record.switched);
  take_change_or_empty(check, wire.decided(), value.decision.change);
  take_names(check, "waiting", wire.waiting(), limits::nodes, value.decision.waiting);
  take_list(check, "jobs", wire.jobs(), duet::JobList::jobs_max, value.jobs);
}

}  // namespace duet::v1
