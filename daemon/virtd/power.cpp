// SPDX-License-Identifier: Apache-2.0
// Off, on, reboot, status on a Hypervisor, with the answers that fencing needs: success only for what was seen.
#include "daemon/virtd/power.hpp"

#include <algorithm>
#include <utility>

#include "core/base/mutant.hpp"
#include "core/base/text.hpp"

namespace duet::virtd {

using fencehost::Activity;
using fencehost::Hold;
using fencehost::Order;
using fencehost::Outcome;
using fencehost::OutcomeCode;
using fencehost::Verb;
using virt::Domain;
using virt::Migration;
using virt::State;

namespace {

bool is_off(const Domain& domain) {
  return domain.state == State::shut_off && !domain.migrated_away && domain.migration == Migration::none;
}

bool executes_nothing(const Domain& domain) {
  return domain.state == State::shut_off || domain.state == State::crashed;
}

Activity activity_of(const Domain& domain) {
  if (domain.pause == virt::Pause::job) return Activity::paused;
  if (domain.pause == virt::Pause::after_job) return Activity::still_paused;
  return executes_nothing(domain) && !domain.migrated_away ? Activity::off : Activity::active;
}

std::string reason(const Error& error) {
  return error.what + (error.why.empty() ? "" : ": " + error.why);
}

}  // namespace

/// One order under way.
struct Power::Task {
  const Order& order;
  const std::function<bool()>& requester_there;
  Instant began{};
  Domain domain{};
  std::string definition{};   ///< of a transient domain that is to be started again
  bool told = false;          ///< the hypervisor was told to change something: what was begun is ended
  bool ended_itself = false;  ///< the domain is known only from the report of its end

