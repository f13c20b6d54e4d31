// SPDX-License-Identifier: Apache-2.0
// The order of the steps is what makes it safe; each has its reason beside it.
#include "core/setup/host_change.hpp"

#include <algorithm>

#include "core/base/format.hpp"

namespace duet::setup {

namespace {

bool contains(const std::vector<std::string>& names, const std::string& name) {
  return std::ranges::contains(names, name);
}

/// An answer, or what the node refused with.
Result<NodeReply> ask(ChangeHost& host, const std::string& node, const NodeRequestBody& request) {
  auto reply = host.ask(node, request);
  if (reply && reply->error) return std::unexpected{*reply->error};
  return reply;
}

/// Room for a new change: the one before it is settled, or it was one with a machine that is no member any more.
Result<void> make_room(ChangeHost& host, const StageChange& staged, const StageChange& wanted) {
  const auto settled = settle_staged(host);
  if (settled) return {};
  const std::string& decides = staged.members.front();
  if (!contains(wanted.members, decides)) return drop_change(host, staged.change);
  return fail(Errc::busy, formatted("another change by {} is not finished", decides), settled.error().what,
              "try again in a few seconds");
}

/// Best effort: who does not hear it asks, and is told the same.
void give_up(ChangeHost& host, const StageChange& change) {
  host.set_running("");
  for (const std::string& node : change.members) static_cast<void>(host.ask(node, DropChange{change.change}));
}

/// To all that have not confirmed the last decision. Who still has not.
std::vector<std::string> tell_decided(ChangeHost& host) {
  const ChangeDecision decision = host.decision();
  if (decision.change.empty()) return {};
  std::vector<std::string> waiting;
  for (const std::string& node : decision.waiting) {
    const auto switched = ask(host, node, SwitchChange{decision.change});
    // Not staged there: it has taken part in a later change, or it was installed anew.
    if (!switched && switched.error().code != Errc::not_found) waiting.push_back(node);
  }
  const ChangeDecision left = waiting.empty() ? ChangeDecision{} : ChangeDecision{decision.change, waiting};
  if (left.waiting != decision.waiting) static_cast<void>(host.save(left));  // else they are told once more
  return waiting;
}

}  // namespace

Result<void> stage_change(ChangeHost& host, const StageChange& change) {
  ChangeRecord record = host.record();
  if (record.switched == change.change) return fail(Errc::exists, "this change has taken effect already");
  if (record.staged && record.staged->change != change.change) {
    DUET_TRY(make_room(host, *record.staged, change));
    record = host.record();
  }
  // Files first: if the machine dies now they belong to no change, and the next one replaces them.
  DUET_TRY(host.order(StageFiles{change.change, change.files}));
  record.staged = change;
  record.destroyed = false;
  for (NodeFile& file : record.staged->files) file.content = {};
  return host.save(record);
}

Result<void> switch_change(ChangeHost& host, const std::string& change) {
  ChangeRecord record = host.record();
  if (record.switched == change) return {};
  if (!record.staged || record.staged->change != change) {
    return fail(Errc::not_found, "this change is not staged here", "another change has replaced it");
  }
  if (record.staged->overwrite && !record.destroyed) {
    DUET_TRY(host.order(ControlCluster{ClusterVerb::destroy}));
    record.destroyed = true;  // once more after the switch, it would remove the new cluster
    DUET_TRY(host.save(record));
  }
  DUET_TRY(host.order(SwitchFiles{change}));
  if (!record.staged->nodes.empty()) {
    DUET_TRY(host.trust(record.staged->nodes));
  }
  return host.save(ChangeRecord{.switched = change});
}

Result<void> drop_change(ChangeHost& host, const std::string& change) {
  ChangeRecord record = host.record();
  if (record.switched == change) return fail(Errc::refused, "this change has taken effect already");
  if (!record.staged || record.staged->change != change) return {};
  DUET_TRY(host.order(DropFiles{change}));
  record.staged.reset();
  return host.save(record);
}

Result<void> settle_staged(ChangeHost& host) {
  const ChangeRecord record = host.record();
  if (!record.staged) return {};
  const std::string& change = record.staged->change;
  const std::string& decides = record.staged->members.front();
  const auto reply = DUET_TRY(ask(host, decides, AskChange{change}));
  const ChangeFate* fate = std::get_if<ChangeFate>(&reply.body);
  if (fate == nullptr) return fail(Errc::malformed, formatted("{} sent an unexpected reply", decides));
  switch (*fate) {
    case ChangeFate::unknown:
      return drop_change(host, change);
    case ChangeFate::switched:
      return switch_change(host, change);
    case ChangeFate::staged:
      break;
  }
  return fail(Errc::busy, formatted("{} has not committed or aborted the change yet", decides));
}

Result<std::vector<std::string>> change_hosts(ChangeHost& host, const StageChange& change) {
  // A node that has not heard of the last decision would take the new change for the one that settles it. One that is
  // lost for good and no longer a member must not keep the others from changing anything.
  for (const std::string& node : finish_decided(host)) {
    if (!contains(change.members, node)) continue;
    return fail(Errc::busy, formatted("{} has not confirmed the previous change", node), "",
                "try again when it can be reached");
  }
  if (!host.running().empty()) return fail(Errc::storage, "this machine cannot save the outcome of the change");
  host.set_running(change.change);
  for (const std::string& node : change.members) {
    const auto staged = ask(host, node, change);
    if (staged) continue;
    give_up(host, change);
    return std::unexpected{staged.error()};
  }
  const auto decided = host.save(ChangeDecision{change.change, change.members});
  if (!decided && !host.save(ChangeDecision{})) {
    // Whether it is on the disk nobody knows. `running` stays, so that the answer is "not decided yet".
    return std::unexpected{decided.error()};
  }
  if (!decided) {
    give_up(host, change);
    return std::unexpected{decided.error()};
  }
  const auto waiting = tell_decided(host);
  host.set_running("");
  return waiting;
}

std::vector<std::string> finish_decided(ChangeHost& host) {
  // A save failed, see change_hosts(): nothing has been switched, so it may still be taken back.
  if (!host.running().empty() && host.save(ChangeDecision{})) host.set_running("");
  return tell_decided(host);
}

ChangeFate fate_of(ChangeHost& host, const std::string& change) {
  // In this order: the decision is saved before `running` ends, so that no moment shows neither.
  const bool running = host.running() == change;
  if (host.decision().change == change || host.record().switched == change) return ChangeFate::switched;
  return running ? ChangeFate::staged : ChangeFate::unknown;
}

}  // namespace duet::setup
