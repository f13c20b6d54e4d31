// SPDX-License-Identifier: Apache-2.0
// What one duet-admind asks of another, and its replies, one by one. The first two requests come from strangers, all
// others from a node that is paired and still not trusted to be sane (SEC-TLS 5).
#include "core/codec/node_wire.hpp"

#include "core/base/limits.hpp"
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

constexpr std::size_t addresses_max = duet::KnownNode::addresses_max;  // of a name
/// Further ones are dropped, because they must not cost the message. 0.6.0 takes no more in that field.
constexpr std::size_t machine_addresses_max = 4 * limits::resources - addresses_max;
constexpr std::size_t names_asked = 64;  // names of two nodes and one address of each for 8 links
constexpr std::size_t proof_size = 32;   // HMAC-SHA-256

void take_proof(Check& check, const char* field, const std::string& wire, std::string& out) {
  if (wire.size() != proof_size) return check.refuse(field, {}, "32 bytes");
  out = wire;
}

/// The first one decides, so there is one.
template <Pass pass>
void describe_members([[maybe_unused]] auto& check, auto& wire, auto& value) {
  DUET_FIELD(members, as::List{limits::nodes}, as::name);
  if constexpr (pass == Pass::take) {
    if (wire.members().empty()) check.refuse("members", {}, "a list of nodes: it is empty");
  }
}

}  // namespace

DUET_MESSAGE(KnownNode) {
  DUET_FIELD(name, as::node_name);
  DUET_FIELD(addresses, as::List{addresses_max}, as::name);
  DUET_FIELD(port, as::Number{1, 65535});
  DUET_FIELD(fingerprint, as::digest);
}

DUET_MESSAGE(PairByCode) {
  DUET_FIELD(self);
  DUET_FIELD(proof, as::Word{take_proof});
}

DUET_SECRET_MESSAGE(PairByPassword) {
  DUET_FIELD(self);
  DUET_FIELD(user, as::name);
  DUET_FIELD(password, as::Password{});
}

DUET_MESSAGE(DescribeNode) {
  DUET_FIELD(names, as::List{names_asked}, as::name);
  DUET_FIELD(examine);
}

DUET_SECRET_MESSAGE(StageChange) {
  DUET_FIELD(change, as::change);
  describe_members<pass>(check, wire, value);
  DUET_FIELD(files, file_list);
  if constexpr (pass == Pass::take) check_files(check, value.files);
  DUET_FIELD(nodes, as::List{limits::nodes});
  DUET_FIELD(overwrite);
  DUET_FIELD(based_on, as::or_empty(as::digest));
}

DUET_MESSAGE(SwitchChange) {
  DUET_FIELD(change, as::change);
}

DUET_MESSAGE(DropChange) {
  DUET_FIELD(change, as::change);
}

DUET_MESSAGE(AskChange) {
  DUET_FIELD(change, as::change);
}

DUET_MESSAGE(ForgetNode) {
  DUET_FIELD(fingerprint, as::digest);
}

DUET_MESSAGE(FetchFenceKey) {
  DUET_FIELD(host, as::name);
  DUET_FIELD(proof, as::Word{take_proof});
  DUET_FIELD(accepted);
  DUET_FIELD(needs_domains);
}

/// What is in it is decoded by whoever knows duetd's requests.
DUET_MESSAGE(AskDuetd) {
  DUET_FIELD(question, as::Bytes{duetd_question_max});
}

DUET_SECRET_MESSAGE(NodeRequest) {
  DUET_FIELD(number);
  DUET_FIELD(author, as::or_empty(as::name));
  one_of<pass>(check, wire, value.body, "body", "a request that is known here", DUET_CASE(pair_by_code, PairByCode),
               DUET_CASE(pair_by_password, PairByPassword), DUET_CASE(describe_node, DescribeNode),
               DUET_CASE(stage_change, StageChange), DUET_CASE(switch_change, SwitchChange),
               DUET_CASE(drop_change, DropChange), DUET_CASE(ask_change, AskChange), DUET_CASE(forget_node, ForgetNode),
               DUET_CASE(read_file, ReadFile), DUET_CASE(control_cluster, ControlCluster),
               DUET_CASE(fetch_fence_key, FetchFenceKey), DUET_CASE(add_secrets, AddSecrets),
               DUET_CASE(cause_fault, CauseFault), DUET_CASE(ask_duetd, AskDuetd), DUET_CASE(control_sbd, ControlSbd),
               DUET_CASE(share_clients, ShareClients), DUET_CASE(reboot_machine, RebootMachine),
               DUET_CASE(control_reboot, ControlReboot), DUET_CASE(change_file, ChangeFile),
               DUET_CASE(read_report, ReadReport), DUET_CASE(job_list, JobList), DUET_CASE(control_job, ControlJob),
               DUET_CASE(control_keepalived, ControlKeepalived));
}

