// SPDX-License-Identifier: Apache-2.0
// See sbd_calls.hpp. Given a lost disk, the agent fails its monitor and delays a message by many seconds.
#include "daemon/execd/sbd/sbd_calls.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/sbd/judgement.hpp"
#include "daemon/execd/runs/agent_command.hpp"
#include "platform/clock/clock.hpp"
#include "platform/process/block_device.hpp"

namespace duet::execd {

namespace {

constexpr Duration sbd_call_poll = 50ms;
constexpr Duration wait_for_all_disks = 1s;  ///< after this time a write quorum of disks is enough
constexpr Duration wait_for_enough_disks = 5s;
constexpr Duration message_search_interval = 500ms;

std::string sbd_parameter(const RunFenceAgent& order, std::initializer_list<const char*> names) {
  for (const char* name : names) {
    if (const auto found = order.parameters.find(name); found != order.parameters.end()) return found->second;
  }
  return {};
}

RunEnded sbd_refusal(std::uint64_t run, std::string why) {
  return {run, refusal({Errc::backend, std::move(why)}), {}};
}

void use_sbd_disks(RunFenceAgent& order, const std::vector<std::string>& paths) {
  order.parameters["devices"] = formatted("{}", join(paths, ","));
}

}  // namespace

SbdCalls::SbdCalls(Loop& loop, SbdWatch& watch, std::function<void(const RunFenceAgent&)> launch,
                   std::function<void(const ExecReply&)> reply)
    : watch_{watch}, launch_{std::move(launch)}, reply_{std::move(reply)}, next_poll_{loop, [this] { poll(); }} {}

void SbdCalls::run(RunFenceAgent order) {
  if (order.agent != sbd_agent) return launch_(order);
  const SbdReport report = watch_.report().value_or(SbdReport{});
  const bool fits = !report.disks.empty() && sbd::names_disks(sbd_parameter(order, {"devices"}), report);
  if (order.action == "reboot" || order.action == "off") {
    if (!fits) return reply_(sbd_refusal(order.run, "sbd does not run on this node with the disks of the device"));
    const sbd::Delivery delivery{sbd_parameter(order, {"plug", "port", "nodename"}), report.disks.size()};
    calls_.insert_or_assign(order.run, Call{order, report, delivery, boot_now()});
    return poll();
  }
  std::vector<std::string> readable;
  for (const SbdDisk& disk : report.disks) {
    // The agent's check writes nothing, and calls a disk that it cannot open for writing "not initialized".
    if (order.action == "monitor" && is_read_only_disk(disk.path)) {
      return reply_(sbd_refusal(order.run, disk.path + " is read-only"));
    }
    if (disk.fault.empty()) readable.push_back(disk.path);
  }
  if (fits)
    use_sbd_disks(order,
                  readable.size() >= sbd::write_quorum(report.disks.size()) ? readable : sbd::disk_paths(report));
  launch_(order);
}

void SbdCalls::pass(const ExecReply& reply) {
  const auto* ended = std::get_if<RunEnded>(&reply);
  const auto call = ended == nullptr ? calls_.end() : calls_.find(ended->run);
  if (call == calls_.end()) return reply_(reply);
  if (ended->outcome.status != OpStatus::done || ended->outcome.exit_code != 0) {
    calls_.erase(call);
    return reply_(reply);
  }
  call->second.success = *ended;
  call->second.succeeded = boot_now();
  next_poll_.arm(Instant{});
}

bool SbdCalls::cancel(std::uint64_t run) {
  const auto call = calls_.find(run);
  if (call == calls_.end() || (call->second.launched && !call->second.success)) return false;
  calls_.erase(call);
  reply_(RunEnded{run, cancelled_outcome(), {}});
  return true;
}

void SbdCalls::poll() {
  std::vector<RunEnded> answers;
  std::vector<RunFenceAgent> ready;
  for (auto& [run, call] : calls_) {
    const bool was_launched = call.launched;
    if (auto answer = was_launched ? confirm(call) : prepare(call)) answers.push_back(std::move(*answer));
    if (call.launched && !was_launched) ready.push_back(call.order);
  }
  // Reply and launch outside the loop over `calls_`, because either may erase a call.
  for (const RunEnded& answer : answers) {
    calls_.erase(answer.run);
    reply_(answer);
  }
  for (const RunFenceAgent& order : ready) launch_(order);
  if (!calls_.empty()) next_poll_.arm_in(sbd_call_poll);
}

/// The disks are read first: one of them may have died with the target.
std::optional<RunEnded> SbdCalls::prepare(Call& call) {
  std::vector<std::string> readable;
  std::optional<Instant> last_asked;  // start of the latest read that is still unanswered
  for (const SbdDisk& disk : call.report.disks) {
    SbdDiskReader& reader = watch_.reader(disk.path);
    reader.refresh(call.began);
    const SbdDiskReader::Reading* last = reader.reading(call.began);
    // A disk that died with the target has usually been waited for during this node's fencing delay.
    if (last == nullptr) last_asked = std::max(last_asked, std::optional{reader.busy_since().value_or(call.began)});
    if (last == nullptr || !last->content || last->content->uuid != disk.uuid) continue;
    if (const sbd::Slot* own = last->content->slot_of(disk.slot);
        own != nullptr && own->ends_node() && disk.fault.empty()) {
      return sbd_refusal(call.order.run, "this node has been told to reset itself");
    }
    readable.push_back(disk.path);
  }
  const bool enough = readable.size() >= sbd::write_quorum(call.report.disks.size());
  if (last_asked && boot_now() < (enough ? *last_asked + wait_for_all_disks : call.began + wait_for_enough_disks))
    return std::nullopt;
  if (!enough) {
    return sbd_refusal(call.order.run,
                       formatted("only {} of sbd's {} disks can be read", readable.size(), call.report.disks.size()));
  }
  use_sbd_disks(call.order, readable);
  call.launched = true;
  return std::nullopt;
}

std::optional<RunEnded> SbdCalls::confirm(Call& call) {
  const Instant now = boot_now();
  for (const SbdDisk& disk : call.report.disks) {
    if (call.delivery.certain_at()) break;
    SbdDiskReader& reader = watch_.reader(disk.path);
    const SbdDiskReader::Reading* last = reader.reading(call.began);
    if (last != nullptr && last->content && last->content->uuid == disk.uuid)
      call.delivery.read(*last->content, last->ended);
    reader.refresh(now - message_search_interval);
  }
  if (!call.success) return std::nullopt;
  if (const auto certain = call.delivery.certain_at()) return now >= *certain ? call.success : std::nullopt;
  if (now - call.succeeded < 2 * message_search_interval) return std::nullopt;
  return sbd_refusal(call.order.run, "the agent reported success, but its message is not on enough of sbd's disks");
}

}  // namespace duet::execd
