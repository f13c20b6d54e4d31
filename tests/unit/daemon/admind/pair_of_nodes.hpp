// SPDX-License-Identifier: Apache-2.0
// Two machines without a network between them: everything of duet-admind that decides, over fake executors.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "daemon/admind/commands.hpp"
#include "daemon/admind/transport/local_node.hpp"

namespace duet::test {

/// duet-execd as far as files and units go.
class FakeMachine final : public admind::Machine {
 public:
  Result<FileState> order(const MachineOrderBody& order, Duration limit) override;

  /// Asked before each order; an error is its answer, and nothing is done.
  std::function<std::optional<Error>(const MachineOrderBody&)> refuse;
  std::map<FileKind, std::string> files;  ///< in force
  std::vector<ClusterVerb> verbs;         ///< in the order in which they came
  std::vector<DrillFault> faults;         ///< the same; not those that were only asked about
  std::optional<SecretUse> secret_use;    ///< what duetd would say
  std::uint64_t client = 0;               ///< who gives the commands on this machine
  std::string password = "right";
  bool has_staged() const { return staged_.has_value(); }

 private:
  std::mutex mutex_;
  std::optional<StageFiles> staged_;
  std::string switched_;
};

class Lines final : public admind::Progress {
 public:
  void say(const SetupProgress& line) override {
    text += (line.node.empty() ? "" : line.node + ": ") + line.text + '\n';
  }
  std::string text;
};

/// One machine with its memory on a disk.
class TestNode {
 public:
  explicit TestNode(const std::string& name);
  ~TestNode();
  TestNode(const TestNode&) = delete;
  TestNode& operator=(const TestNode&) = delete;
  /// The process is killed and starts again: what is not on the disk is lost.
  void restart();

  std::string name;
  std::string fingerprint;
  std::string directory;
  FakeMachine machine;
  std::unique_ptr<admind::Memory> memory;
  std::unique_ptr<admind::Changes> changes;
  std::unique_ptr<admind::LocalNode> local;
  bool reachable = true;
  Duration answer_time{0};
  std::optional<NodeFacts> facts;  ///< told in the place of those of the machine that runs the tests
};

/// server1 and server4, paired. Commands are given on server1.
class PairOfNodes {
 public:
  PairOfNodes();

  TestNode server1{"server1"};
  TestNode server4{"server4"};
  Lines lines;
  admind::KeyDesk keys{"server1"};

  /// How `from` sees the others.
  std::unique_ptr<admind::Nodes> nodes_of(TestNode& from);
  /// Runs a command with everything that it needs.
  SetupResult run(const SetupRequestBody& request) { return run_on(server1, request); }
  SetupResult run_on(TestNode& node, const SetupRequestBody& request);
  /// What the timers do while nothing else happens: both machines catch up, until nothing changes any more.
  void settle();

  /// Asked before each question that leaves a machine; an error is its answer.
  std::function<std::optional<Error>(const std::string& to, const NodeRequestBody&)> cut;

 private:
  class View;
};

}  // namespace duet::test
