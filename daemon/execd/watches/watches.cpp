// SPDX-License-Identifier: Apache-2.0
// See watches.hpp.
#include "daemon/execd/watches/watches.hpp"

#include <algorithm>
#include <utility>

#include "core/agentapi/agent_name.hpp"
#include "core/agentapi/ocf_agent.hpp"
#include "core/model/config/known_agents.hpp"
#include "daemon/execd/runs/agent_command.hpp"
#include "daemon/execd/runs/paused_triggers.hpp"
#include "platform/clock/clock.hpp"
#include "platform/log/log.hpp"
#include "platform/net/network.hpp"
#include "platform/process/cgroup.hpp"

namespace duet::execd {

namespace {

constexpr Duration open_pause{1s};
/// The start timeout of a unit that Duet has not started itself; the one that is proposed for units.
constexpr Duration adopted_start_timeout{100s};

/// A database is restarted by its demote.
bool may_replace_processes(Action action) {
  return activates(action) || action == Action::stop || action == Action::demote || action == Action::reload;
}

std::optional<net::IpAddress> address_of(const AgentRef& agent, const Attributes& parameters) {
  const auto needed = network_need(agent, parameters);
  if (!needed || agent_kind(agent) == AgentKind::route) return std::nullopt;
  auto address = net::IpAddress::parse(needed->address);
  return address ? std::optional{*address} : std::nullopt;
}

}  // namespace

Watches::Watches(Loop& loop, units::UnitManager* units, const Settings& settings, const LastStarts& starts, Hint hint,
                 std::function<void(const Fitness&)> fitness, StrayAddresses::Report stray)
    : loop_{loop},
      units_{units},
      settings_{settings},
      starts_{starts},
      hint_{std::move(hint)},
      returns_{hint_, [] { return net::read_network(); }},
      carriers_{loop, returns_, hint_, [] { return net::read_network(); }},
      checks_{
          loop,
          check_program,
          {hint_, std::move(fitness), [this](const RunAgent& order, int signal) { signal_service(order, signal); }}},
      strays_{units, hint_},
      stray_addresses_{loop, std::move(stray), [] { return net::read_network(); }},
      open_again_{loop, [this] { open_address_watch_again(); }} {
  if (units_ == nullptr) return;
  observer_ = units_->observe({.job_removed = [](const std::string&, const std::string&) {},
                               .unit_changed = [this](const units::UnitChange& change) { take_unit_change(change); },
                               .connected =
                                   [this] {
                                     // Changes in between went unseen.
                                     for (const auto& [resource, entry] : entries_) {
                                       if (std::holds_alternative<UnitWatch>(entry.target)) refresh(resource);
                                     }
                                   },
                               .lost = [] {}});
}

void Watches::watch(const WatchResource& request) {
  if (request.stopped) return watch_stopped(request);
  strays_.unwatch(request.resource);
  stray_addresses_.unwatch(request.resource);
  checks_.set(request.resource, check_settings(request.check), request.unanswered_starts);
  const auto carried =
      request.check.contains(check_carrier_name) ? address_of(request.agent, request.parameters) : std::nullopt;
  if (carried) ensure_address_watch();
  carriers_.set(request.resource, carried, carried && request.check.at(check_carrier_name) == carrier_at_once);
  if (const auto known = entries_.find(request.resource); known != entries_.end()) {
    const WatchResource& before = known->second.request;
    if (before.agent == request.agent && before.parameters == request.parameters) return;
  }
  Entry entry{request, ServiceOfAgent{}, false, next_generation_++};
  if (!aim(entry)) return;
  // duetd has seen the unit active, and it is active that is watched. What agents call running may be something else
  // than the address or the processes that are watched here: these count from when they are seen.
  entry.present = std::holds_alternative<UnitWatch>(entry.target) && changing_.count(request.resource) == 0;
  entries_.insert_or_assign(request.resource, std::move(entry));
  refresh(request.resource);
}

void Watches::ensure_address_watch() {
  if (!addresses_ && !open_again_.armed()) open_address_watch();
}

void Watches::watch_stopped(const WatchResource& request) {
  unwatch(request.resource);
  if (const auto unit = unit_of(request.agent)) return strays_.watch(request.resource, *unit);
  ensure_address_watch();
  returns_.await_if_missing(request);
  stray_addresses_.watch(request);
}

std::optional<std::string> Watches::unit_of(const AgentRef& agent) const {
  const auto name = unit_name(agent.type);
  return units_ != nullptr && name && carrier_of(agent, settings_) == Carrier::unit ? std::optional{*name}
                                                                                    : std::nullopt;
}

void Watches::signal_service(const RunAgent& order, int signal) {
  const LastStarts::Start* const start = starts_.find(order.resource);
  if (const auto unit = unit_of(starts_.in_force(order).agent)) {
    const auto ignore = [](const Result<void>&) {};  // the operation reports what is wrong with the unit
    units_->kill(*unit, ignore, signal);
  } else if (start != nullptr && !start->cgroup.empty()) {
    CgroupTree::signal(start->cgroup, signal);
  }
}

/// A restart may take as long as a start, which is often longer than the timeout of a monitor.
bool Watches::may_still_restart(const ObjectId& resource) const {
  const auto found = entries_.find(resource);
  const auto* unit = found == entries_.end() ? nullptr : std::get_if<UnitWatch>(&found->second.target);
  if (unit == nullptr || !unit->changing_since) return false;
  const LastStarts::Start* const start = starts_.find(resource);
  const bool is_ours = start != nullptr && start->order.action == Action::start;
  return boot_now() - *unit->changing_since < (is_ours ? start->order.timeout : adopted_start_timeout);
}

bool Watches::overrule(const RunAgent& order, OpOutcome& outcome) {
  if (order.action == Action::monitor && outcome.status == OpStatus::timed_out && may_still_restart(order.resource)) {
    outcome.status = OpStatus::cancelled;
    hint_(ResourceHint{order.resource, worded("its unit is still being restarted")});
    return true;
  }
  const auto said = static_cast<OcfExit>(outcome.exit_code);
  const bool promoted = said == OcfExit::running_promoted || said == OcfExit::degraded_promoted;
  const bool runs = promoted || said == OcfExit::success || said == OcfExit::degraded;
  if (outcome.status != OpStatus::done || !runs) return false;
  Sentence why = vouched(carriers_.objection(order));
  if (why.empty()) why = checks_.objection(order);
  if (why.empty()) return false;
  outcome.exit_code = code(promoted ? OcfExit::failed_promoted : OcfExit::generic);
  outcome.reason = std::move(why);
  return true;
}

/// What there is to watch follows from what the last start was given.
bool Watches::aim(Entry& entry) {
  const LastStarts::Start* const start = starts_.find(entry.request.resource);
  const AgentRef& agent = start == nullptr ? entry.request.agent : start->order.agent;
  const auto carrier = carrier_of(agent, settings_);
  if (!carrier) return false;
  if (*carrier == Carrier::unit) {
    const auto name = unit_name(agent.type);
    if (!name || units_ == nullptr) return false;
    entry.target = UnitWatch{*name, {}, {}, {}};
  } else if (const auto address =
                 address_of(agent, start == nullptr ? entry.request.parameters : start->order.parameters)) {
    ensure_address_watch();
    entry.target = AddressOfResource{*address, 0};
  } else {
    entry.target = ServiceOfAgent{};
  }
  return true;
}

void Watches::unwatch(const ObjectId& resource) {
  entries_.erase(resource);
  carriers_.set(resource, std::nullopt);
  checks_.set(resource, {});
  checks_.set_interrupted(resource, false);
  strays_.unwatch(resource);
  stray_addresses_.unwatch(resource);
}

void Watches::clear() {
  entries_.clear();
  carriers_.clear();
  checks_.clear();
  strays_.clear();
  stray_addresses_.clear();
}

std::optional<Watches::Lifeline> Watches::lifeline(const ObjectId& resource) const {
  const auto found = entries_.find(resource);
  if (found == entries_.end() || !found->second.present || changing_.count(resource) != 0) return std::nullopt;
  if (const auto* unit = std::get_if<UnitWatch>(&found->second.target)) return Lifeline{.unit = unit->unit};
  if (const auto* place = std::get_if<AddressOfResource>(&found->second.target)) {
    return Lifeline{.address = place->address};
  }
  const LastStarts::Start* const start = starts_.find(resource);
  if (start == nullptr || start->cgroup.empty() || CgroupTree::is_empty(start->cgroup)) return std::nullopt;
  return Lifeline{.cgroup = start->cgroup};
}

void Watches::operation_began(const RunAgent& order) {
  returns_.operation_began(order);
  checks_.operation_began(order);
  if (!may_replace_processes(order.action)) return;
  changing_.insert(order.resource);
  const auto found = entries_.find(order.resource);
  if (found == entries_.end()) return;
  found->second.present = false;
  if (std::holds_alternative<ServiceOfAgent>(found->second.target)) found->second.target = ServiceOfAgent{};
}

void Watches::operation_ended(const RunAgent& order, const OpOutcome& outcome) {
  returns_.operation_ended(order, outcome);
  carriers_.operation_ended(order);
  checks_.operation_ended(order, outcome);
  if (returns_.is_waiting()) ensure_address_watch();
  returns_.look();
  if (may_replace_processes(order.action)) changing_.erase(order.resource);
  const auto found = entries_.find(order.resource);
  const bool runs = says_running(order.action, outcome);
  if (!runs || found == entries_.end() || found->second.present) return;
  Entry& entry = found->second;
  if (local_effect(order.action) == Action::start || order.action == Action::reload) {
    entry.generation = next_generation_++;
    if (!aim(entry)) return static_cast<void>(entries_.erase(found));
  }
  entry.present = std::holds_alternative<UnitWatch>(entry.target);
  refresh(order.resource);
}

/// Many agents leave nothing in their cgroup, as those of addresses and file systems: then there is nothing to watch.
void Watches::refresh_service(const ObjectId& resource) {
  Entry& entry = entries_.at(resource);
  const LastStarts::Start* const start = starts_.find(resource);
  if (start == nullptr || start->cgroup.empty() || changing_.count(resource) != 0) return;
  auto& service = std::get<ServiceOfAgent>(entry.target);
  entry.present = true;
  auto all = ProcessWatch::of_cgroup(loop_, start->cgroup,
                                     [this, resource] { service_ended(resource, "last process exited"); });
  if (all) service.all = std::move(*all);
  const pid_t pid = CgroupTree::main_process(start->cgroup);
  if (pid == 0) return;
  auto main =
      ProcessWatch::of_process(loop_, pid, [this, resource] { service_ended(resource, "main process exited"); });
  if (main) service.main = std::move(*main);
}

void Watches::service_ended(const ObjectId& resource, const char* what) {
  const auto found = entries_.find(resource);
  if (found != entries_.end() && found->second.present) gone(resource, found->second, what);
}

void Watches::gone(const ObjectId& resource, Entry& entry, const std::string& what) {
  entry.present = false;  // once: the next success of an operation arms it again
  log::write(log::Level::notice, resource + ": " + what);
  hint_(ResourceHint{resource, vouched(what)});
}

/// Looks how things are. Only what was there and is not any more is worth a hint: what was never seen here may be
/// somewhere else, as an address in a namespace of its own.
void Watches::refresh(const ObjectId& resource) {
  const auto found = entries_.find(resource);
  if (found == entries_.end()) return;
  if (std::holds_alternative<UnitWatch>(found->second.target)) return refresh_unit(resource);
  if (std::holds_alternative<ServiceOfAgent>(found->second.target)) return refresh_service(resource);
  refresh_address(resource);
}

void Watches::refresh_unit(const ObjectId& resource) {
  const Entry& entry = entries_.at(resource);
  units_->query(std::get<UnitWatch>(entry.target).unit,
                [this, resource, generation = entry.generation,
                 life = std::weak_ptr{observer_}](const Result<units::UnitState>& state) {
                  if (life.expired()) return;
                  const auto found = entries_.find(resource);
                  if (found == entries_.end() || found->second.generation != generation) return;
                  take_unit_state(resource, state);
                });
}

void Watches::take_unit_state(const ObjectId& resource, const Result<units::UnitState>& state) {
  Entry& entry = entries_.at(resource);
  if (!state || changing_.count(resource) != 0) return;
  std::get<UnitWatch>(entry.target).path = state->path;
  follow_unit(resource, entry, *state);
  if (!state->is_up()) return;
  entry.present = true;
  watch_main_process(resource, state->path);
}

/// Whether a change is a failure is for the monitor to say, which waits for the end of the unit's job.
void Watches::follow_unit(const ObjectId& resource, Entry& entry, const units::UnitChange& now) {
  auto& unit = std::get<UnitWatch>(entry.target);
  const bool restarted = !unit.invocation.empty() && !now.invocation.empty() && now.invocation != unit.invocation;
  if (!now.invocation.empty()) unit.invocation = now.invocation;
  const bool has_new_job = std::exchange(unit.job, now.job) != now.job && now.has_job;
  const bool in_job = now.has_job && !now.is_up();
  unit.changing_since = in_job ? std::optional{unit.changing_since.value_or(boot_now())} : std::nullopt;
  const bool paused = !now.is_up() && PausedTriggers{settings_}.contains(unit.unit);

  if (restarted || in_job || paused) checks_.set_interrupted(resource, true);
  if (now.is_up() && !now.has_job) checks_.set_interrupted(resource, false);
  if (now.is_up() && has_new_job) interrupt_check_if_restart(resource, now.job);

  if (paused) return unit.invocation.clear();
  if (!entry.present) return;
  if (!now.is_up()) return gone(resource, entry, "unit " + unit.unit + " is " + now.active_state);
  if (restarted) gone(resource, entry, "unit " + unit.unit + " was restarted outside the cluster");
}

/// A unit stays active while its restart waits for its dependents to stop, and one of those may be what is checked.
void Watches::interrupt_check_if_restart(const ObjectId& resource, const std::string& job) {
  units_->job_type(job, [this, resource, job, life = std::weak_ptr{observer_}](const Result<std::string>& type) {
    if (life.expired() || !type || *type != "restart" || changing_.contains(resource)) return;
    const auto found = entries_.find(resource);
    const auto* unit = found == entries_.end() ? nullptr : std::get_if<UnitWatch>(&found->second.target);
    if (unit != nullptr && unit->job == job) checks_.set_interrupted(resource, true);
  });
}

/// systemd tells about a unit when it has dealt with the end of its process; under load that is a while later.
void Watches::watch_main_process(const ObjectId& resource, const std::string& path) {
  const std::uint64_t generation = entries_.at(resource).generation;
  const auto still = [this, resource, generation]() -> Entry* {
    const auto found = entries_.find(resource);
    return found == entries_.end() || found->second.generation != generation ? nullptr : &found->second;
  };
  units_->main_process(
      path, [this, resource, still, life = std::weak_ptr{observer_}](const Result<std::uint32_t>& pid) {
        Entry* const entry = life.expired() ? nullptr : still();
        if (entry == nullptr || !entry->present || !pid || *pid == 0) return;
        auto watch = ProcessWatch::of_process(loop_, static_cast<pid_t>(*pid), [this, resource, still] {
          Entry* const watched = still();
          if (watched == nullptr || !watched->present || changing_.count(resource) != 0) return;
          gone(resource, *watched, "main process exited");
        });
        if (watch) std::get<UnitWatch>(entry->target).main_process = std::move(*watch);
      });
}

void Watches::take_unit_change(const units::UnitChange& change) {
  for (auto& [resource, entry] : entries_) {
    const auto* unit = std::get_if<UnitWatch>(&entry.target);
    if (unit != nullptr && unit->path == change.path && !changing_.contains(resource))
      follow_unit(resource, entry, change);
  }
}

void Watches::open_address_watch() {
  auto opened = net::AddressWatch::open();
  auto ready = opened ? loop_.watch((*opened)->fd(), POLLIN, [this](short) { read_address_events(); })
                      : Result<FdWatch>{std::unexpected{opened.error()}};
  if (!ready) {
    // The interval monitors are still there.
    log::write(log::Level::warning, "cannot watch addresses: " + ready.error().what);
    return open_again_.arm_in(open_pause);
  }
  addresses_ = std::move(*opened);
  addresses_ready_ = std::move(*ready);
}

void Watches::open_address_watch_again() {
  open_address_watch();
  if (addresses_) refresh_addresses();
}

/// What happened meanwhile went unseen.
void Watches::refresh_addresses() {
  returns_.look();
  carriers_.look();
  stray_addresses_.look();
  for (const auto& [resource, entry] : entries_) {
    if (std::holds_alternative<AddressOfResource>(entry.target)) refresh_address(resource);
  }
}

void Watches::refresh_address(const ObjectId& resource) {
  Entry& entry = entries_.at(resource);
  if (changing_.count(resource) != 0) return;
  const auto network = net::read_network();
  if (!network) return;
  auto& target = std::get<AddressOfResource>(entry.target);
  const auto found = std::find_if(network->addresses.begin(), network->addresses.end(),
                                  [&](const net::Address& address) { return address.address == target.address; });
  if (found != network->addresses.end()) {
    target.link_index = found->link_index;
    entry.present = true;
  } else if (entry.present) {
    gone(resource, entry, "address " + target.address.to_string() + " is missing");
  }
}

void Watches::read_address_events() {
  auto events = addresses_->read_events();
  if (!events) {
    log::write(log::Level::warning, "stopped watching addresses: " + events.error().what);
    addresses_ready_.reset();
    addresses_.reset();
    return open_address_watch_again();
  }
  for (const net::NetEvent& event : *events) take_address_event(event);
  returns_.look();
  carriers_.look();
  stray_addresses_.look();
}

void Watches::take_address_event(const net::NetEvent& event) {
  using Kind = net::NetEvent::Kind;
  if (event.kind == Kind::link_down || event.kind == Kind::overflow) link_lost_();
  if (event.kind == Kind::overflow) return refresh_addresses();
  for (auto& [resource, entry] : entries_) {
    const auto* target = std::get_if<AddressOfResource>(&entry.target);
    if (target == nullptr || !entry.present || changing_.count(resource) != 0) continue;
    if (event.kind == Kind::address_removed && event.address == target->address &&
        event.link_index == target->link_index) {
      gone(resource, entry, "address " + target->address.to_string() + " was removed from " + event.link);
    } else if (event.kind == Kind::link_down && event.link_index == target->link_index) {
      gone(resource, entry, "link " + event.link + " is down");
    }
  }
}

}  // namespace duet::execd
