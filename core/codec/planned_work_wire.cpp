// SPDX-License-Identifier: Apache-2.0
// See planned_work_wire.hpp.
#include "core/codec/planned_work_wire.hpp"

#include "core/base/limits.hpp"
#include "core/codec/machine_wire.hpp"
#include "core/codec/roles_wire.hpp"
#include "core/model/readiness.hpp"

namespace duet::v1 {

namespace {

void take_listed_file(Check& check, const std::string& name, const std::string& content, std::string& name_out,
                      SecretText& content_out) {
  if (!is_list_name(name)) return check.refuse("name", name, "a name from readiness.conf");
  name_out = name;
  if (check.within("content", content.size(), transfer_size_max)) content_out = content;
}

template <class Wire, class Request>
void take_listed_files(Check& check, const Wire& wire, Request& value) {
  take_listed_file(check, wire.name(), wire.content(), value.name, value.content);
  take_list(check, "more", wire.more(), duet::ListedContent::files_max - 1, value.more);
  std::size_t size = wire.content().size();
  for (const ListedContent& file : wire.more()) size += file.content().size();
  check.within("more", size, transfer_size_max);
}

}  // namespace

void put(ClientList& wire, const duet::ClientList& value) {
  wire.set_address(value.address);
  wire.set_connections(value.connections);
}

void take(Check& check, const ClientList& wire, duet::ClientList& value) {
  if (wire.address().size() != 4 && wire.address().size() != 16) return check.refuse("address", {}, "4 or 16 bytes");
  const std::size_t record = wire.address().size() + duet::ClientList::ports_size;
  if (wire.connections().size() % record != 0) return check.refuse("connections", {}, "whole records");
  if (check.within("connections", wire.connections().size() / record, duet::ClientList::connections_max))
    value = {wire.address(), wire.connections()};
}

void put(ShareClients& wire, const duet::ShareClients& value) {
  put_list(*wire.mutable_lists(), value.lists);
}

void take(Check& check, const ShareClients& wire, duet::ShareClients& value) {
  take_list(check, "lists", wire.lists(), duet::ShareClients::lists_max, value.lists);
  std::size_t connections = 0;
  for (const duet::ClientList& list : value.lists) connections += list.count();
  check.within("lists", connections, duet::ClientList::connections_max);
}

void put(PlannedJob& wire, const duet::PlannedJob& value) {
  wire.set_kind(static_cast<std::uint32_t>(value.kind));
  wire.set_title(display_text(value.title, limits::text_length));
  wire.set_id(value.id);
  wire.set_author(value.author);
  wire.set_state(static_cast<std::uint32_t>(value.state));
  wire.set_began_ms(value.began_ms);
  wire.set_ended_ms(value.ended_ms);
  wire.set_summary(display_text(value.summary, limits::text_length));
  if (value.error) put(*wire.mutable_error(), *value.error);
}

void take(Check& check, const PlannedJob& wire, duet::PlannedJob& value) {
  take_choice(check, "kind", wire.kind(), duet::PlannedJob::Kind::crash_test, value.kind);
  check.text("title", wire.title(), limits::text_length, value.title);
  if (!wire.id().empty()) take_change(check, wire.id(), value.id);
  check.name_or_empty("author", wire.author(), value.author);
  take_choice(check, "state", wire.state(), duet::PlannedJob::State::unheard, value.state);
  check.wall_time("began_ms", wire.began_ms(), value.began_ms);
  check.wall_time("ended_ms", wire.ended_ms(), value.ended_ms);
  check.text("summary", wire.summary(), limits::text_length, value.summary);
  if (wire.has_error()) take_part(check, "error", wire.error(), value.error.emplace());
}

void put(JobList& wire, const duet::JobList& value) {
  put_list(*wire.mutable_jobs(), value.jobs);
}

void take(Check& check, const JobList& wire, duet::JobList& value) {
  take_list(check, "jobs", wire.jobs(), duet::JobList::jobs_max, value.jobs);
}

void put(ControlJob& wire, const duet::ControlJob& value) {
  wire.set_verb(static_cast<std::uint32_t>(value.verb));
  put(*wire.mutable_job(), value.job);
  wire.set_limit_ns(value.limit.count());
}

void take(Check& check, const ControlJob& wire, duet::ControlJob& value) {
  take_choice(check, "verb", wire.verb(), duet::ControlJob::Verb::end, value.verb);
  take_part(check, "job", wire.job(), value.job);
  check.duration("limit", wire.limit_ns(), value.limit);
}

void put(KeptJob& wire, const duet::KeptJob& value) {
  put(*wire.mutable_job(), value.job);
  wire.set_is_own(value.is_own);
  wire.set_is_event(value.is_event);
}

void take(Check& check, const KeptJob& wire, duet::KeptJob& value) {
  take_part(check, "job", wire.job(), value.job);
  value.is_own = wire.is_own();
  value.is_event = wire.is_event();
}

void put(RebootMachine& wire, const duet::RebootMachine& value) {
  wire.set_step(static_cast<std::uint32_t>(value.step));
  wire.set_boot(value.boot.get());
}

void take(Check& check, const RebootMachine& wire, duet::RebootMachine& value) {
  take_choice(check, "step", wire.step(), RebootStep::reboot, value.step);
  check.boot("boot", wire.boot(), value.boot);
}

void put(RebootJob& wire, const duet::RebootJob& value) {
  wire.set_state(static_cast<std::uint32_t>(value.state));
  wire.set_id(value.id);
  wire.set_runner_boot(value.runner_boot.get());
  wire.set_target_boot(value.target_boot.get());
  wire.set_both(value.both);
  wire.set_time_left_ns(value.time_left.count());
  put_texts(*wire.mutable_lines(), value.lines, limits::text_length);
  if (value.error) put(*wire.mutable_error(), *value.error);
  wire.set_age_ns(value.age.count());
  wire.set_force(value.force);
}

void take(Check& check, const RebootJob& wire, duet::RebootJob& value) {
  take_choice(check, "state", wire.state(), RebootState::ended, value.state);
  if (!wire.id().empty()) take_change(check, wire.id(), value.id);
  check.boot("runner_boot", wire.runner_boot(), value.runner_boot);
  check.boot("target_boot", wire.target_boot(), value.target_boot);
  value.both = wire.both();
  check.duration("time_left", wire.time_left_ns(), value.time_left);
  take_texts(check, "lines", wire.lines(), duet::RebootJob::lines_max, limits::text_length, value.lines);
  if (wire.has_error()) take_part(check, "error", wire.error(), value.error.emplace());
  check.duration("age", wire.age_ns(), value.age);
  value.force = wire.force();
}

void put(ControlReboot& wire, const duet::ControlReboot& value) {
  wire.set_verb(static_cast<std::uint32_t>(value.verb));
  put(*wire.mutable_job(), value.job);
}

void take(Check& check, const ControlReboot& wire, duet::ControlReboot& value) {
  take_choice(check, "verb", wire.verb(), RebootVerb::cancel, value.verb);
  take_part(check, "job", wire.job(), value.job);
}

void put(ListedContent& wire, const duet::ListedContent& value) {
  wire.set_name(value.name);
  put_secret(*wire.mutable_content(), value.content);
}

void take(Check& check, const ListedContent& wire, duet::ListedContent& value) {
  take_listed_file(check, wire.name(), wire.content(), value.name, value.content);
}

void put(RolloutDoubt& wire, const duet::RolloutDoubt& value) {
  wire.set_text(value.text.substr(0, limits::text_length));
  wire.set_untested(value.untested);
}

void take(Check& check, const RolloutDoubt& wire, duet::RolloutDoubt& value) {
  check.text("text", wire.text(), limits::text_length, value.text);
  if (!wire.untested().empty()) check.id("untested", wire.untested(), value.untested);
}

void put(ChangeFile& wire, const duet::ChangeFile& value) {
  wire.set_step(static_cast<std::uint32_t>(value.step));
  wire.set_change(value.change);
  wire.set_name(value.name);
  put_secret(*wire.mutable_content(), value.content);
  put_list(*wire.mutable_more(), value.more);
}

void take(Check& check, const ChangeFile& wire, duet::ChangeFile& value) {
  take_choice(check, "step", wire.step(), FileStep::restore, value.step);
  take_change(check, wire.change(), value.change);
  take_listed_files(check, wire, value);
}

void put(RollOutFile& wire, const duet::RollOutFile& value) {
  wire.set_name(value.name);
  put_secret(*wire.mutable_content(), value.content);
  wire.set_first(value.first);
  wire.set_last(value.last);
  wire.set_dry_run(value.dry_run);
  put_list(*wire.mutable_more(), value.more);
  wire.set_needs_evidence(value.needs_evidence);
}

void take(Check& check, const RollOutFile& wire, duet::RollOutFile& value) {
  take_listed_files(check, wire, value);
  check.name("first", wire.first(), value.first);
  check.name("last", wire.last(), value.last);
  value.dry_run = wire.dry_run();
  value.needs_evidence = wire.needs_evidence();
}

void put(ReadReport& wire, const duet::ReadReport& value) {
  wire.set_from_ms(value.from_ms);
  wire.set_to_ms(value.to_ms);
  wire.set_offset(value.offset);
}

void take(Check& check, const ReadReport& wire, duet::ReadReport& value) {
  check.wall_time("from_ms", wire.from_ms(), value.from_ms);
  check.wall_time("to_ms", wire.to_ms(), value.to_ms);
  value.offset = wire.offset();
}

}  // namespace duet::v1
