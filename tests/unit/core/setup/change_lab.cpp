// SPDX-License-Identifier: Apache-2.0
// The two machines of change_lab.hpp.
#include "tests/unit/core/setup/change_lab.hpp"

#include <algorithm>

#include "core/base/overload.hpp"

namespace duet::setup {

namespace {

std::unexpected<Error> broken() {
  return fail(Errc::storage, "it broke here");
}

}  // namespace

/// One touch of the disk, with whatever goes wrong in it.
template <class Act>
Result<void> Machine::step(Act act) {
  const auto trouble = lab_.next_step();
  if (trouble == Trouble::crash_before) throw Crash{this};
  if (trouble == Trouble::fails) return broken();
  act();
  if (trouble == Trouble::crash_after) throw Crash{this};
  if (trouble == Trouble::fails_but_done) return broken();
  return {};
}

Result<void> Machine::order(const MachineOrderBody& order) {
  return step([&] {
    std::visit(Overload{[&](const StageFiles& body) {
                          staged_ = {{body.change, std::string{body.files.front().content.view()}}};
                        },
                        [&](const SwitchFiles& body) {
                          if (const auto found = staged_.find(body.change); found != staged_.end())
                            in_force = found->second;
                          staged_.clear();
                        },
                        [&](const DropFiles& body) { staged_.erase(body.change); },
                        [&](const ControlCluster&) { in_force.clear(); }, [](const auto&) {}},
               order);
  });
}

Result<void> Machine::trust(const std::vector<KnownNode>& nodes) {
  return step([&] { trusted = nodes.front().fingerprint; });
}

Result<void> Machine::save(const ChangeRecord& record) {
  const auto saved = step([&] { record_on_disk_ = record; });
  if (saved) record_ = record;
  return saved;
}

Result<void> Machine::save(const ChangeDecision& decision) {
  const auto saved = step([&] { decision_on_disk_ = decision; });
  if (saved) decision_ = decision;
  return saved;
}

Result<NodeReply> Machine::ask(const std::string& node, const NodeRequestBody& request) {
  if (node == name_) return answer(request);
  Machine& other = node == "server1" ? lab_.one : lab_.two;
  if (lab_.timers && this == &lab_.one) other.tick();
  const auto trouble = lab_.next_step();
  if (trouble == Trouble::crash_before) throw Crash{this};
  if (trouble == Trouble::cut) lab_.cut = true;
  if (trouble == Trouble::fails || lab_.cut || other.down) return fail(Errc::disconnected, node + " does not answer");
  Result<NodeReply> reply;
  try {
    reply = other.answer(request);
  } catch (const Crash& crash) {
    if (crash.who != &other) throw;
    other.down = true;
    return fail(Errc::disconnected, node + " died");
  }
  if (trouble == Trouble::crash_after) throw Crash{this};
  if (trouble == Trouble::fails_but_done) return fail(Errc::timeout, "the answer was lost");
  return reply;
}

Result<NodeReply> Machine::answer(const NodeRequestBody& request) {
  NodeReply reply;
  const auto done = [&](const Result<void>& result) {
    if (!result) reply.error = result.error();
  };
  std::visit(Overload{[&](const StageChange& body) { done(stage_change(*this, body)); },
                      [&](const SwitchChange& body) { done(switch_change(*this, body.change)); },
                      [&](const DropChange& body) { done(drop_change(*this, body.change)); },
                      [&](const AskChange& body) { reply.body = fate_of(*this, body.change); }, [](const auto&) {}},
             request);
  return reply;
}

void Machine::tick() {
  if (down) return;
  try {
    static_cast<void>(settle_staged(*this));
    static_cast<void>(finish_decided(*this));
  } catch (const Crash& crash) {
    if (crash.who != this) throw;
    down = true;
  }
}

void Machine::restart() {
  down = false;
  running_.clear();
  record_ = record_on_disk_;
  decision_ = decision_on_disk_;
}

std::optional<Trouble> Lab::next_step() {
  ++steps_;
  const auto found =
      std::find_if(faults_.begin(), faults_.end(), [&](const Fault& fault) { return fault.step == steps_; });
  if (found == faults_.end()) return std::nullopt;
  return found->trouble;
}

std::optional<Result<std::vector<std::string>>> Lab::change(const std::string& id, const std::string& content) {
  KnownNode peer;
  peer.fingerprint = content;
  StageChange change;
  change.change = id;
  change.members = {"server1", "server4"};
  change.files = {{FileKind::corosync_conf, content}};
  change.nodes = {peer};
  change.overwrite = true;
  try {
    return change_hosts(one, change);
  } catch (const Machine::Crash&) {
    one.down = true;
    return std::nullopt;
  }
}

void Lab::recover() {
  for (int round = 0; round < 6; ++round) {
    if (round == 3) faults_.clear();
    cut = false;
    for (Machine* machine : {&one, &two}) {
      if (machine->down) machine->restart();
    }
    two.tick();
    one.tick();
  }
}

}  // namespace duet::setup
