// SPDX-License-Identifier: Apache-2.0
// The action start. It works in rounds, and each round takes every address as far as it can go without waiting.
#include <algorithm>
#include <cerrno>
#include <cstring>

#include "agents/ipaddr2/actions.hpp"
#include "agents/ipaddr2/announcer.hpp"
#include "platform/clock/clock.hpp"

namespace duet::ipaddr2 {

namespace {

/// How long another host may go on answering before a start is refused. A node that has just been powered off may
/// still answer: its network outlives it for a moment when it is a container.
constexpr Duration duplicate_patience = 3s;
constexpr Duration duplicate_pause = 300ms;  ///< with 4 packets each time, below what switches accept
/// Autonegotiation of a copper link takes 2 to 3 s.
constexpr Duration carrier_patience = 4s;
/// The kernel's own detection: one probe and a random delay of up to 1 s each (RFC 4862 5.4), with room.
constexpr Duration tentative_patience = 8s;
constexpr Duration round_pause = 20ms;

struct Start {
  Call* call = nullptr;
  Parameters parameters;
  std::optional<Instant> claimed_since = {};  ///< another host has answered for the address
  std::optional<Instant> added = {};          ///< also set if the address was there already
  bool is_announced = false;
};

/// A start that may add its address in this round.
struct Candidate {
  Start* start = nullptr;
  int link_index = 0;
  std::optional<std::size_t> question = {};  ///< its place in the probe
  bool is_checked = false;                   ///< by that probe or by duetd
};

/// An address on two interfaces would be answered for by both. A copy on loopback is how real servers of LVS have it.
OcfResult<void> refuse_elsewhere(const net::Network& network, const Target& target, const net::Link& link) {
  for (const Holding& holding : find_holdings(network, {target.ip, {}, {}})) {
    if (holding.link->index == link.index) continue;
    return ocf_fail(OcfExit::generic, target.ip.to_string() + " is on " + holding.link->name +
                                          " of this node, not on " + link.name + ", remove it there");
  }
  return {};
}

/// A switch that answers ARP from its table still names the last holder, which is no conflict.
void ignore_peer(const OcfEnvironment& environment, std::set<net::MacAddress>& claimants) {
  const auto peer = environment.parameter(std::string{"CRM_meta_"} + peer_hardware_name);
  for (const net::MacAddress& mac : net::macs_in(peer.value_or(""))) claimants.erase(mac);
}

class Starter {
 public:
  Starter(net::NetlinkSocket netlink, std::vector<Start> starts)
      : netlink_{std::move(netlink)}, starts_{std::move(starts)} {}

  /// A failure is that of all calls that are not finished.
  OcfResult<void> run() {
    while (true) {
      pause_ = round_pause;
      DUET_TRY(read_network());
      add_addresses();
      DUET_TRY(read_network());
      announce_usable();
      for (Start& start : starts_) start.call->skip_after_failure();
      std::erase_if(starts_, [](const Start& start) { return start.is_announced || start.call->is_finished(); });
      if (starts_.empty()) break;
      pause_for(pause_);
    }
    repeat_announcements(neighbours_, std::move(in_foreground_));
    return {};
  }

 private:
  OcfResult<void> read_network() {
    auto network = net::read_network(netlink_);
    if (!network) return failed(network.error());
    network_ = std::move(*network);
    return {};
  }

