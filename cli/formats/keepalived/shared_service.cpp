// SPDX-License-Identifier: Apache-2.0
// See shared_service.hpp.
#include "cli/formats/keepalived/shared_service.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::cli {

namespace {

using keepalived::Address;
using keepalived::Findings;
using keepalived::Instance;
using keepalived::Notify;
using keepalived::Route;
using keepalived::Service;
using keepalived::Tracker;

constexpr auto is_lost = keepalived::Fate::lost;
constexpr auto is_different = keepalived::Fate::differs;

/// The items by a key, so that a large file takes no quadratic time.
template <class Item, class Key>
auto indexed(const std::vector<Item>& items, Key key) {
  std::map<std::remove_cvref_t<std::invoke_result_t<Key, const Item&>>, const Item*> index;
  for (const Item& item : items) index.emplace(std::invoke(key, item), &item);
  return index;
}

std::string route_key(const Route& route) {
  return formatted("{} {} {}", route.destination, route.device, join(std::set{std::from_range, route.parameters}, " "));
}

class Sharing {
 public:
  Sharing(const NodeNames& nodes, Findings& findings) : nodes_{nodes}, findings_{findings} {}

  void share(Service& service, const Service& other) {
    auto partners = indexed(other.instances, &Instance::name);
    std::map<net::IpAddress, const Instance*> by_address;
    for (const Instance& instance : other.instances) {
      for (const Address& address : instance.addresses) by_address.emplace(address.ip, &instance);
    }
    for (Instance& instance : service.instances) {
      const auto found =
          std::ranges::find_if(instance.addresses, [&](auto& one) { return by_address.contains(one.ip); });
      if (found == instance.addresses.end()) {
        only_on(0, instance.place, formatted("{} in {}", instance.name, title_of(service)));
        continue;
      }
      const Instance& partner = *by_address.at(found->ip);
      partners.erase(partner.name);
      share(instance, partner);
    }
    for (const auto& [name, instance] : partners)
      only_on(1, instance->place, formatted("{} in {}", name, title_of(other)));
    share(service.notifies, other.notifies, service.is_sync_group == other.is_sync_group && service.name == other.name);
    share(service.trackers, other.trackers);
  }

 private:
  void say(keepalived::Fate fate, const keepalived::Place& place, std::string_view subject, std::string_view text) {
    findings_.push_back({fate, place, formatted("{}: {}", subject, text)});
  }

  void only_on(std::size_t node, const keepalived::Place& place, std::string_view subject) {
    say(is_lost, place, subject, formatted("only {} has it so; both nodes need the same", nodes_.at(node)));
  }

  void share(Instance& instance, const Instance& other) {
    auto addresses = indexed(other.addresses, &Address::ip);
    for (Address& address : instance.addresses) {
      const auto partner = addresses.extract(address.ip);
      if (!partner || partner.mapped()->prefix != address.prefix ||
          partner.mapped()->parameters != address.parameters) {
        only_on(0, address.place, address.ip.to_string());
        continue;
      }
      if (partner.mapped()->label != address.label) {
        say(is_different, address.place, address.ip.to_string(),
            formatted("it has the label of {} on both nodes", nodes_[0]));
      }
      if (partner.mapped()->interface != address.interface) {
        address.interface.clear();
        say(address.ip.needs_zone() ? is_lost : is_different, address.place, address.ip.to_string(),
            "the nodes name different interfaces, so each takes the one that has an address in its network");
      }
    }
    for (const auto& [ip, address] : addresses) only_on(1, address->place, ip.to_string());

    auto routes = indexed(other.routes, route_key);
    std::erase_if(instance.routes, [&](const Route& route) {
      if (routes.erase(route_key(route)) > 0) return false;
      only_on(0, route.place, route.destination);
      return true;
    });
    for (const auto& [key, route] : routes) only_on(1, route->place, route->destination);

    const auto settings = [](const Instance& one) {
      return std::tie(one.needs_carrier, one.announcements, one.refresh_seconds);
    };
    if (settings(instance) != settings(other)) {
      say(is_different, instance.place, "vrrp_instance " + instance.name,
          formatted("the garp settings and dont_track_primary of {} count for both nodes", nodes_[0]));
    }
    share(instance.notifies, other.notifies, instance.name == other.name);
  }

