// SPDX-License-Identifier: Apache-2.0
// See planned_work_wire.hpp.
#include "core/codec/planned_work_wire.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/codec/admin_wire.hpp"
#include "core/codec/state_wire.hpp"
#include "core/message/machine.hpp"

namespace duet::v1 {

namespace {

constexpr std::size_t change_digits = 32;

template <Pass pass>
void describe_listed_files([[maybe_unused]] auto& check, auto& wire, auto& value) {
  DUET_FIELD(name, as::Word{take_file_name});
  DUET_FIELD(content, as::Bytes{transfer_size_max});
  DUET_FIELD(more, as::List{duet::ListedContent::files_max - 1});
  if constexpr (pass == Pass::take) {
    std::size_t size = wire.content().size();
    for (const ListedContent& file : wire.more()) size += file.content().size();
    check.within("more", size, transfer_size_max);
  }
}

}  // namespace

void take_change(Check& check, const char* field, const std::string& wire, std::string& out) {
  const auto is_digit = [](char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); };
  if (wire.size() != change_digits || !std::all_of(wire.begin(), wire.end(), is_digit)) {
    return check.refuse(field, wire, "32 lower-case hexadecimal digits");
  }
  out = wire;
}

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

DUET_MESSAGE(ShareClients) {
  DUET_FIELD(lists, as::List{duet::ShareClients::lists_max});
  if constexpr (pass == Pass::take) {
    std::size_t connections = 0;
    for (const duet::ClientList& list : value.lists) connections += list.count();
    check.within("lists", connections, duet::ClientList::connections_max);
  }
}

DUET_MESSAGE(PlannedJob) {
  DUET_FIELD(kind, as::Choice{duet::PlannedJob::Kind::replacement});
  DUET_FIELD(title, as::Text{});
  DUET_FIELD(id, as::or_empty(as::change));
  DUET_FIELD(author, as::or_empty(as::name));
  DUET_FIELD(state, as::Choice{duet::PlannedJob::State::unheard});
  DUET_FIELD(began_ms, as::WallTime{});
  DUET_FIELD(ended_ms, as::WallTime{});
  DUET_FIELD(summary, as::Text{});
  DUET_FIELD(error);
}

DUET_MESSAGE(JobList) {
  DUET_FIELD(jobs, as::List{duet::JobList::jobs_max});
}

DUET_MESSAGE(ControlJob) {
  DUET_FIELD(verb, as::Choice{duet::ControlJob::Verb::end});
  DUET_FIELD(job);
  DUET_TIME(limit);
}

DUET_MESSAGE(KeptJob) {
  DUET_FIELD(job);
  DUET_FIELD(is_own);
  DUET_FIELD(is_event);
}

DUET_MESSAGE(RebootMachine) {
  DUET_FIELD(step, as::Choice{RebootStep::reboot});
  DUET_FIELD(boot);
}

DUET_MESSAGE(RebootJob) {
  DUET_FIELD(state, as::Choice{RebootState::ended});
  DUET_FIELD(id, as::or_empty(as::change));
  DUET_FIELD(runner_boot);
  DUET_FIELD(target_boot);
  DUET_FIELD(both);
  DUET_TIME(time_left);
  DUET_FIELD(lines, as::List{duet::RebootJob::lines_max}, as::Text{});
  DUET_FIELD(error);
  DUET_TIME(age);
  DUET_FIELD(force);
}

DUET_MESSAGE(ControlReboot) {
  DUET_FIELD(verb, as::Choice{RebootVerb::cancel});
  DUET_FIELD(job);
}

DUET_SECRET_MESSAGE(ListedContent) {
  DUET_FIELD(name, as::Word{take_file_name});
  DUET_FIELD(content, as::Bytes{transfer_size_max});
}

DUET_MESSAGE(RolloutDoubt) {
  DUET_FIELD(text, as::Text{});
  DUET_FIELD(untested, as::or_empty(as::id));
  DUET_FIELD(resource, as::or_empty(as::id));
  DUET_FIELD(awaits_peer);
}

DUET_SECRET_MESSAGE(ChangeFile) {
  DUET_FIELD(step, as::Choice{FileStep::note_lag});
  DUET_FIELD(change, as::change);
  describe_listed_files<pass>(check, wire, value);
  DUET_FIELD(guarded, as::List{limits::resources}, as::id);
  DUET_FIELD(lag, as::Choice{Lag::conflict});
}

DUET_SECRET_MESSAGE(RollOutFile) {
  describe_listed_files<pass>(check, wire, value);
  DUET_FIELD(first, as::name);
  DUET_FIELD(last, as::or_empty(as::name));
  DUET_FIELD(dry_run);
  DUET_FIELD(needs_evidence);
  DUET_FIELD(is_strict);
  DUET_FIELD(serving, as::List{limits::resources}, as::id);
}

DUET_SECRET_MESSAGE(SupplyFile) {
  DUET_FIELD(node, as::name);
  DUET_FIELD(name, as::Word{take_file_name});
  DUET_FIELD(content, as::Bytes{transfer_size_max});
}

DUET_MESSAGE(AcceptConsent) {
  DUET_FIELD(code_sha256, as::digest);
}

DUET_MESSAGE(FilePlace) {
  DUET_FIELD(name, as::Word{take_file_name});
  DUET_FIELD(path, as::Bytes{duet::FilePlace::path_length});
  DUET_FIELD(kind, as::Choice{PlaceKind::keys});
  DUET_FIELD(writable);
}

DUET_MESSAGE(CoveredFile) {
  DUET_FIELD(name, as::Word{take_file_name});
  DUET_FIELD(digest, as::or_empty(as::digest));
  DUET_FIELD(kind, as::Choice{EntryKind::other});
  DUET_FIELD(is_shared);
}

DUET_MESSAGE(FileSurvey) {
  DUET_FIELD(places, as::List{duet::FileSurvey::places_max});
  DUET_FIELD(files, as::List{duet::FileSurvey::files_max});
  DUET_FIELD(is_cut);
  DUET_FIELD(list_digest, as::or_empty(as::digest));
}

DUET_MESSAGE(ReadReport) {
  DUET_FIELD(from_ms, as::WallTime{});
  DUET_FIELD(to_ms, as::WallTime{});
  DUET_FIELD(offset);
}

}  // namespace duet::v1