  void add_addresses() {
    std::vector<Candidate> candidates;
    std::vector<net::LinkAddress> questions;
    for (Start& start : starts_) {
      if (start.added) continue;
      const auto link = prepare(start);
      // The address that it follows may yet provide its network.
      if (!link && start.call->has_turn()) start.call->finish(std::unexpected{link.error()});
      if (!link || *link == nullptr) continue;
      candidates.push_back({&start, (*link)->index});
      if (!start.parameters.duplicate_check || !net::can_announce(**link) || !(*link)->usable()) continue;
      candidates.back().is_checked = true;
      // duetd could not ask on an interface that was down.
      const bool was_asked = start.call->environment().parameter(std::string{"CRM_meta_"} + was_asked_name) == "true";
      if (was_asked && !carrier_due_.contains((*link)->index)) continue;
      candidates.back().question = questions.size();
      questions.push_back({**link, start.parameters.target.ip});
    }
    const auto answers = neighbours_.probe(network_, questions);
    for (const Candidate& candidate : candidates) {
      Start& start = *candidate.start;
      const auto& at = candidate.question;
      const auto free = at ? is_free(start, questions[*at].link, answers[*at]) : true;
      if (!start.call->has_turn()) continue;
      if (!free) {
        start.call->finish(std::unexpected{free.error()});
      } else if (const auto added = *free ? add(candidate) : OcfResult<void>{}; !added) {
        start.call->finish(added);
      }
    }
  }

  /// The link that the address is to be added to. Null if it is there already, or the link is still coming up.
  OcfResult<const net::Link*> prepare(Start& start) {
    const Parameters& parameters = start.parameters;
    if (DUET_TRY(is_up(parameters))) {
      mark_added(start);
      return nullptr;
    }
    const auto place = DUET_TRY(choose_place(network_, parameters));
    const net::Link& link = *place.link;
    // A dedicated interface is set up. On others it is left to check_link() to complain.
    if (!link.up && !parameters.target.nic.empty() && is_dedicated(network_, link, parameters.target) &&
        carrier_due_.try_emplace(link.index, boot_now() + carrier_patience).second) {
      if (auto done = net::set_link_up(netlink_, link.index); !done) return failed(done.error());
    }
    const auto due = carrier_due_.find(link.index);
    if (!link.usable() && due != carrier_due_.end() && boot_now() < due->second) return nullptr;
    DUET_TRY(refuse_elsewhere(network_, parameters.target, link));
    DUET_TRY(check_link(link, parameters.needs_carrier));
    return &link;
  }

  /// True if the address is there as configured; entries with another prefix are removed so that it is added right.
  OcfResult<bool> is_up(const Parameters& parameters) {
    bool right = false;
    for (const Holding& holding : find_holdings(network_, parameters.target)) {
      const bool fits = !parameters.prefix || *parameters.prefix == holding.address->prefix;
      DUET_TRY(fits ? check_reachable(holding, parameters.needs_carrier) : remove_entry(netlink_, holding));
      right = right || fits;
    }
    if (right) return true;
    // What was removed must not look like ours to the probe.
    const auto removed = find_holdings(network_, parameters.target);
    for (auto one = removed.rbegin(); one != removed.rend(); ++one)
      network_.addresses.erase(network_.addresses.begin() + (one->address - network_.addresses.data()));
    return false;
  }

  /// False while another host answers and may still fall silent.
  OcfResult<bool> is_free(Start& start, const net::Link& link, net::Neighbourhood::Claimants claimants) {
    if (!claimants) return failed(claimants.error());
    ignore_peer(start.call->environment(), *claimants);
    if (claimants->empty()) return true;
    pause_ = duplicate_pause;
    start.claimed_since = start.claimed_since.value_or(boot_now());
    if (boot_now() - *start.claimed_since < duplicate_patience) return false;
    return ocf_fail(OcfExit::generic, start.parameters.target.ip.to_string() + " is in use by " +
                                          net::to_string(*claimants->begin()) + " on " + link.name +
                                          ", choose another address or stop that host");
  }