  /// Root's list gives a node that lacks a script /bin/true under its name.
  void share(std::vector<Notify>& notifies, const std::vector<Notify>& others, bool has_same_name) {
    for (const Notify& other : others) {
      if (has_same_name && !std::ranges::contains(notifies, other.event, &Notify::event)) notifies.push_back(other);
    }
    if (has_same_name || (notifies.empty() && others.empty())) return;
    say(is_lost, (others.empty() ? notifies : others).front().place, "notify",
        "its instance or sync group needs the same name on both nodes");
  }

  void share(std::vector<Tracker>& trackers, const std::vector<Tracker>& others) {
    auto partners = indexed(others, &Tracker::name);
    std::erase_if(trackers, [&](const Tracker& tracker) {
      const auto partner = partners.extract(tracker.name);
      if (!partner) return !suits_both(0, tracker);
      const auto meaning = [](const Tracker& one) { return std::tie(one.test, one.weight, one.is_reversed); };
      const auto timing = [](const Tracker& one) {
        return std::tie(one.interval, one.timeout, one.rise, one.fall, one.fails_at_first);
      };
      if (meaning(tracker) != meaning(*partner.mapped())) {
        say(is_lost, tracker.place, tracker.name, "the nodes give it different tests or weights");
      } else if (timing(tracker) != timing(*partner.mapped())) {
        say(is_different, tracker.place, tracker.name, formatted("it has the timing of {} on both nodes", nodes_[0]));
      }
      return false;
    });
    for (const auto& [name, tracker] : partners) {
      if (suits_both(1, *tracker)) trackers.push_back(*tracker);
    }
  }

  /// Of a tracker that only `node` has. On the other node, a script is /bin/true.
  bool suits_both(std::size_t node, const Tracker& tracker) {
    if (tracker.test.starts_with("interface=") || (tracker.is_reversed && tracker.weight == 0)) {
      only_on(node, tracker.place, tracker.name);
      return false;
    }
    if (!tracker.test.empty()) {
      say(is_different, tracker.place, tracker.name, formatted("{} tracks it too", nodes_.at(1 - node)));
    }
    return true;
  }

  const NodeNames& nodes_;
  Findings& findings_;
};

/// What a tracker with a weight adds in the one of its two states in which it counts.
int added_by(const Tracker& tracker) {
  return tracker.is_reversed ? -tracker.weight : tracker.weight;
}

/// One node's priority for a service, with what the weights can make of it.
struct Candidate {
  explicit Candidate(const Service& service)
      : priority{service.instances.front().priority},
        least{priority},
        most{priority},
        preempts{std::ranges::all_of(service.instances, &Instance::preempts)},
        delay{std::ranges::max(service.instances, {}, &Instance::preempt_delay).preempt_delay} {
    for (const Tracker& tracker : service.trackers) (added_by(tracker) < 0 ? least : most) += added_by(tracker);
  }
  int priority;
  int least;
  int most;
  bool preempts;  ///< a sync group becomes master when all its members would
  Duration delay;
};

void note_unequal_members(const ServiceVersions& versions, Findings& findings) {
  const Service& service = *versions[0];
  std::map<net::IpAddress, int> others;
  for (const Instance& instance : versions[1]->instances) {
    for (const Address& address : instance.addresses) others.emplace(address.ip, instance.priority);
  }
  std::set<std::pair<int, int>> priorities;
  for (const Instance& instance : service.instances) {
    const auto other = others.find(instance.addresses.front().ip);
    if (other != others.end()) priorities.emplace(instance.priority, other->second);
  }
  if (priorities.size() < 2) return;
  const bool conflict = std::ranges::any_of(priorities, [](auto pair) { return pair.first < pair.second; }) &&
                        std::ranges::any_of(priorities, [](auto pair) { return pair.first > pair.second; });
  findings.push_back(
      {conflict ? is_lost : is_different, service.place,
       formatted("{}: {}", title_of(service),
                 conflict ? "its members prefer different nodes" : "its first member's priorities count for all")});
}

}  // namespace

