// SPDX-License-Identifier: Apache-2.0
// See changes.hpp.
#include "daemon/admind/setup/changes.hpp"

#include <algorithm>

#include "core/setup/host_change.hpp"
#include "daemon/admind/common/new_id.hpp"
#include "daemon/admind/common/time_limits.hpp"

namespace duet::admind {
namespace {

constexpr Duration patience{10s};  // for another change on this machine; most take milliseconds

std::unexpected<Error> under_way() {
  return fail(Errc::busy, "another change to the cluster's files is in progress", "", "try again in a minute");
}

Result<void> check_base(Machine& machine, const Nodes& nodes, const StageChange& change) {
  if (change.based_on.empty()) return {};
  const auto file = DUET_TRY(machine.order(ReadFile{FileKind::corosync_conf}, file_limit));
  const auto is_in_force = [&](const NodeFile& wanted) { return wanted.content.view() == file.content.view(); };
  if (!file.exists || file.sha256 == change.based_on || std::ranges::any_of(change.files, is_in_force)) return {};
  return fail(Errc::refused, "corosync.conf on " + nodes.self() + " is not the file that this change was made from",
              "the change would overwrite what differs there",
              "compare 'duet cluster corosync' on both nodes; on the one with the right file: duet cluster sync");
}

}  // namespace

class Changes::Host final : public setup::ChangeHost {
 public:
  Host(Changes& changes, Nodes& nodes) : changes_{changes}, nodes_{nodes} {}

  Result<void> order(const MachineOrderBody& order) override {
    DUET_TRY(changes_.machine_.order(order, order_traits(order).limit));
    return {};
  }
  Result<void> trust(const std::vector<KnownNode>& nodes) override {
    return changes_.memory_.update([&](AdmindState& state) { state.nodes = nodes; });
  }
  Result<NodeReply> ask(const std::string& node, const NodeRequestBody& request) override {
    auto answer = DUET_TRY(nodes_.ask(node, request, node_traits(request).limit));
    return NodeReply{0, {}, std::move(answer)};
  }

  ChangeRecord record() override { return changes_.memory_.state().record; }
  Result<void> save(const ChangeRecord& record) override {
    return changes_.memory_.update([&](AdmindState& state) { state.record = record; });
  }
  ChangeDecision decision() override { return changes_.memory_.state().decision; }
  Result<void> save(const ChangeDecision& decision) override {
    return changes_.memory_.update([&](AdmindState& state) { state.decision = decision; });
  }

  std::string running() override {
    const std::lock_guard lock{changes_.running_mutex_};
    return changes_.running_;
  }
  void set_running(const std::string& change) override {
    const std::lock_guard lock{changes_.running_mutex_};
    changes_.running_ = change;
  }

 private:
  Changes& changes_;
  Nodes& nodes_;
};

Result<void> Changes::stage(Nodes& nodes, const StageChange& change) {
  const std::unique_lock turn{taking_part_, patience};
  if (!turn) return under_way();
  Host host{*this, nodes};
  // Staging settles an earlier change and keeps out any other, so the file cannot change after this check.
  const auto staged = setup::stage_change(host, change);
  return staged ? check_base(machine_, nodes, change) : staged;
}

Result<void> Changes::switch_over(Nodes& nodes, const std::string& change) {
  const std::unique_lock turn{taking_part_, patience};
  if (!turn) return under_way();
  Host host{*this, nodes};
  return setup::switch_change(host, change);
}

Result<void> Changes::drop(Nodes& nodes, const std::string& change) {
  const std::unique_lock turn{taking_part_, patience};
  if (!turn) return under_way();
  Host host{*this, nodes};
  return setup::drop_change(host, change);
}

ChangeFate Changes::fate(Nodes& nodes, const std::string& change) {
  Host host{*this, nodes};
  return setup::fate_of(host, change);
}

Result<std::vector<std::string>> Changes::carry_out(Nodes& nodes, StageChange change,
                                                    const std::function<bool()>& still_valid) {
  const std::unique_lock turn{coordinating_, patience};
  if (!turn || (still_valid && !still_valid())) return under_way();
  change.change = new_id();
  Host host{*this, nodes};
  return setup::change_hosts(host, change);
}

void Changes::catch_up(Nodes& nodes) {
  Host host{*this, nodes};
  if (const std::unique_lock turn{coordinating_, std::try_to_lock}) static_cast<void>(setup::finish_decided(host));
  // Not yet known, or the disk is full: the next call tries again.
  if (const std::unique_lock turn{taking_part_, std::try_to_lock}) static_cast<void>(setup::settle_staged(host));
}

}  // namespace duet::admind