  OcfResult<void> add(const Candidate& candidate) {
    const Parameters& parameters = candidate.start->parameters;
    const net::IpAddress& ip = parameters.target.ip;
    // An address that was added in this round may have changed the place. The next round then probes there.
    const auto place = choose_place(network_, parameters);
    if (!place || place->link->index != candidate.link_index) return {};
    const auto added = net::add_address(netlink_, {.link_index = place->link->index,
                                                   .address = ip,
                                                   .prefix = place->prefix,
                                                   .broadcast = broadcast_address(parameters, place->prefix),
                                                   .label = place->label,
                                                   .no_prefix_route = parameters.noprefixroute,
                                                   .no_duplicate_detection = parameters.nodad || candidate.is_checked,
                                                   .preferred_lifetime_s = parameters.preferred_lifetime_s});
    if (!added && added.error().code != Errc::exists) return failed(added.error());
    candidate.start->call->note("added " + ip.to_string() + "/" + std::to_string(place->prefix) + " to " +
                                place->link->name);
    network_.addresses.push_back({place->link->index, ip, place->prefix});
    mark_added(*candidate.start);
    return {};
  }

  static void mark_added(Start& start) {
    start.added = boot_now();
    start.call->pass_turn();
  }

  /// False while the kernel's duplicate detection runs.
  OcfResult<bool> is_usable(const Start& start) {
    const net::IpAddress& ip = start.parameters.target.ip;
    const auto holdings = find_holdings(network_, start.parameters.target);
    if (holdings.empty()) return ocf_fail(OcfExit::generic, ip.to_string() + " disappeared right after it was added");
    const Holding& holding = holdings.front();
    if (holding.address->duplicate) {
      static_cast<void>(remove_entry(netlink_, holding));
      return std::unexpected{check_reachable(holding).error()};
    }
    // Without a carrier the detection does not even begin.
    if (!holding.address->tentative || (!holding.link->usable() && !start.parameters.needs_carrier)) return true;
    if (boot_now() - *start.added < tentative_patience) return false;
    return ocf_fail(OcfExit::generic, ip.to_string() + ": the kernel's duplicate address detection did not finish");
  }

  /// Also an address that was up already: an earlier start may have been killed between adding and announcing.
  void announce_usable() {
    std::vector<Repeats> in_background;
    std::vector<Call*> done;
    for (Start& start : starts_) {
      const auto usable = start.added ? is_usable(start) : false;
      if (!usable) start.call->finish(std::unexpected{usable.error()});
      if (!usable || !*usable) continue;
      const Parameters& parameters = start.parameters;
      announce_once(neighbours_, network_, parameters.target);
      start.is_announced = true;
      auto times = announcement_times({parameters.arp_count, parameters.arp_interval, parameters.background});
      if (parameters.background) {
        in_background.push_back({parameters.target, std::move(times)});
        done.push_back(start.call);
      } else {
        in_foreground_.push_back({parameters.target, std::move(times), [call = start.call] { call->finish({}); }});
      }
    }
    const bool repeats = done.empty() || repeat_in_background(neighbours_, std::move(in_background));
    const std::string fault = repeats ? "" : std::strerror(errno);
    for (Call* call : done) {
      if (!repeats) call->note("no further announcements: " + fault);
      call->finish({});
    }
  }

  net::NetlinkSocket netlink_;
  std::vector<Start> starts_;  ///< those that are not announced yet
  net::Network network_;
  net::Neighbourhood neighbours_;
  std::map<int, Instant> carrier_due_;  ///< by the index of each link that was set up
  std::vector<Repeats> in_foreground_;
  Duration pause_{};  ///< before the next round
};

OcfResult<void> start_all(std::vector<Start> starts) {
  if (starts.empty()) return {};
  DUET_TRY(require_root());
  DUET_TRY(enter_namespace(starts.front().parameters.target));
  auto netlink = net::NetlinkSocket::open();
  if (!netlink) return failed(netlink.error());
  return Starter{std::move(*netlink), std::move(starts)}.run();
}

}  // namespace

void start(Calls calls) {
  std::vector<Start> starts;
  for (Call& call : calls) {
    if (auto parameters = parse_parameters(call.environment())) {
      starts.push_back({&call, std::move(*parameters)});
    } else {
      call.finish(std::unexpected{parameters.error()});
    }
  }
  if (const auto done = start_all(std::move(starts)); !done) finish_all(calls, done);
}

}  // namespace duet::ipaddr2
