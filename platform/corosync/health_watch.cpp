// SPDX-License-Identifier: Apache-2.0
// Questions to libcfg and to the map of statistics, in their thread.
#include "platform/corosync/health_watch.hpp"

#include <corosync/cfg.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <mutex>
#include <utility>

#include "platform/clock/clock.hpp"
#include "platform/corosync/cluster_info.hpp"
#include "platform/corosync/cmap.hpp"
#include "platform/corosync/cs_error.hpp"
#include "platform/corosync/quorum.hpp"
#include "platform/loop/start_thread.hpp"

namespace duet::corosync {

namespace {

/// knet fills it within its bounds; a text without an end is cut.
std::string address(const char (&text)[CFG_MAX_HOST_LEN]) {  // NOLINT: the library's type
  const std::string_view whole{text, CFG_MAX_HOST_LEN};
  return std::string{whole.substr(0, whole.find('\0'))};
}

/// Number 0 is the newest; both of its values are milliseconds, the time of the wall clock.
Duration recent_stall(const Cmap& statistics) {
  const auto at = statistics.long_number("stats.schedmiss.0.timestamp");
  if (!at || wall_now().unix_ms - static_cast<std::int64_t>(*at) > stall_told_for / 1ms) return Duration{0};
  return std::chrono::milliseconds{std::lround(statistics.fraction("stats.schedmiss.0.delay").value_or(0))};
}

Duration gives_up_after(const Cmap& settings) {
  const auto token = settings.number("runtime.config.totem.token");
  const auto consensus = settings.number("runtime.config.totem.consensus");
  return std::chrono::milliseconds{token && consensus ? *token + *consensus : 0};
}

std::map<NodeId, std::string> listed_names(const Cmap& settings, std::size_t nodes) {
  std::map<NodeId, std::string> names;
  for (std::size_t position = 0; position < nodes; ++position) {
    const std::string prefix = "nodelist.node." + std::to_string(position);
    const auto id = settings.number(prefix + ".nodeid");
    const auto name = settings.text(prefix + ".name");
    if (id && name) names[NodeId{*id}] = *name;
  }
  return names;
}

bool lists_other_nodes(const Cmap& settings, const std::vector<NodeId>& peers) {
  std::vector<NodeId> ids;
  while (const auto id = settings.number("nodelist.node." + std::to_string(ids.size()) + ".nodeid"))
    ids.emplace_back(*id);
  const auto is_listed = [&](NodeId peer) { return std::ranges::count(ids, peer) == 1; };
  // A corosync that has just ended lists nothing at all.
  return (ids.size() != peers.size() + 1 || !std::ranges::all_of(peers, is_listed)) && gives_up_after(settings) > 0s;
}

LinkCounters link_counters(const Cmap& statistics, NodeId peer, unsigned link, bool connected) {
  const std::string prefix = "stats.knet.node" + std::to_string(peer.get()) + ".link" + std::to_string(link);
  return {connected, statistics.number(prefix + ".down_count").value_or(0),
          statistics.long_number(prefix + ".tx_ping_packets").value_or(0),
          statistics.long_number(prefix + ".rx_pong_packets").value_or(0)};
}

}  // namespace

/// Outlives the HealthWatch while a question is open. Its connections are used by one thread at a time.
struct HealthWatch::Inquiry {
  std::mutex mutex;
  bool wanted = true;  ///< under the mutex: the HealthWatch and its loop are there
  corosync_cfg_handle_t handle = 0;
  std::unique_ptr<Cmap> statistics;
  std::unique_ptr<Cmap> settings;
  std::map<std::pair<NodeId, unsigned>, LinkHistory> links;
  std::uint64_t links_of = 0;  ///< the membership in which they were observed
  std::map<NodeId, std::string> names;
  bool renamed = false;

  Inquiry() = default;
  Inquiry(const Inquiry&) = delete;
  Inquiry& operator=(const Inquiry&) = delete;
  ~Inquiry() { close(); }

