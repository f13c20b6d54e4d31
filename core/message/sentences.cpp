// SPDX-License-Identifier: Apache-2.0
// See sentences.hpp.
#include "core/message/sentences.hpp"

namespace duet {

namespace {

void for_each_sentence_of(Fitness& fitness, const SentenceVisitor& visit) {
  for (Impairment& impairment : fitness.impairments) {
    impairment.why = reason_of(impairment);
    visit(impairment.why);
  }
  for (ServiceNote& note : fitness.checks) visit(note.text);
  if (!fitness.readiness) return;
  for (ServiceNote& note : fitness.readiness->faults) visit(note.text);
  for (ServiceNote& note : fitness.readiness->tests) visit(note.text);
}

void for_each_sentence_of(ClusterState& state, const SentenceVisitor& visit) {
  for (auto& [id, node] : state.nodes) {
    for_each_sentence_of(node.fitness, visit);
    if (!node.evidence) continue;
    Sentence detail = detail_of(*node.evidence);
    visit(detail);
    node.evidence->detail = detail;
  }
  for (auto& [id, resource] : state.resources) {
    for (auto& [node, on] : resource.on) {
      for (FailureRecord& failure : on.failures) visit(failure.last.reason);
      if (on.unavailable) visit(on.unavailable->reason);
      if (on.pending) visit(on.pending->why);
    }
  }
  for (FenceEvent& event : state.fencing) visit(event.detail);
  for (auto& [id, device] : state.devices) {
    for (auto& [node, seen] : device.seen) visit(seen.detail);
  }
}

}  // namespace

Sentence detail_of(const Evidence& evidence) {
  const std::size_t mark = evidence.detail.find('"');
  if (mark == std::string::npos) return vouched(evidence.detail);
  return {evidence.detail, formatted("{}\"{}\"", evidence.detail.substr(0, mark), Sentence::gap)};
}

void for_each_sentence(ClusterView& view, const SentenceVisitor& visit) {
  for_each_sentence_of(view.state, visit);
  for (FencingProgress& progress : view.fencing) visit(progress.last_error);
  for (DeviceHealth& device : view.devices) visit(device.detail);
  for (Finding& warning : view.warnings) visit(warning.text);
}

void for_each_sentence(ClusterEvent& event, const SentenceVisitor& visit) {
  visit(event.reason);
  if (!event.facts || is_command(event.facts->action)) return;
  event.facts->detail = detail_of(*event.facts);
  visit(event.facts->detail);
}

}  // namespace duet