Service shared_service(const ServiceVersions& versions, const NodeNames& nodes, Findings& findings) {
  Service service = *versions[0];
  Sharing{nodes, findings}.share(service, *versions[1]);
  return service;
}

Election election_of(const Service& shared, const ServiceVersions& versions, const NodeNames& nodes,
                     Findings& findings) {
  const auto differs = [&](std::string_view text) {
    findings.push_back({is_different, shared.place, formatted("{}: {}", title_of(shared), text)});
  };
  note_unequal_members(versions, findings);
  const std::array<Candidate, 2> of{Candidate{*versions[0]}, Candidate{*versions[1]}};
  Election election{{of[0].priority, of[1].priority}};
  for (std::size_t n = 0; n < 2; ++n) {
    const auto own = indexed(versions.at(n)->trackers, &Tracker::name);
    for (const Tracker& tracker : shared.trackers) {
      // It passes on a node whose file lacks it, and must add nothing there.
      if (tracker.weight > 0 && !own.contains(tracker.name)) election.scores.at(n) -= added_by(tracker);
    }
  }
  if (of[0].priority == of[1].priority)
    differs("the priorities are equal, so Duet may begin on the other node than keepalived");
  const bool has_weights = of[0].least < of[0].most || of[1].least < of[1].most;
  if (has_weights && (std::min(of[0].most, of[1].most) > 253 || std::max(of[0].least, of[1].least) < 2)) {
    differs("keepalived keeps a priority with its weights between 1 and 254, and Duet's scores go beyond that");
  }

  const auto can_win = [&](std::size_t n) { return of.at(n).most > of.at(1 - n).least; };
  const auto is_eager = [&](std::size_t n) { return can_win(n) && of.at(n).preempts; };
  for (std::size_t n = 0; n < 2; ++n) {
    if (!can_win(n) || of.at(n).preempts) continue;
    election.never_returns = !is_eager(1 - n);
    if (election.never_returns) break;
    // Stickiness holds both ways. The bonus cancels it for a move to the node that preempts, and doubles it for the way
    // back.
    election.stickiness = (of.at(n).most - of.at(1 - n).least + 1) / 2;
    election.scores.at(1 - n) += election.stickiness;
    differs(formatted("only {0} preempts. Its score is raised by {1} for that, so a start of both nodes may choose {0}",
                      nodes.at(1 - n), election.stickiness));
  }
  if (election.never_returns)
    differs("after a split, the copy that served stays, and not that with the higher priority");

  // A negative score would bar a node.
  const Candidate all{shared};
  if (const int lack = all.priority - all.least - std::ranges::min(election.scores); lack > 0) {
    for (int& score : election.scores) score += lack;
    differs(formatted("both scores are raised by {}, so that no weight bars a node. A notify script sees that priority",
                      lack));
  }
  const std::size_t preferred = election.scores[1] > election.scores[0] ? 1 : 0;
  if (is_eager(preferred)) election.failback_delay = of.at(preferred).delay;
  if ((is_eager(0) && of[0].delay > 0s) || (is_eager(1) && of[1].delay > 0s)) {
    differs(formatted("preempt_delay only delays a return to {}, and neither a move away from it nor a lone start",
                      nodes.at(preferred)));
  }
  return election;
}

std::string title_of(const Service& service) {
  return formatted("{} {}", service.is_sync_group ? "vrrp_sync_group" : "vrrp_instance", service.name);
}

}  // namespace duet::cli
