// SPDX-License-Identifier: Apache-2.0
// Events of the driver and of the core, each with the life that it belongs to.
#include "daemon/duetd/tracer.hpp"

#include <string>
#include <utility>

namespace duet {

void Tracer::begin(Instant now, NodeId self, const StoreImage& image) {
  now_ = now;
  node_ = self.get();
  write({TraceKind::proc_start, 0, {}, 0, {{"process", "duetd"}}});
  write(store_.loaded(image));
  // The last life may have ended before it heard that something is durable.
  for (const ConfigEntry& entry : image.entries) {
    if (entry.position < image.committed) continue;
    durable(StoreEntry{entry});
    if (entry.position == image.committed) durable(StoreCommitted{entry.position});
  }
  for (const StoreJoin& join : image.joins) durable(join);
  for (const Evidence& evidence : image.evidence) {
    auto event = store_.durable(StoreEvidence{evidence});
    if (!event) continue;
    event->text["author"] = evidence.author.boot;
    write(std::move(*event));
  }
}

void Tracer::input(Instant now, const Event& event) {
  now_ = now;
  // duet-execd counts each connection; to the core, this life has the number of the first.
  if (const auto* const connected = std::get_if<ExecConnected>(&event); connected != nullptr && start_ == 0) {
    boot_ = connected->welcome.boot;
    start_ = connected->welcome.duetd_start;
  }
  if (const auto* const refused = std::get_if<MessageRefused>(&event)) {
    const std::string from = std::to_string(refused->sender.get());
    write({TraceKind::msg_reject, 0, {}, 0, {{"from", from}, {"why", refused->why}, {"unreadable", "yes"}}});
  }
  if (const auto* const persisted = std::get_if<Persisted>(&event)) {
    const auto written = unwritten_.extract(persisted->token);
    if (written.empty() || !persisted->ok) return;
    for (const StoreRecord& record : written.mapped()) durable(record);
  }
  if (const auto* const asked = std::get_if<AdminAsked>(&event)) {
    TraceEvent request = request_event(asked->client, asked->request);
    asked_[asked->client] = request.text["what"];
    write(std::move(request));
  }
  if (auto told = input_event(event)) write(std::move(*told));
}

void Tracer::output(const Command& command) {
  if (const auto* const persist = std::get_if<Persist>(&command)) unwritten_[persist->token] = persist->records;
  if (const auto* const trace = std::get_if<Trace>(&command)) file_.write(now_, trace->event);
  if (const auto* const answer = std::get_if<Answer>(&command)) {
    const auto asked = asked_.extract(answer->client);
    if (asked) write(answer_event(answer->client, asked.mapped(), answer->reply));
  }
  if (const auto* const sent = std::get_if<Multicast>(&command)) {
    if (auto told = message_event(TraceKind::msg_send, sent->message)) write(std::move(*told));
  }
}

void Tracer::taken(const Event& event, const NodeCore& core) {
  if (auto digest = digest_event(event, core)) write(std::move(*digest));
}

void Tracer::durable(const StoreRecord& record) {
  if (auto event = store_.durable(record)) write(std::move(*event));
  if (const auto* const entry = std::get_if<StoreEntry>(&record)) prepared_[entry->entry.position] = entry->entry;
  const auto* const committed = std::get_if<StoreCommitted>(&record);
  if (committed == nullptr) return;
  const auto entry = prepared_.find(committed->position);
  if (entry != prepared_.end()) write(config_event(entry->second));
  prepared_.erase(prepared_.begin(), prepared_.upper_bound(committed->position));
}

void Tracer::write(TraceEvent event) const {
  event.node = node_;
  event.boot = boot_.get();
  event.start = start_;
  file_.write(now_, event);
}

}  // namespace duet
