// SPDX-License-Identifier: Apache-2.0
// See last_starts.hpp. A file is the path of the cgroup (behind a mark if something in there did not die), a newline,
// and the encoded order.
#include "daemon/execd/common/last_starts.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <filesystem>
#include <system_error>

#include "core/codec/exec_codec.hpp"
#include "core/message/gated_units.hpp"
#include "platform/log/log.hpp"
#include "platform/process/cgroup.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

constexpr char undead_mark = '!';

std::vector<std::string> units_started_by(const RunAgent& order) {
  return own_units(order.agent, order.parameters);
}

}  // namespace

LastStarts::LastStarts(std::string directory) : directory_{std::move(directory)} {
  for (const auto& entry : Listing{directory_}) {
    const auto text = read_file(entry.path().string());
    const auto line_end = text ? text->find('\n') : std::string::npos;
    if (line_end == std::string::npos) continue;
    auto request = decode_exec_request(as_bytes(std::string_view{*text}.substr(line_end + 1)));
    auto* const order = request ? std::get_if<RunAgent>(&*request) : nullptr;
    if (order == nullptr || order->resource != entry.path().filename().string()) {
      log::write(log::Level::warning, "cannot read " + entry.path().string());
      continue;
    }
    const ObjectId resource = order->resource;
    const bool undead = text->front() == undead_mark;
    const std::size_t begin = undead ? 1 : 0;
    starts_.insert_or_assign(resource, Start{std::move(*order), text->substr(begin, line_end - begin), undead});
  }
  // duet-execd 0.6.0 keeps the records, but no marks.
  std::vector<std::string> running;
  for (const auto& [resource, start] : starts_) running.append_range(units_started_by(start.order));
  gate_.shut_all_but(running);
  if (const auto opened = gate_.open(running); !opened) log::write(log::Level::warning, opened.error().what);
}

Result<void> LastStarts::remember(const RunAgent& start, const std::string& cgroup) {
  Start fresh{start, cgroup};
  fresh.order.action = local_effect(start.action);
  DUET_TRY(write(fresh));
  starts_.insert_or_assign(start.resource, fresh);
  return gate_.open(units_started_by(start));
}

void LastStarts::adopt(const RunAgent& look) {
  // A stop that has failed has left the gate shut.
  const Start* const known = find(look.resource);
  const auto kept = known != nullptr ? gate_.open(units_started_by(known->order)) : remember(look, {});
  if (!kept) log::write(log::Level::warning, kept.error().what);
}

void LastStarts::note_reload(const RunAgent& reload) {
  const auto found = starts_.find(reload.resource);
  if (found == starts_.end()) return;
  found->second.order.parameters = reload.parameters;
  if (const auto kept = write(found->second); !kept) log::write(log::Level::warning, kept.error().what);
}

void LastStarts::follow(const ObjectId& resource, const std::string& cgroup) {
  const auto found = starts_.find(resource);
  if (found == starts_.end() || found->second.undead || cgroup.empty() || CgroupTree::is_empty(cgroup)) return;
  if (!found->second.cgroup.empty() && !CgroupTree::is_empty(found->second.cgroup)) return;
  found->second.cgroup = cgroup;
  if (const auto kept = write(found->second); !kept) log::write(log::Level::warning, kept.error().what);
}

Result<void> LastStarts::write(const Start& start) const {
  const Bytes order = encode(ExecRequest{start.order});
  std::string text = (start.undead ? std::string{undead_mark} : "") + start.cgroup + '\n';
  text.append(order.begin(), order.end());
  return replace_file(AT_FDCWD, file(start.order.resource), text);
}

void LastStarts::note_undead(const ObjectId& resource, const std::string& cgroup) {
  const auto found = starts_.find(resource);
  if (found == starts_.end()) return;
  found->second.undead = true;
  found->second.cgroup = cgroup;
  if (const auto kept = write(found->second); !kept) log::write(log::Level::warning, kept.error().what);
}

bool LastStarts::has_undead(const ObjectId& resource) const {
  const Start* const start = find(resource);
  // Without a cgroup nobody can tell when they die: only a boot ends the doubt.
  return start != nullptr && start->undead && (start->cgroup.empty() || !CgroupTree::is_empty(start->cgroup));
}

void LastStarts::shut_gate(const ObjectId& resource) const {
  if (const Start* const start = find(resource)) gate_.shut(units_started_by(start->order));
}

void LastStarts::forget(const ObjectId& resource) {
  shut_gate(resource);
  if (starts_.erase(resource) != 0) unlink(file(resource).c_str());
}

void LastStarts::forget_all() {
  while (!starts_.empty()) forget(ObjectId{starts_.begin()->first});
}

const LastStarts::Start* LastStarts::find(const ObjectId& resource) const {
  const auto found = starts_.find(resource);
  return found == starts_.end() ? nullptr : &found->second;
}

const RunAgent* LastStarts::started_with(const ObjectId& resource) const {
  const Start* const start = find(resource);
  return start != nullptr && start->order.action == Action::start ? &start->order : nullptr;
}

RunAgent LastStarts::in_force(RunAgent order) const {
  const bool brings_parameters = local_effect(order.action) == Action::start || order.action == Action::reload;
  const RunAgent* const start = brings_parameters ? nullptr : started_with(order.resource);
  if (start == nullptr) return order;
  order.agent = start->agent;
  order.parameters = start->parameters;
  return order;
}

bool LastStarts::differs(const RunAgent& order) const {
  const RunAgent* const start = started_with(order.resource);
  return start != nullptr && (start->agent != order.agent || start->parameters != order.parameters);
}

}  // namespace duet::execd
