// SPDX-License-Identifier: Apache-2.0
// See pair_of_nodes.hpp.
#include "tests/unit/daemon/admind/pair_of_nodes.hpp"

#include <cstdlib>
#include <filesystem>

#include "core/agentapi/kept_secrets.hpp"
#include "core/base/digest.hpp"
#include "core/base/text.hpp"

namespace duet::test {

namespace {

/// No command of these tests meets strangers.
class NoIntroducer final : public admind::Introducer {
 public:
  explicit NoIntroducer(KnownNode self) : self_{std::move(self)} {}
  Result<std::unique_ptr<admind::Introduction>> meet(const HostAddress& host) override {
    return fail(Errc::not_running, host.name, "nobody is there");
  }
  [[nodiscard]] KnownNode self() const override { return self_; }
  [[nodiscard]] bool is_self(const HostAddress& host) const override { return host.name == self_.name; }

 private:
  KnownNode self_;
};

constexpr std::size_t secrets_size_max = 4096;

KnownNode known(const TestNode& node) {
  return {node.name, {"192.0.2.1"}, 2224, node.fingerprint};
}

}  // namespace

Result<FileState> FakeMachine::order(const MachineOrderBody& order, Duration) {
  const std::lock_guard lock{mutex_};
  if (refuse) {
    if (auto error = refuse(order)) return std::unexpected{*error};
  }
  if (const auto* stage = std::get_if<StageFiles>(&order)) {
    staged_ = *stage;
  } else if (const auto* change = std::get_if<SwitchFiles>(&order)) {
    if (change->change == switched_) return FileState{};
    if (!staged_ || staged_->change != change->change) return fail(Errc::not_found, "not staged");
    for (const NodeFile& file : staged_->files) files[file.kind] = file.content.view();
    switched_ = change->change;
    staged_.reset();
  } else if (const auto* drop = std::get_if<DropFiles>(&order)) {
    if (staged_ && staged_->change == drop->change) staged_.reset();
  } else if (const auto* secrets = std::get_if<AddSecrets>(&order)) {
    std::string& file = files[FileKind::agent_secrets];
    const OfferedSecrets offer{secrets->lines.view(), secrets->spare.view(), references_in(secrets->held)};
    const auto added = add_secrets(file, offer, secrets_size_max, [this] { return secret_use; }).value();
    file = added.file.view();
    if (added.lack) return std::unexpected{*added.lack};
  } else if (const auto* control = std::get_if<ControlCluster>(&order)) {
    verbs.push_back(control->verb);
    if (control->verb == ClusterVerb::destroy) {
      files.erase(FileKind::corosync_conf);
      files.erase(FileKind::corosync_key);
    }
  } else if (const auto* cause = std::get_if<CauseFault>(&order)) {
    if (!cause->only_check) faults.push_back(cause->fault);
  } else if (const auto* check = std::get_if<CheckPassword>(&order)) {
    if (check->password != password) return fail(Errc::not_permitted, "user or password is wrong");
  } else if (const auto* step = std::get_if<ChangeFile>(&order)) {
    return FileState{.digests = std::vector(listed_contents(*step).size(), std::string(64, '0'))};
  } else if (std::holds_alternative<ReadFile>(order) || std::holds_alternative<ReadKey>(order)) {
    const auto* const read = std::get_if<ReadFile>(&order);
    const FileKind kind = read != nullptr ? read->kind : std::get<ReadKey>(order).kind;
    const auto found = files.find(kind);
    if (found == files.end()) return FileState{};
    const bool secret = read != nullptr && kind != FileKind::corosync_conf;
    FileState file{true, secret ? "" : found->second, to_hex(sha256(as_bytes(found->second)))};
    if (!secret && kind == FileKind::agent_secrets && secret_use) file.in_use = references_text(secret_use->present);
    return file;
  }
  return FileState{};
}

TestNode::TestNode(const std::string& node_name) : name{node_name}, fingerprint(64, node_name.back()) {
  std::string path = std::filesystem::temp_directory_path().string() + "/duet-admind-XXXXXX";
  directory = mkdtemp(path.data());
  restart();
}

TestNode::~TestNode() {
  std::filesystem::remove_all(directory);
}

void TestNode::restart() {
  memory = admind::Memory::open(directory).value();
  changes = std::make_unique<admind::Changes>(machine, *memory);
  admind::LocalNode::Parts parts{machine, *memory, *changes, directory, [] {}, directory + "/no-duetd"};
  parts.background = [](const auto&) { return true; };  // a reboot job stays before its first step
  local = std::make_unique<admind::LocalNode>(parts);
}

class PairOfNodes::View final : public admind::Nodes {
 public:
  View(PairOfNodes& pair, TestNode& from) : pair_{pair}, from_{from} {}
  admind::NodeAnswer ask(const std::string& node, const NodeRequestBody& request, Duration limit) override {
    TestNode& to = node == "server4" ? pair_.server4 : pair_.server1;
    if (node != to.name) return fail(Errc::not_found, node, "is not paired with this node");
    if (pair_.cut) {
      if (auto error = pair_.cut(node, request)) return std::unexpected{*error};
    }
    if (&to != &from_ && (!to.reachable || !from_.reachable)) return fail(Errc::timeout, node, "does not answer");
    if (to.answer_time > limit) return fail(Errc::timeout, node, "does not answer in time");
    if (to.facts && std::holds_alternative<DescribeNode>(request)) return *to.facts;
    View back{pair_, to};
    return to.local->answer(back, request);
  }
  [[nodiscard]] std::string self() const override { return from_.name; }
  [[nodiscard]] bool is_self(const std::string& node) const override { return node == from_.name; }
  [[nodiscard]] std::string peer() const override { return from_.name == "server1" ? "server4" : "server1"; }

 private:
  PairOfNodes& pair_;
  TestNode& from_;
};

PairOfNodes::PairOfNodes() {
  static_cast<void>(server1.memory->trust(known(server4)));
  static_cast<void>(server4.memory->trust(known(server1)));
}

std::unique_ptr<admind::Nodes> PairOfNodes::nodes_of(TestNode& from) {
  return std::make_unique<View>(*this, from);
}

SetupResult PairOfNodes::run_on(TestNode& node, const SetupRequestBody& request) {
  lines.text.clear();
  NoIntroducer introducer{known(node)};
  View nodes{*this, node};
  return admind::carry_out({nodes, lines, introducer, node.machine, *node.memory, *node.changes, keys,
                            node.local->secrets(), node.machine.client},
                           request);
}

void PairOfNodes::settle() {
  for (int round = 0; round < 3; ++round) {
    for (TestNode* node : {&server1, &server4}) {
      View nodes{*this, *node};
      node->changes->catch_up(nodes);
    }
  }
}

}  // namespace duet::test
