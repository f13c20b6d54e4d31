// SPDX-License-Identifier: Apache-2.0
// Reading, merging, and what nobody wrote down because it shows.
#include "tests/checker/lab_trace.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

using nlohmann::json;

// Not S14 (where is every resource?), S15 (no state before and after), S17 (one version), S21 (requests without
// numbers), S22 (a bound for ten resources), L8 (a duetd that is killed answers nobody), L9 (0.2 s on a busy machine),
// L13 (no keys), nor what only `expect` events ask for: docs/internals/testing.md.
const std::set<std::string> judged_in_lab{"L2",  "L5",  "S1a", "S1b", "S2",  "S3a", "S3b", "S3c", "S3d",
                                          "S3e", "S3f", "S4",  "S5",  "S6",  "S7",  "S8",  "S9",  "S10",
                                          "S11", "S12", "S16", "S18", "S20", "S24", "S26"};

std::optional<TimedEvent> parse(const std::string& line) {
  const json object = json::parse(line, nullptr, false);
  if (!object.is_object() || !object.contains("t") || !object["t"].is_number()) return std::nullopt;
  TimedEvent result;
  result.at = Duration{std::llround(object["t"].get<double>() * 1e9)};
  const auto kind = kind_named(object.value("kind", ""));
  if (!kind) return std::nullopt;
  result.event.kind = *kind;
  result.event.node = object.value("node", 0U);
  result.event.boot = object.value("boot", "");
  result.event.start = object.value("start", 0U);
  for (const auto& [key, value] : object.items()) {
    if (key != "kind" && key != "boot" && value.is_string()) result.event.text[key] = value.get<std::string>();
  }
  return result;
}

/// duet-execd does not know the number of its node. Who has named its boot does.
void name_nodes(Trace& all) {
  std::map<std::string, std::uint32_t> nodes;
  for (const auto& [at, event] : all) {
    if (event.node != 0) nodes[event.boot] = event.node;
  }
  for (auto& [at, event] : all) {
    if (const auto known = nodes.find(event.boot); known != nodes.end()) event.node = known->second;
  }
}

/// The observer dates an end with the moment at which he last saw a node alive. It was, as long as it wrote something.
void end_after_last_word(Trace& all) {
  std::map<std::string, Duration> last;
  for (const auto& [at, event] : all) {
    if (event.kind != TraceKind::power_off) last[event.boot] = std::max(last[event.boot], at);
  }
  for (auto& [at, event] : all) {
    if (event.kind == TraceKind::power_off) at = std::max(at, last[event.boot] + 1ns);
  }
}

/// Where duet-execd has traced nothing, duetd's word has to do for what a fence agent said (S18).
class AgentsWord {
 public:
  explicit AgentsWord(const Trace& all) {
    for (const auto& [at, event] : all) {
      const bool heard = event.kind == TraceKind::dev_result || event.kind == TraceKind::exec_begin;
      if (heard) traced_.insert(event.boot);
    }
  }
  [[nodiscard]] std::optional<TimedEvent> missing_before(const TimedEvent& next) const {
    const TraceEvent& event = next.event;
    if (event.get("rule") != "device_answered" || traced_.contains(event.boot)) return std::nullopt;
    const TraceText text{{"action", "monitor"}, {"run", std::string{event.get("run")}}, {"rc", "0"}};
    return TimedEvent{next.at, TraceEvent{TraceKind::dev_result, event.node, event.boot, 0, text}};
  }

 private:
  std::set<std::string> traced_;  ///< boots whose duet-execd has written something
};

/// Where nobody has told of the beginning and the end of a boot they show in the events around them.
class Boots {
 public:
  /// Adds what is missing before `next`, and then that, if it is news.
  void add(Trace& trace, const TimedEvent& next) {
    const TraceEvent& event = next.event;
    std::string& running = running_[event.node];
    if (event.boot != running && event.kind != TraceKind::power_off) {
      if (!running.empty()) trace.push_back({next.at, TraceEvent{TraceKind::power_off, event.node, running, 0, {}}});
      trace.push_back({next.at, TraceEvent{TraceKind::boot, event.node, event.boot, 0, {}}});
      running = event.boot;
    }
    if (event.kind == TraceKind::boot) return;
    if (event.kind == TraceKind::power_off) running.clear();
    trace.push_back(next);
  }

 private:
  std::map<std::uint32_t, std::string> running_;
};

/// The observer sees a node go off, not why: when another one has just asked for that, it was fenced.
class Fencings {
 public:
  void tell(Duration now, TraceEvent& event) {
    const std::string target{event.get("target_boot")};
    if (event.kind == TraceKind::fence_dispatch)
      asked_[target] = {now, formatted("n{}_boot_{}", event.node, event.boot)};
    if (event.kind == TraceKind::fence_done || event.kind == TraceKind::fence_cancel) asked_.erase(target);
    const auto by = event.kind == TraceKind::power_off ? asked_.find(event.boot) : asked_.end();
    if (by != asked_.end() && now - by->second.first < order_life) event.text["why"] = "fenced_by_" + by->second.second;
  }

 private:
  static constexpr Duration order_life = 20s;                      // replication.md 8: for so long a host may be at it
  std::map<std::string, std::pair<Duration, std::string>> asked_;  ///< boot that is to go off -> since when, by whom
};

}  // namespace

std::optional<TraceKind> kind_named(std::string_view name) {
  for (int i = 0; i <= static_cast<int>(TraceKind::config); ++i) {
    if (to_string(static_cast<TraceKind>(i)) == name) return static_cast<TraceKind>(i);
  }
  return std::nullopt;
}

Result<Trace> read_trace(std::istream& file) {
  Trace trace;
  std::size_t number = 0;
  for (std::string line; std::getline(file, line) && !file.eof();) {
    auto event = parse(line);
    ++number;
    if (!event) return fail(Errc::malformed, formatted("line {} is no trace event", number), line.substr(0, 200));
    trace.push_back(std::move(*event));
  }
  const TraceEvent* later = nullptr;
  for (auto entry = trace.rbegin(); entry != trace.rend(); ++entry) {
    if (entry->event.boot.empty() && later != nullptr) {
      entry->event.boot = later->boot;
      entry->event.start = later->start;
    }
    later = &entry->event;
  }
  return trace;
}

Trace merge_traces(const std::vector<Trace>& files) {
  Trace all;
  for (const Trace& file : files) all.insert(all.end(), file.begin(), file.end());
  name_nodes(all);
  end_after_last_word(all);
  std::stable_sort(all.begin(), all.end(), [](const TimedEvent& a, const TimedEvent& b) { return a.at < b.at; });
  Trace trace;
  Boots boots;
  Fencings fencings;
  const AgentsWord agents{all};
  for (TimedEvent& each : all) {
    if (each.event.boot.empty() || each.event.node == 0) continue;  // nobody ever heard of that boot: it did nothing
    fencings.tell(each.at, each.event);
    if (const auto missing = agents.missing_before(each)) boots.add(trace, *missing);
    boots.add(trace, each);
  }
  return trace;
}

std::vector<Judgement> judge(const Trace& trace) {
  ClusterModel model;
  const Checkers checkers = make_checkers(model);
  for (const auto& [now, event] : trace) {
    model.on(now, event);
    for (const auto& checker : checkers) checker->on(now, event);
  }
  std::vector<Judgement> all;
  for (const auto& checker : checkers) {
    if (judged_in_lab.contains(checker->id()))
      all.push_back({checker->id(), checker->evaluations(), checker->violations()});
  }
  return all;
}

}  // namespace duet::checker