  [[nodiscard]] Outcome end(OutcomeCode code, std::string text = {}) const {
    Outcome outcome;
    outcome.id = order.id;
    outcome.code = code;
    outcome.text = std::move(text);
    outcome.state = static_cast<std::uint8_t>(domain.state);
    return outcome;
  }
  [[nodiscard]] Outcome failed(const Error& error) const {
    return end(error.code == Errc::disconnected ? OutcomeCode::unreachable : OutcomeCode::failed, reason(error));
  }
  /// Returns the outcome for a request to switch a virtual machine that duet-virtd will not carry out, because the
  /// request is too old or the fence agent that sent it has disconnected.
  [[nodiscard]] Outcome dropped() const {
    return end(OutcomeCode::requester_gone,
               requester_there() ? "the hypervisor answered too slowly" : "the requester disconnected");
  }
  /// What has the name now is not what was looked up: permission and lane were another domain's.
  [[nodiscard]] bool renamed() const { return !order.uuid.empty() && order.uuid != domain.uuid; }
  /// The last moment to see whether anybody still wants this. `now`: a question before may have hung.
  [[nodiscard]] bool still_wanted(Instant now) {
    told = told || (now - order.issued <= order_fresh && requester_there());
    return told;
  }
  /// As still_wanted(), for what cannot be taken back: asked each time.
  [[nodiscard]] bool may_destroy(Instant now) {
    told = (told ? now - began <= off_limit : now - order.issued <= order_fresh) && requester_there();
    return told;
  }
};

Outcome Power::carry_out(const Order& order, const std::function<bool()>& requester_there,
                         const std::function<void(const Outcome&)>& tell) {
  Task task{order, requester_there, clock_.now()};
  if (task.began - order.issued > order_fresh) {
    return task.end(OutcomeCode::failed, "the request was queued for too long");
  }
  if (order.verb == Verb::probe) {
    const auto answered = hypervisor_.ask_all();
    return answered ? task.end(OutcomeCode::done) : task.end(OutcomeCode::unreachable, reason(answered.error()));
  }
  Outcome found = find(task);
  if ((order.verb == Verb::status && task.domain.unexplained) || (task.ended_itself && order.verb != Verb::lookup)) {
    clock_.sleep(others_first);
    found = find(task);
  }
  if (found.code != OutcomeCode::done || !fencehost::changes_power(order.verb)) return found;
  if (task.ended_itself) return task.still_wanted(clock_.now()) ? found : task.dropped();
  if (order.verb == Verb::on) return switch_on(task);
  Outcome off = switch_off(task);
  if (off.code != OutcomeCode::done) return off;
  observe(task.domain.uuid, Activity::off);
  if (order.verb == Verb::off) return off;
  if (task.domain.unexplained) {
    // The agent hears every host out, so that its waiting does not tell that no other one has switched it on again.
    off.text += "; it stays off here, since it may have been left behind by a migration";
    return off;
  }
  // If it was off already, this is the first change that is made.
  if (!task.still_wanted(clock_.now())) return task.dropped();
  tell(task.end(OutcomeCode::off_verified));
  const auto started = start(task);
  // The fencing is done. That the node stays down is for people to see, not for the cluster to fence again.
  off.text += started ? "; on again" : "; BUT IT COULD NOT BE POWERED ON AGAIN: " + reason(started.error());
  return off;
}

Outcome Power::find(Task& task) {
  const Order& order = task.order;
  const bool to_be_off = order.verb == Verb::off || order.verb == Verb::reboot;
  task.ended_itself = false;
  auto domain = hypervisor_.find(order.domain, to_be_off ? virt::Detail::migration : virt::Detail::state);
  if (!domain) return domain.error().code == Errc::not_found ? unknown(task) : task.failed(domain.error());
  task.domain = std::move(*domain);
  forget_gone(task.domain);
  if (task.renamed()) return task.end(OutcomeCode::failed, "the name now belongs to a different domain");
  const fencehost::DomainId id{task.domain.name, task.domain.uuid};
  if (!permissions_.allows(order.source, id)) {
    return task.end(OutcomeCode::denied, "no group has both " + order.source.to_string() + " and " + id.name);
  }
  if (order.verb == Verb::status && task.domain.migrated_away) {
    return task.end(OutcomeCode::failed, id.name + " was migrated to another host: its power state there is unknown");
  }
  Outcome found = task.end(OutcomeCode::done);
  found.lane = permissions_.lane_of(id);
  found.uuid = id.uuid;
  found.cut_off = order.verb == Verb::status && is_cut_off(task.domain);
  if (task.domain.pause == virt::Pause::none) found.run = task.domain.id;
  apply_holds(task, found);
  return found;
}

/// It cannot send a request, so its peer need not wait for one.
bool Power::is_cut_off(const Domain& domain) {
  if (executes_nothing(domain) || (domain.pause != virt::Pause::none && !mutant::active("HM12"))) return false;
  return domain.state == State::paused || domain.state == State::suspended || hypervisor_.is_unplugged(domain);
}

void Power::apply_holds(const Task& task, Outcome& found) {
  const Order& order = task.order;
  const Activity activity = activity_of(task.domain);
  const std::lock_guard lock{mutex_};
  holds_.observe(found.uuid, activity, clock_.now());
  if (order.verb == Verb::status) {
    if (!order.for_turn) holds_.asked(found.uuid, found.lane, order.source);
    // A saved domain can continue its boot. "Off" would have it fenced at once, however long the token is.
    if (holds_.is_paused(found.uuid) && !mutant::active("HM9")) found.state = static_cast<std::uint8_t>(State::paused);
  }
  const bool to_be_off = order.before_off || order.verb == Verb::off || order.verb == Verb::reboot;
  if (!to_be_off || activity == Activity::off) return;
  const Hold hold = holds_.decide(found.uuid, found.lane, order.source, clock_.now());
  if (hold != Hold::none) found.code = hold == Hold::paused ? OutcomeCode::held_paused : OutcomeCode::held_rejoining;
}

void Power::observe(const std::string& uuid, Activity activity) {
  const std::lock_guard lock{mutex_};
  holds_.observe(uuid, activity, clock_.now());
}

void Power::watch_pauses() {
  const std::vector<std::string> known = [this] {
    const std::lock_guard lock{mutex_};
    return holds_.watched();
  }();
  for (const std::string& uuid : known) {
    const auto domain = hypervisor_.find(uuid, virt::Detail::state);
    if (!domain && domain.error().code != Errc::not_found) continue;
    const Activity activity = domain ? activity_of(*domain) : Activity::off;
    // An answer that a power-off has overtaken must not begin a new pause.
    observe(uuid, activity == Activity::paused ? Activity::still_paused : activity);
  }
  for (const std::string& uuid : hypervisor_.paused()) {
    if (std::ranges::contains(known, uuid)) continue;
    if (const auto domain = hypervisor_.find(uuid, virt::Detail::state)) observe(uuid, activity_of(*domain));
  }
}

/// A name that no hypervisor knows. What we switched off ourselves, or saw ending, is off; of anything else nothing can
/// be said, least of all that it is off.
Outcome Power::unknown(Task& task) {
  const Order& order = task.order;
  std::optional<Gone> gone = known_gone(order.domain);
  const std::optional<Domain> ended = gone ? std::nullopt : ends_.find(order.domain, clock_.now());
  if (ended) gone = Gone{*ended, {}};
  const fencehost::DomainId id = gone ? fencehost::DomainId{gone->domain.name, gone->domain.uuid}
                                      : fencehost::DomainId{order.domain, order.domain};
  // Who may not act on that name does not learn whether it exists.
  if (!permissions_.allows(order.source, id)) {
    return task.end(OutcomeCode::denied, "no group has both the requester and this domain");
  }
  if (!gone) return task.end(OutcomeCode::unknown_domain);
  task.domain = gone->domain;
  task.definition = gone->definition;
  task.domain.state = State::shut_off;
  if (task.renamed()) return task.end(OutcomeCode::unknown_domain);
  task.ended_itself = ended.has_value();
  if ((order.verb == Verb::reboot && !ended) || (order.verb == Verb::on && task.definition.empty())) {
    return task.end(OutcomeCode::unknown_domain, "the transient domain is off and no longer exists");
  }
  Outcome outcome = task.end(OutcomeCode::done, "was off already; the transient domain no longer exists");
  outcome.lane = permissions_.lane_of(id);
  outcome.uuid = id.uuid;
  return outcome;
}

Outcome Power::switch_off(Task& task) {
  Domain& domain = task.domain;
  if (domain.migrated_away) return task.end(OutcomeCode::failed, "it was migrated and runs on another host");
  // Also for off, which may be the first half of a reboot: Duet's cluster verifies it and then sends on.
  if (!is_off(domain) && !domain.persistent) {
    auto definition = hypervisor_.definition(domain);
    if (!definition && task.order.verb == Verb::reboot) return task.failed(definition.error());
    if (definition) task.definition = std::move(*definition);
  }
  if (is_off(domain) && domain.unexplained) clock_.sleep(others_first);
  if (!task.still_wanted(clock_.now())) return task.dropped();
  if (is_off(domain)) {
    // Its memory first: whoever brings that back at this very moment is seen by the look that follows.
    const auto forgotten = hypervisor_.forget_saved(domain);
    if (!forgotten && forgotten.error().code != Errc::not_found) return task.failed(forgotten.error());
    Outcome outcome = verify_off(task, "");
    if (outcome.code == OutcomeCode::done) outcome.text = "was off already";
    if (domain.state == State::shut_off) {
      task.told = false;  // before a reboot starts it, its requester is looked for again
      return outcome;
    }
  }
  if (domain.migration != Migration::none) {
    Outcome stays = end_migration(task);
    if (stays.code != OutcomeCode::done) return stays;
  }
  std::string trouble;
  const auto destroyed = hypervisor_.destroy(domain, [&] { return task.may_destroy(clock_.now()); });
  if (!destroyed && destroyed.error().code == Errc::refused) return task.dropped();
  if (!destroyed) trouble = reason(destroyed.error());
  return verify_off(task, trouble);
}

/// Until the domain is here and nowhere else: what is destroyed amid a migration may run on at the other end, and to
/// libvirt it looks as if it had been switched off. One that leaves is held back, one that comes is waited for.
Outcome Power::end_migration(Task& task) {
  bool abort_sent = false;
  for (;;) {
    if (task.domain.migration == Migration::outgoing && !std::exchange(abort_sent, true)) {
      if (auto aborted = hypervisor_.abort_migration(task.domain); !aborted) {
        return task.end(OutcomeCode::failed, "its migration cannot be aborted: " + reason(aborted.error()));
      }
    }
    const auto now = hypervisor_.look_again(task.domain);
    if (!now && now.error().code != Errc::not_found) return task.failed(now.error());
    if (!now || now->state == State::shut_off) {
      return task.end(OutcomeCode::failed, "it stopped here during a migration: it may run on another host");
    }
    task.domain = *now;
    if (now->migration == Migration::none) return task.end(OutcomeCode::done);
    if (clock_.now() - task.began > off_limit) {
      return task.end(OutcomeCode::failed,
                      "it is still migrating or starting, and may run on another host. If it hangs, run virsh destroy "
                      "for it on both hosts");
    }
    clock_.sleep(look_interval);
  }
}

/// Looks until it is off. `trouble`: what the call that should have done it said; then one look must do.
Outcome Power::verify_off(Task& task, const std::string& trouble) {
  bool may_be_elsewhere = false;
  const State before = task.domain.state;
  for (;;) {
    const auto now = hypervisor_.look_again(task.domain);
    const bool vanished = !now && now.error().code == Errc::not_found;
    if (now) task.domain = *now;
    may_be_elsewhere = may_be_elsewhere || (now && (now->migrated_away || now->migration != Migration::none));
    if ((vanished || (now && now->state == State::shut_off)) && may_be_elsewhere) {
      return task.end(OutcomeCode::failed, "it stopped here during a migration: it may run on another host");
    }
    if (now && is_off(*now)) {
      // With it the boot that was fenced would come back at the next start.
      if (auto forgotten = hypervisor_.forget_saved(*now); !forgotten) return task.failed(forgotten.error());
      return task.end(OutcomeCode::done, "off (was " + virt::to_string(before) + "), verified");
    }
    if (vanished) {
      remember_gone(task.domain, task.definition);
      task.domain.state = State::shut_off;
      return task.end(OutcomeCode::done,
                      "off (was " + virt::to_string(before) + "), verified; the transient domain no longer exists");
    }
    if (now && before == State::shut_off) return task.end(OutcomeCode::failed, "it has just been started");
    if (!trouble.empty()) return now ? task.end(OutcomeCode::failed, trouble) : task.failed(now.error());
    if (clock_.now() - task.began > off_limit) {
      return now ? task.end(OutcomeCode::failed, "it is still " + virt::to_string(now->state))
                 : task.failed(now.error());
    }
    clock_.sleep(look_interval);
  }
}

Outcome Power::switch_on(Task& task) {
  if (task.domain.migrated_away) return task.end(OutcomeCode::failed, "it was migrated and runs on another host");
  if (!executes_nothing(task.domain)) return task.end(OutcomeCode::done, "is " + virt::to_string(task.domain.state));
  // A second copy of a machine would ruin its disks. The agent has left when the host that has it has done its part.
  if (task.domain.unexplained) clock_.sleep(others_first);
  if (!task.still_wanted(clock_.now())) return task.dropped();
  if (task.domain.state == State::crashed) {
    // What crashed still holds its place; the original leaves it there and calls that "on".
    auto now = hypervisor_.look_again(task.domain);
    if (!now) return task.failed(now.error());
    task.domain = std::move(*now);
    Outcome off = switch_off(task);
    if (off.code != OutcomeCode::done) return off;
  }
  if (auto started = start(task); !started) return task.failed(started.error());
  return task.end(OutcomeCode::done, "on");
}

/// Starts what is off, and looks whether it runs.
Result<void> Power::start(Task& task) {
  for (;;) {
    Result<void> started = task.definition.empty() ? hypervisor_.forget_saved(task.domain) : Result<void>{};
    if (started) {
      started = task.definition.empty() ? hypervisor_.start(task.domain)
                                        : hypervisor_.start_from(task.domain, task.definition);
    }
    // Whatever the call said: somebody else may have started it.
    const auto now = hypervisor_.look_again(task.domain);
    if (now && !executes_nothing(*now)) {
      task.domain = *now;
      forget_gone(*now);
      return {};
    }
    if (started) started = fail(Errc::backend, "start " + task.domain.name, "it is off again");
    if (clock_.now() + start_again_after - task.began > on_limit) return started;
    clock_.sleep(start_again_after);
  }
}

std::optional<Power::Gone> Power::known_gone(const std::string& name_or_uuid) {
  const std::lock_guard lock{mutex_};
  while (!gone_.empty() && clock_.now() - gone_.front().since > gone_for) gone_.pop_front();
  const auto known = std::find_if(gone_.begin(), gone_.end(), [&](const Gone& gone) {
    return gone.domain.name == name_or_uuid || same_word(gone.domain.uuid, name_or_uuid);
  });
  return known != gone_.end() ? std::optional{*known} : std::nullopt;
}

void Power::remember_gone(const Domain& domain, const std::string& definition) {
  const std::lock_guard lock{mutex_};
  // What was not seen since then does not become newer by a second off.
  const bool known =
      std::any_of(gone_.begin(), gone_.end(), [&](const Gone& gone) { return gone.domain.uuid == domain.uuid; });
  if (known) return;
  if (gone_.size() >= gone_max) gone_.pop_front();
  gone_.push_back({domain, definition, clock_.now()});
}

void Power::forget_gone(const Domain& domain) {
  const std::lock_guard lock{mutex_};
  std::erase_if(gone_,
                [&](const Gone& gone) { return gone.domain.name == domain.name || gone.domain.uuid == domain.uuid; });
}

Result<std::vector<xvm::HostRecord>> Power::list(const Order& order) {
  auto all = DUET_TRY(hypervisor_.list());
  std::vector<xvm::HostRecord> visible;
  for (const Domain& domain : all) {
    if (visible.size() >= fencehost::listed_domains_max) break;
    if (!permissions_.allows(order.source, {domain.name, domain.uuid})) continue;
    visible.push_back({domain.name, domain.uuid, static_cast<std::uint8_t>(domain.state)});
  }
  return visible;
}

}  // namespace duet::virtd