  void close() {
    if (handle != 0) static_cast<void>(corosync_cfg_finalize(handle));
    handle = 0;
    statistics.reset();
    settings.reset();
  }

  /// Nothing if corosync cannot be asked: then Session knows more about it.
  Health ask(const std::vector<NodeId>& peers, std::uint64_t membership) {
    Health health;
    if (handle == 0 && !check(corosync_cfg_initialize(&handle, nullptr), "corosync_cfg_initialize")) {
      handle = 0;
      return health;
    }
    if (statistics == nullptr) statistics = Cmap::connect(Cmap::Map::statistics).value_or(nullptr);
    if (std::exchange(links_of, membership) != membership) links.clear();
    for (const NodeId peer : peers) {
      corosync_cfg_node_status_v1 status{};
      if (!check(corosync_cfg_node_status_get(handle, peer.get(), CFG_NODE_STATUS_V1, &status), "node_status")) {
        close();
        return {};
      }
      for (unsigned link = 0; link < CFG_MAX_LINKS; ++link) {
        const corosync_knet_link_status_v1& one = status.link_status[link];
        if (one.enabled == 0) continue;
        health.own_addresses.push_back(address(one.src_ipaddr));
        if (statistics != nullptr) {
          const LinkCounters counters = link_counters(*statistics, peer, link, one.connected != 0);
          const LinkQuality quality = links[{peer, link}].add(boot_now(), counters);
          if (quality != LinkQuality::good) health.unstable_links.push_back({peer, link, quality});
        }
        if (status.reachable == 0 || one.connected != 0) continue;
        health.links_down.push_back({peer, link, address(one.src_ipaddr), address(one.dst_ipaddr)});
      }
    }
    if (statistics != nullptr) health.stalled = recent_stall(*statistics);
    if (settings == nullptr) settings = Cmap::connect().value_or(nullptr);
    if (settings != nullptr) health.gives_up_after = gives_up_after(*settings);
    if (settings != nullptr) health.token = settings->number("runtime.config.totem.token").value_or(0) * 1ms;
    if (settings != nullptr) {
      const auto before = std::exchange(names, listed_names(*settings, peers.size() + 1));
      renamed = renamed || (!before.empty() && !names.empty() && before != names);
      if (renamed) health.node_names = names;
      health.lists_other_nodes = lists_other_nodes(*settings, peers);
    }
    health.quorum_device_silent = settings != nullptr && has_quorum_device(*settings) && !quorum_device_votes();
    return health;
  }
};

HealthWatch::HealthWatch(Loop& loop, std::function<void(const Health&)> changed, Duration interval)
    : loop_{loop},
      changed_{std::move(changed)},
      interval_{interval},
      again_{loop, [this] { ask(); }},
      inquiry_{std::make_shared<Inquiry>()} {}

HealthWatch::~HealthWatch() {
  const std::lock_guard lock{inquiry_->mutex};
  inquiry_->wanted = false;
}

void HealthWatch::start(std::vector<NodeId> peers) {
  ++round_;
  members_changed();
  peers_ = std::move(peers);
  if (!asking_) ask();
}

void HealthWatch::stop() {
  ++round_;
  peers_.clear();
  again_.cancel();
  if (std::exchange(health_, {}) != Health{}) changed_(health_);
}

void HealthWatch::ask() {
  asking_ = start_detached(
      [this, &loop = loop_, inquiry = inquiry_, peers = peers_, round = round_, membership = membership_] {
        Health health = inquiry->ask(peers, membership);
        const std::lock_guard lock{inquiry->mutex};
        if (!inquiry->wanted) return;
        loop.post([this, inquiry, health = std::move(health), round] {
          if (inquiry->wanted) answered(health, round);
        });
      });
  if (!asking_) again_.arm_in(interval_);
}

void HealthWatch::answered(const Health& health, std::uint64_t round) {
  asking_ = false;
  if (peers_.empty()) return;
  if (round != round_) return ask();
  again_.arm_in(interval_);
  if (health == health_) return;
  health_ = health;
  changed_(health_);
}

}  // namespace duet::corosync