DUET_MESSAGE(AddressFact) {
  DUET_FIELD(interface, as::name);
  DUET_FIELD(address, as::name);
  DUET_FIELD(mtu);
}

DUET_MESSAGE(NameFact) {
  DUET_FIELD(name, as::name);
  DUET_FIELD(addresses, as::List{addresses_max}, as::name);
  DUET_FIELD(source, as::or_empty(as::name));
}

DUET_MESSAGE(NodeFacts) {
  DUET_FIELD(name, as::name);
  DUET_FIELD(version, as::name);
  DUET_FIELD(unix_ms, as::WallTime{});
  if constexpr (pass == Pass::put) {
    const auto kept = slice(value.addresses, 0, machine_addresses_max);
    DUET_FIELD_AS(addresses, kept, as::List{machine_addresses_max});
  } else {
    DUET_FIELD(addresses, as::List{machine_addresses_max});
  }
  DUET_FIRST_OF(addresses, as::List{addresses_max});
  DUET_FIELD(names, as::List{names_asked});
  DUET_FIELD(cluster, as::or_empty(as::name));
  DUET_FIELD(corosync_conf_sha256, as::or_empty(as::digest));
  DUET_FIELD(cluster_runs);
  DUET_FIELD(free_bytes);
  DUET_FIELD(examined);
}

DUET_SECRET_MESSAGE(FenceKey) {
  DUET_FIELD(proof, as::Word{take_proof});
  DUET_FIELD(key, as::Bytes{file_size_max(duet::FileKind::fence_key)});
  DUET_FIELD(domains, as::ExactText{limits::preview_length});
}

DUET_MESSAGE(DuetdAnswer) {
  DUET_FIELD(answer, as::Bytes{duetd_answer_max});
}

/// Without a body it means done, or the error says it all.
DUET_SECRET_MESSAGE(NodeReply) {
  DUET_FIELD(number);
  DUET_FIELD(error);
  one_of<pass>(check, wire, value.body, "body", nullptr, ByHand<std::monostate>{}, DUET_CASE(known_node, KnownNode),
               DUET_CASE(pair_by_code, PairByCode), DUET_CASE(facts, NodeFacts), ByHand<duet::ChangeFate>{},
               DUET_CASE(file, FileState), DUET_CASE(fence_key, FenceKey), DUET_CASE(duetd_answer, DuetdAnswer),
               DUET_CASE(reboot_job, RebootJob), DUET_CASE(job_list, JobList));
  if constexpr (pass == Pass::put) {
    if (const auto* fate = std::get_if<duet::ChangeFate>(&value.body)) wire.set_fate(to_wire(*fate));
  } else if constexpr (pass == Pass::take) {
    if (wire.body_case() == NodeReply::kFate) {  // protobuf 3.14 has no has_fate()
      take_value(check, "fate", wire.fate(), value.body.template emplace<duet::ChangeFate>());
    }
  }
}

DUET_MESSAGE_AS(StagedChange, duet::StageChange) {
  DUET_FIELD(change, as::change);
  describe_members<pass>(check, wire, value);
  DUET_FIELD(nodes, as::List{limits::nodes});
  DUET_FIELD(overwrite);
}

DUET_MESSAGE(AdmindState) {
  DUET_FIELD(nodes, as::List{limits::nodes});
  DUET_FIELD_AS(staged, value.record.staged);
  DUET_FIELD_AS(destroyed, value.record.destroyed);
  DUET_FIELD_AS(switched, value.record.switched, as::or_empty(as::change));
  DUET_FIELD_AS(decided, value.decision.change, as::or_empty(as::change));
  DUET_FIELD_AS(waiting, value.decision.waiting, as::List{limits::nodes}, as::name);
  DUET_FIELD(jobs, as::List{duet::JobList::jobs_max});
}

}  // namespace duet::v1
