// SPDX-License-Identifier: Apache-2.0
// See sbd_guard.hpp.
#include "core/node/fencing/sbd_guard.hpp"

#include "core/base/format.hpp"
#include "core/base/mutant.hpp"
#include "core/policy/leaving.hpp"
#include "core/replica/membership.hpp"
#include "core/sbd/judgement.hpp"

namespace duet::node {

namespace {

/// duet-execd reads the disks first, and gives up on one after 5 s. No warning until then.
constexpr Duration first_sbd_report = 8s;

}  // namespace

void SbdGuard::reported(const std::optional<SbdReport>& report) {
  if (report) own_ = report;
}

void SbdGuard::poll() {
  const auto peer = config_.peer();
  if (!peer) return;
  const NodeState& node = state_.node(*peer);
  peer_left_group_ = node.membership == Membership::absent && (peer_left_group_ || node.in_corosync);
  if (const auto relied_on = is_relied_on_by(node); relied_on && relied_on != told_) {
    told_ = relied_on;
    step_.execute(RelyOnSbd{*relied_on});
  }
}

/// Returns nullopt if the previous answer stands. A peer that is out of contact relies on the last report it received.
std::optional<bool> SbdGuard::is_relied_on_by(const NodeState& peer) const {
  if (!own_) return std::nullopt;
  if (peer.evidence || (peer.unclean && mutant::active("PM36"))) return false;
  if (peer.membership == Membership::absent || !channel_.can_send()) return std::nullopt;
  if (!own_->running || !is_needed()) return false;
  if (!state_.node(self()).leaving) return true;
  return may_run_anything(state_, self(), left_running({config_.effective(), state_, view_.may_decide(), {}}, self()));
}

bool SbdGuard::is_needed() const {
  return config_.options().stonith_enabled && sbd::is_configured(config_.effective());
}

std::string SbdGuard::flaw_of(NodeId node, const SbdReport& report) const {
  const Node* configured = config_.effective().node(node);
  return configured == nullptr ? "it is not configured" : sbd::flaw(config_.effective(), *configured, report);
}

std::optional<Impairment> SbdGuard::impairment() const {
  if (!own_) return Impairment{Ability::use_sbd, "duet-execd has not reported on it"};
  if (std::string why = flaw_of(self(), *own_); !why.empty()) return Impairment{Ability::use_sbd, std::move(why)};
  // A peer with a flaw of its own says so itself, and must not keep this node from starting anything.
  if (const auto peer = config_.peer(); peer && state_.node(*peer).membership != Membership::absent) {
    const auto& theirs = state_.node(*peer).fitness.sbd;
    if (theirs && flaw_of(*peer, *theirs).empty() && sbd::watch_different_disks(*own_, *theirs)) {
      return Impairment{Ability::use_sbd, "the nodes watch different disks"};
    }
  }
  return sbd::lost_disks(*own_);
}

void SbdGuard::judge(Fitness& fitness) const {
  if (own_ && (own_->running || sbd::is_configured(config_.effective()))) fitness.sbd = own_;
  if (!is_needed() || (!own_ && (!waits_since_ || now() - *waits_since_ < first_sbd_report))) return;
  if (auto found = impairment()) fitness.add(std::move(*found));
}

bool SbdGuard::bars_starts() const {
  if (!is_needed()) return false;
  const auto found = impairment();
  return found && !found->imminent;
}

bool SbdGuard::is_useless(const FenceDevice& device) const {
  const auto peer = config_.peer();
  if (!sbd::is_sbd_device(device) || !own_ || !peer) return false;
  const NodeState& node = state_.node(*peer);
  return node.membership == Membership::joined && node.fitness.sbd && !obstacle(*peer).empty();
}

std::string SbdGuard::reported_flaw(NodeId target) const {
  const auto& report = state_.node(target).fitness.sbd;
  const std::string why = report && !mutant::active("PM35") ? flaw_of(target, *report) : "";
  return why.empty() ? why : impairment_text(name_of(target), {Ability::use_sbd, why});
}

std::string SbdGuard::obstacle(NodeId target) const {
  if (mutant::active("PM35")) return {};
  const NodeState& node = state_.node(target);
  if (!node.fitness.sbd) return formatted("sbd is not known to run on {}", name_of(target));
  // sbd is stopped together with corosync, and only duetd would have stopped the resources first.
  if (peer_left_group_ && !node.in_corosync) {
    return formatted("sbd may have been stopped on {}: its corosync ended after its duetd", name_of(target));
  }
  if (std::string why = reported_flaw(target); !why.empty()) return why;
  if (std::string why = flaw_of(self(), own_.value_or(SbdReport{})); !why.empty()) {
    return impairment_text(name_of(self()), {Ability::use_sbd, why});
  }
  return sbd::share_enough_disks(*own_, *node.fitness.sbd) ? "" : "the nodes do not share enough of sbd's disks";
}

}  // namespace duet::node
