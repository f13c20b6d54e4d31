// SPDX-License-Identifier: Apache-2.0
// cluster hand-back to keepalived, and the way back after a failed take-over.

#include "cli/commands/pacemaker/hand_back.hpp"

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/keepalived/pair.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/doctor/doctor.hpp"

namespace duet::cli {

namespace {

/// An address of keepalived.conf that no node has; empty if there is none.
std::string vacant_address(const KeepalivedPair& pair) {
  for (const KeepalivedNode& node : pair) {
    for (const keepalived::Address& address : node.conf().value_or({}).addresses()) {
      const std::string text = address.ip.to_string();
      const auto has_it = [&](const KeepalivedNode& one) { return std::ranges::contains(one.held, text); };
      if (std::ranges::none_of(pair, has_it)) return text;
    }
  }
  return {};
}

/// Leaves keepalived ready for `restore`: elected if that can be done, and else ended, so that it starts as at a boot.
/// An address that comes up needs such a start, for the calls of its scripts.
Outcome<void> prepare_keepalived(Shell& shell, const KeepalivedPair& pair) {
  KeepalivedPair finished = pair;
  std::erase_if(finished, std::mem_fn(&KeepalivedNode::is_under_way));
  DUET_TRY(order_keepalived(shell, finished, {KeepalivedVerb::begin}));
  DUET_TRY(halt_keepalived(shell, pair));
  if (!vacant_address(pair).empty()) return {};
  shell.note("Starting keepalived beside the addresses...\n");
  const auto elected = order_keepalived(shell, pair, {KeepalivedVerb::elect});
  if (elected) return {};
  shell.warn(elected.error().what + "; keepalived starts as at a boot, which interrupts the addresses");
  return halt_keepalived(shell, pair);
}

/// keepalived would neither move nor remove such a resource, and nothing would stop it.
Objections check_known_to_keepalived(const ClusterConfig& config, const keepalived::Conf& conf) {
  const auto addresses = conf.addresses();
  const auto has_route = [&](const Primitive& primitive) {
    const auto destination = primitive.parameters.find("destination");
    for (const keepalived::Service& service : conf.services) {
      for (const keepalived::Instance& instance : service.instances) {
        if (destination != primitive.parameters.end() &&
            std::ranges::contains(instance.routes, destination->second, &keepalived::Route::destination)) {
          return true;
        }
      }
    }
    return false;
  };
  Objections found;
  for (const Primitive& primitive : config.primitives) {
    const auto address = doctor::floating_address(primitive);
    const bool is_known =
        address ? std::ranges::contains(addresses, *address, &keepalived::Address::ip) : has_route(primitive);
    if (is_known) continue;
    found.flaw(Check::side_effect,
               {.what = formatted("keepalived.conf of {} has nothing for the resource {}", conf.node, primitive.id),
                .why = "it would stay as it is, and nothing would start or move it again",
                .fix = formatted("add it there, or: duet resource delete {}; to leave it so: --force", primitive.id),
                .subject = primitive.id});
  }
  return found;
}

Outcome<void> check_hand_back(Shell& shell, const Invocation& call, const KeepalivedPair& pair,
                              const ClusterConfig& config) {
  const bool is_replaced = std::ranges::any_of(pair, &KeepalivedNode::is_under_way);
  for (const KeepalivedNode& node : pair) {
    if (!node.installed || (!node.running && (!is_replaced || node.stage == KeepalivedStage::untouched))) {
      return failure({.what = formatted("there is no keepalived to hand back to on {}", node.name),
                      .why = node.installed ? "it is stopped, and no take-over has stopped it" : "it is not installed",
                      .fix = "to go back by hand: duet cluster destroy --all; then, on both nodes: "
                             "systemctl enable --now keepalived"});
    }
    const auto conf = DUET_TRY(node.conf());
    if (!is_held(config)) DUET_TRY(judge(shell, call, check_known_to_keepalived(config, conf)));
  }
  if (const std::string address = vacant_address(pair); !address.empty()) {
    shell.warn(formatted(
        "no node has {}, so keepalived starts as at a boot: it interrupts all addresses and calls its scripts",
        address));
  }
  return {};
}

Outcome<Exit> hand_pair_back(Shell& shell, const Invocation& call, const KeepalivedPair& pair) {
  const bool has_duetd = std::ranges::any_of(pair, &KeepalivedNode::has_duetd);
  const auto view = shell.view();
  if (!view && has_duetd) {
    return failure({.what = "duetd runs only on the other node",
                    .why = view.error().what,
                    .fix = "run this command there, or first: duet cluster start"});
  }
  const ClusterConfig config = view ? (*view)->effective : ClusterConfig{};
  if (std::ranges::none_of(pair, &KeepalivedNode::is_under_way) && !is_held(config) &&
      std::ranges::all_of(pair, &KeepalivedNode::running)) {
    shell.note("keepalived is in charge already\n");
    return unchanged(shell);
  }
  DUET_TRY(check_hand_back(shell, call, pair, config));
  // A stopped cluster cannot be held. At its next start it would compete with keepalived.
  const bool destroys = !has_duetd && std::ranges::contains(pair, KeepalivedStage::halted, &KeepalivedNode::stage);
  const std::string fate = destroys ? "destroys the stopped cluster" : "stops the cluster";
  DUET_TRY(confirm(shell, call, formatted("this {}, and gives the addresses back to keepalived", fate), "keepalived"));
  if (call.has("dry-run")) {
    return only_shown(shell,
                      formatted("Start keepalived and {} the cluster on all nodes\n", destroys ? "destroy" : "stop"));
  }
  if (destroys) DUET_TRY(control_managers(shell, ClusterVerb::destroy, names_of_pair(pair)));
  if (!config.primitives.empty() && !is_held(config)) DUET_TRY(set_held(shell, call, true));
  auto done = return_to_keepalived(shell, names_of_pair(pair));
  if (!done) {
    done.error().detail.emplace_back("Nothing fails over now. Remove the cause, and run this command again.");
    return failure(std::move(done.error()));
  }
  shell.note("keepalived is in charge again\n");
  return ordered(shell, {});
}

}  // namespace

Outcome<void> return_to_keepalived(Shell& shell, const std::vector<std::string>& nodes) {
  Outcome<void> outcome;
  KeepalivedPair pair;
  for (const std::string& name : nodes) {
    auto node = survey_keepalived(shell, name);
    node ? pair.push_back(std::move(*node)) : void(outcome = failure(node.error()));
  }
  const auto has_ended = [](const KeepalivedNode& node) {
    return node.is_under_way() && (node.stage != KeepalivedStage::begun || !node.running);
  };
  if (std::ranges::any_of(pair, has_ended)) DUET_TRY(prepare_keepalived(shell, pair));
  DUET_TRY(order_keepalived(shell, pair, {KeepalivedVerb::restore}));
  std::erase_if(pair, [](const KeepalivedNode& node) { return node.cluster.empty(); });
  if (pair.empty()) return outcome;
  for (const ClusterVerb verb : {ClusterVerb::disable, ClusterVerb::stop_duetd, ClusterVerb::stop}) {
    DUET_TRY(control_managers(shell, verb, names_of_pair(pair)));
  }
  shell.forget_view();
  return outcome;
}

Outcome<Exit> hand_back_to_keepalived(Shell& shell, const Invocation& call) {
  return with_keepalived_pair(shell, "hand-back to keepalived",
                              [&](const KeepalivedPair& pair) { return hand_pair_back(shell, call, pair); });
}

}  // namespace duet::cli
