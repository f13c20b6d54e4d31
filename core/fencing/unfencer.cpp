// SPDX-License-Identifier: Apache-2.0
// Opens and watches this node's own ports on fabric devices.
#include "core/fencing/unfencer.hpp"

#include <algorithm>
#include <utility>

#include "core/base/limits.hpp"
#include "core/fencing/answer.hpp"

namespace duet {

namespace {

/// A node that was cut off must notice it well within the 5 s after which it would fence back.
constexpr Duration port_watch_interval = 1s;

bool is_same_port(const DeviceStep& one, const DeviceStep& other) {
  return one.device == other.device && one.agent == other.agent && one.parameters == other.parameters;
}

}  // namespace

void Unfencer::follow(const std::vector<DeviceStep>& steps) {
  const auto same = [](const Port& port, const DeviceStep& step) { return is_same_port(port.step, step); };
  if (!std::equal(ports_.begin(), ports_.end(), steps.begin(), steps.end(), same)) cancel();
  std::vector<Port> ports;
  for (const DeviceStep& step : steps) {
    const auto known = std::find_if(ports_.begin(), ports_.end(), [&](const Port& port) { return same(port, step); });
    ports.push_back(known == ports_.end() ? Port{step} : *known);
    ports.back().step = step;
  }
  ports_ = std::move(ports);
}

void Unfencer::recheck() {
  for (Port& port : ports_) {
    if (port.need == Need::nothing) port.need = Need::query;
  }
}

void Unfencer::cancel() {
  if (call_) cancelled_.emplace_back(CancelRun{call_->run});
  call_.reset();
}

std::vector<ExecRequest> Unfencer::advance(Mode mode, const std::string& node_name, Instant now,
                                           std::uint64_t& next_run) {
  if (call_ && call_->mode != mode) cancel();
  std::vector<ExecRequest> out = std::exchange(cancelled_, {});
  Port* next = nullptr;
  for (Port& port : ports_) {
    if (mode == Mode::unfence) port.cut = false;
    const bool wanted = mode == Mode::unfence ? port.need != Need::nothing : mode == Mode::watch && port.opened;
    if (wanted && port.due <= now && (next == nullptr || port.due < next->due)) next = &port;
  }
  if (call_ || next == nullptr) return out;
  call_ = Call{next_run++, static_cast<std::size_t>(next - ports_.data()), mode};
  const DeviceStep& step = next->step;
  const bool opens = mode == Mode::unfence && next->need == Need::open;
  out.emplace_back(agent_call(step, node_name, opens ? step.on_action : step.status_action,
                              opens ? step.on_timeout : step.status_timeout, call_->run));
  return out;
}

bool Unfencer::ended(std::uint64_t run, const OpOutcome& outcome, Instant now) {
  if (!call_ || call_->run != run) return false;
  const Call call = *call_;
  call_.reset();
  Port& port = ports_[call.port];
  if (call.mode == Mode::watch) {
    port.cut = exited_with(outcome, status_off);
    port.due = now + port_watch_interval;
  } else if (port.need == Need::query) {
    port.need = exited_with(outcome, status_on) ? Need::nothing : Need::open;
    if (exited_with(outcome, status_off)) port.opened = false;
  } else {
    open_ended(port, outcome, now);
  }
  return true;
}

void Unfencer::open_ended(Port& port, const OpOutcome& outcome, Instant now) {
  const bool open = exited_with(outcome, 0);
  const Sentence error = open ? Sentence{} : agent_failure_text(outcome);
  notes_.push_back({port.step.device, error, !open && error == port.error});
  port.error = error;
  port.opened = port.opened || open;
  port.need = open ? Need::nothing : Need::open;
  port.backoff =
      open ? Duration{0} : std::clamp(2 * port.backoff, limits::fence_backoff_first, limits::fence_backoff_max);
  port.due = now + port.backoff;
}

std::vector<Unfencer::Note> Unfencer::take_notes() {
  return std::exchange(notes_, {});
}

bool Unfencer::is_done() const {
  return std::all_of(ports_.begin(), ports_.end(), [](const Port& port) { return port.opened; });
}

bool Unfencer::is_pending(const ObjectId& device) const {
  return error_of(device).empty() && std::any_of(ports_.begin(), ports_.end(), [&](const Port& port) {
           return port.step.device == device && !port.opened;
         });
}

Sentence Unfencer::error_of(const ObjectId& device) const {
  const auto failed = std::find_if(ports_.begin(), ports_.end(),
                                   [&](const Port& port) { return port.step.device == device && !port.error.empty(); });
  return failed == ports_.end() ? Sentence{} : failed->error;
}

bool Unfencer::is_cut_by(const DeviceLevel& level) const {
  return std::all_of(level.steps.begin(), level.steps.end(), [this](const DeviceStep& step) {
    return step.heuristic || std::any_of(ports_.begin(), ports_.end(),
                                         [&](const Port& port) { return port.cut && is_same_port(port.step, step); });
  });
}

}  // namespace duet
