// SPDX-License-Identifier: Apache-2.0
// Texts of events and warnings. Early releases stored events without a step, so the texts of events must not be
// reworded.
#pragma once

#include <string>

#include "core/message/ipc.hpp"

namespace duet {

inline constexpr const char* started_event_text = "started";
inline constexpr const char* stopped_event_text = "stopped";
inline constexpr const char* joined_event_text = "joined";
inline constexpr const char* fenced_event_text = "fenced: verified off";
inline constexpr const char* to_be_fenced_event_prefix = "is to be fenced: ";

/// The step of an event. For an event that was stored without one, it is derived from the text.
[[nodiscard]] inline EventStep step_of(const ClusterEvent& event) {
  if (event.step) return *event.step;
  if (event.kind == EventKind::resource && event.text == started_event_text) return EventStep::started;
  if (event.kind == EventKind::resource && event.text == stopped_event_text) return EventStep::stopped;
  if (event.kind == EventKind::node && event.text == joined_event_text) return EventStep::joined;
  if (event.kind != EventKind::fencing) return EventStep::other;
  if (event.text == fenced_event_text) return EventStep::fenced;
  return event.text.starts_with(to_be_fenced_event_prefix) ? EventStep::to_be_fenced : EventStep::other;
}

/// The warning that counts the view's emergency overrides. `duet status` lists them one by one and omits it.
[[nodiscard]] inline std::string overrides_warning(const ClusterView& view) {
  return std::to_string(view.overrides.size()) + " emergency change(s) are valid on " + view.node_name +
         " only and not committed yet";
}

/// The warning about `stonith cancel`.
[[nodiscard]] inline std::string cancelled_fencing_warning(const std::string& node) {
  return "fencing of " + node +
         " was cancelled by an administrator; its resources stay blocked. To resume: duet stonith fence " + node;
}

}  // namespace duet
