// SPDX-License-Identifier: Apache-2.0
// Watches: sees at once when a resource that should run goes away by itself: its unit or main process ends, the unit is
// restarted, its address or the link under it goes, the last process that its agent started ends. Only a hint is given;
// a monitor then finds out. What our own operations do gives none. It also drives the watches for what an agent
// does not see: service checks, lost carriers, and stray units and addresses.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <variant>

#include "core/message/exec.hpp"
#include "daemon/execd/common/last_starts.hpp"
#include "daemon/execd/common/settings.hpp"
#include "daemon/execd/watches/lost_carriers.hpp"
#include "daemon/execd/watches/network_returns.hpp"
#include "daemon/execd/watches/process_watch.hpp"
#include "daemon/execd/watches/service_checks.hpp"
#include "daemon/execd/watches/stray_addresses.hpp"
#include "daemon/execd/watches/stray_units.hpp"
#include "platform/loop/loop.hpp"
#include "platform/net/address_watch.hpp"
#include "platform/units/unit_manager.hpp"

namespace duet::execd {

class Watches {
 public:
  using Hint = std::function<void(const ResourceHint&)>;
  /// `units` may be null. All must outlive the object.
  Watches(
      Loop& loop, units::UnitManager* units, const Settings& settings, const LastStarts& starts, Hint hint,
      std::function<void(const Fitness&)> fitness = {}, StrayAddresses::Report stray = [](const std::string&) {});
  Watches(const Watches&) = delete;
  Watches& operator=(const Watches&) = delete;

  /// Called when a link goes down, as long as an address is watched.
  void on_lost_link(std::function<void()> lost) { link_lost_ = std::move(lost); }
  void watch(const WatchResource& request);
  void unwatch(const ObjectId& resource);
  /// duetd has gone; it will ask again.
  void clear();

  /// Also for resources that are not watched (yet).
  void operation_began(const RunAgent& order);
  void operation_ended(const RunAgent& order, const OpOutcome& outcome);
  /// Turns "it runs" into a failure if its check fails or its carrier is lost, and withdraws a monitor that has
  /// timed out during a restart from outside. Before operation_ended().
  bool overrule(const RunAgent& order, OpOutcome& outcome);
  /// Signals all processes of the service.
  void signal_service(const RunAgent& order, int signal);

  /// By what a resource that runs here lives: one of the three. For drills, which take it away.
  struct Lifeline {
    std::string unit = {};
    std::optional<net::IpAddress> address = {};
    std::string cgroup = {};  ///< of what its agent started
  };
  /// Nothing: it is not seen to run here, or its agent leaves nothing that could fail by itself.
  [[nodiscard]] std::optional<Lifeline> lifeline(const ObjectId& resource) const;

 private:
  struct UnitWatch {
    std::string unit;
    std::string path;  ///< object path, once known
    std::string invocation;
    std::unique_ptr<ProcessWatch> main_process;
    std::string job = {};                        ///< object path of the unit's pending job
    std::optional<Instant> changing_since = {};  ///< while a job that is not ours keeps the unit from running
  };
  struct AddressOfResource {
    net::IpAddress address;
    int link_index = 0;
  };
  /// Agents that start something: what stays in the cgroup of their start is the service.
  struct ServiceOfAgent {
    std::unique_ptr<ProcessWatch> all;   ///< its last process
    std::unique_ptr<ProcessWatch> main;  ///< the one that the others descend from
  };
  struct Entry {
    WatchResource request;
    std::variant<UnitWatch, AddressOfResource, ServiceOfAgent> target;
    bool present = false;          ///< it was seen here, and we have not begun to stop it
    std::uint64_t generation = 0;  ///< answers for an earlier watch of the same resource are dropped
  };
  void watch_stopped(const WatchResource& request);
  [[nodiscard]] std::optional<std::string> unit_of(const AgentRef& agent) const;
  bool aim(Entry& entry);
  void refresh(const ObjectId& resource);
  void refresh_unit(const ObjectId& resource);
  void refresh_address(const ObjectId& resource);
  void take_unit_state(const ObjectId& resource, const Result<units::UnitState>& state);
  void take_unit_change(const units::UnitChange& change);
  void follow_unit(const ObjectId& resource, Entry& entry, const units::UnitChange& now);
  void interrupt_check_if_restart(const ObjectId& resource, const std::string& job);
  [[nodiscard]] bool may_still_restart(const ObjectId& resource) const;
  void watch_main_process(const ObjectId& resource, const std::string& path);
  void refresh_service(const ObjectId& resource);
  void service_ended(const ObjectId& resource, const char* what);
  void open_address_watch();
  void ensure_address_watch();
  void open_address_watch_again();
  void refresh_addresses();
  void read_address_events();
  void take_address_event(const net::NetEvent& event);
  void gone(const ObjectId& resource, Entry& entry, const std::string& what);

  Loop& loop_;
  units::UnitManager* units_;
  const Settings& settings_;
  const LastStarts& starts_;
  Hint hint_;
  std::function<void()> link_lost_ = [] {};
  NetworkReturns returns_;
  LostCarriers carriers_;
  ServiceChecks checks_;
  StrayUnits strays_;
  StrayAddresses stray_addresses_;
  std::map<ObjectId, Entry> entries_;
  std::set<ObjectId> changing_;  ///< a start or stop of ours runs: nothing that changes is worth a hint
  std::uint64_t next_generation_ = 1;
  std::shared_ptr<const units::UnitManager::Observers> observer_;
  std::unique_ptr<net::AddressWatch> addresses_;
  FdWatch addresses_ready_;
  Timer open_again_;
};

}  // namespace duet::execd
