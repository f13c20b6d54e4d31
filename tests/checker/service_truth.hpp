// SPDX-License-Identifier: Apache-2.0
// When each service really served, and how each of its outages began; for the checker of S27.
#pragma once

#include <array>
#include <bitset>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/checker/model.hpp"

namespace duet::checker {

/// A set of times.
class Spans {
 public:
  void add(Duration from, Duration to);
  [[nodiscard]] Duration within(Duration from, Duration to) const;
  [[nodiscard]] bool touches(Duration from, Duration to) const;

 private:
  std::vector<std::pair<Duration, Duration>> spans_;  ///< ascending and disjoint
};

/// A time in which a service ran nowhere, and an agent or the loss of a node had shown that.
struct TrueOutage {
  /// What has first ended Duet's belief in the service.
  struct Beginning {
    enum class Kind : std::uint8_t { power_loss, switched_off, failure, stop };
    Kind kind{};
    NodeNumber node = 0;
    Duration at{0};
    std::string cause = {};    ///< of a stop: the only thing that has happened just before; may be empty
    std::string boot = {};     ///< that went off
    bool had_died = false;     ///< it ran nowhere even then
    bool had_left = false;     ///< its node has shut down
    bool has_failure = false;  ///< of any operation since
  };
  Beginning beginning;
  Duration from{0};
  std::optional<Duration> to = {};
  std::bitset<3> witnesses = {};  ///< by number: the duetd that had seen it serve, and has run without a pause since
  std::bitset<3> is_back_on = {};
  bool is_fenced = false;
  bool start_failed = false;
  bool fencing_failed = false;  ///< of the boot that went off
};

struct TrueService {
  std::vector<std::string> members = {};
  bool is_disabled = false;    ///< wholly or in part
  bool is_tolerant = false;    ///< Duet is told to ignore a failure
  bool is_left_alone = false;  ///< unmanaged or in maintenance
  Spans sound = {};            ///< it ran on one node, whose agents had said so, and nothing was changing it there
  Spans redefined = {};
  Spans disabled = {};
  Spans left_alone = {};
  std::vector<TrueOutage> outages = {};  ///< those that were not judged yet
  std::optional<Duration> sound_since = {};
  std::optional<TrueOutage::Beginning> doubted = {};
  std::bitset<3> witnesses = {};
};

class ServiceTruth {
 public:
  explicit ServiceTruth(const ClusterModel& model) : model_{model} {}

  void on(Duration now, const TraceEvent& event);
  /// Brings the spans up to `now`.
  void close_spans(Duration now);
  [[nodiscard]] std::map<std::string, TrueService>& services() { return services_; }
  /// Both nodes were joined, had an executor and heard each other all the time.
  [[nodiscard]] bool was_whole(Duration from, Duration to) const { return !apart_.touches(from, to); }
  /// Also, no fault has slowed them down.
  [[nodiscard]] bool was_calm(Duration from, Duration to) const {
    return was_whole(from, to) && !slowed_.touches(from, to);
  }
  /// A running node counted as off, or the nodes had different services.
  [[nodiscard]] bool was_misled(Duration from, Duration to) const { return misled_.touches(from, to); }
  /// Since the last rest. The ban that follows a failure can take effect at a later command.
  [[nodiscard]] bool has_seen_failure() const { return has_seen_failure_; }
  /// An administrator had disabled a service, which stops those that need it too.
  [[nodiscard]] bool was_any_disabled(Duration from, Duration to) const;
  /// The disable has taken effect within `slack` of that time.
  [[nodiscard]] bool is_any_disabled_at(Duration at, Duration slack) const;

 private:
  void define(Duration now, const TraceEvent& event);
  void on_tick(Duration now, NodeNumber node);
  void on_fault(Duration now, const TraceEvent& event);
  void on_operation(Duration now, const TraceEvent& event);
  void on_fencing(const TraceEvent& event);
  void on_stimulus(Duration now, std::string_view cause);
  void dismiss_witness(Duration now, NodeNumber node);
  void refresh(Duration now, const TrueOutage::Beginning& last);
  void refresh(Duration now, const TrueOutage::Beginning& last, TrueService& service) const;

  const ClusterModel& model_;
  std::map<std::string, TrueService> services_;
  std::set<Place> trusted_;  ///< a start or probe has said that it runs, and no operation has put that in doubt since
  std::array<Duration, 3> ticked_{};
  std::array<bool, 3> lacks_executor_{};
  Spans apart_;
  Spans slowed_;
  Spans fault_ends_;
  Spans misled_;
  std::optional<Duration> misled_since_;
  Duration met_{0};  ///< both nodes have ticked as members since
  Duration closed_{0};
  bool has_seen_failure_ = false;
  std::string stimulus_;  ///< the cause that the last fault, request or failure would have
  Duration stimulus_at_{0};
  Duration other_stimulus_at_{0};
};

}  // namespace duet::checker
