// SPDX-License-Identifier: Apache-2.0
// Reads a trace script and feeds every checker.
#include "tests/checker/trace_script.hpp"

#include <algorithm>
#include <sstream>

#include "core/base/invariant.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

TraceEvent parse(std::istringstream& words) {
  std::string who;
  std::string kind;
  DUET_INVARIANT(static_cast<bool>(words >> who >> kind));
  TraceEvent event;
  const auto named = kind_named(kind);
  DUET_INVARIANT(named.has_value());
  event.kind = *named;
  if (who != "--") {
    const std::vector<std::string> parts = split(who, '/');
    DUET_INVARIANT(parts.size() >= 2 && parts[0].size() == 2);
    event.node = static_cast<std::uint32_t>(parts[0][1] - '0');
    event.boot = parts[1];
    event.start = parts.size() > 2 ? static_cast<std::uint32_t>(std::stoul(parts[2])) : 1;
  }
  for (std::string word; words >> word;) {
    const auto equals = word.find('=');
    DUET_INVARIANT(equals != std::string::npos);
    std::replace(word.begin(), word.end(), '~', ' ');
    event.text[word.substr(0, equals)] = word.substr(equals + 1);
  }
  return event;
}

std::set<std::string> all_violated(std::string_view script) {
  ClusterModel model;
  const Checkers checkers = make_checkers(model);
  for (const auto& [now, event] : trace_of(script)) {
    model.on(now, event);
    for (const auto& checker : checkers) {
      if (event.kind != TraceKind::digest || checker->wants_digests()) checker->on(now, event);
    }
  }
  std::set<std::string> ids;
  for (const auto& checker : checkers) {
    if (!checker->violations().empty()) ids.insert(checker->id());
  }
  return ids;
}

}  // namespace

Trace trace_of(std::string_view script) {
  Trace trace;
  std::istringstream lines{std::string{script}};
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words{line};
    double seconds = 0;
    if (words >> seconds) trace.push_back({Duration{static_cast<std::int64_t>(seconds * 1e9)}, parse(words)});
  }
  return trace;
}

std::set<std::string> violated_by(std::string_view script) {
  std::set<std::string> ids = all_violated(script);
  for (const char* id : {"S3e", "S6", "S20"}) ids.erase(id);
  return ids;
}

bool violates(std::string_view id, std::string_view script) {
  return all_violated(script).contains(std::string{id});
}

}  // namespace duet::checker
