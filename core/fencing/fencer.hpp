// SPDX-License-Identifier: Apache-2.0
// Fencer: brings one target down, from cause to verified off, and tries again for ever until it is certain.
//
//   FenceJob        one request, through the levels and the retries
//     WindowWait    waits for the window that schedule.hpp gives the next order
//     LevelRun      powers the supplies of one level off, and verifies that
//     HostHold      a host that holds the order
//     SilenceWatch  a device that does not answer
//   PowerRestorer   powers on again
//   PowerStates     the status queries, also those of the node's other components
//
// A result counts only for the boot that it aimed at, and only if nothing was heard of that boot after the dispatch
// (replication.md 7). Local; pure.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/fencing/power_states.hpp"
#include "core/fencing/request.hpp"
#include "core/message/ipc.hpp"

namespace duet {

class Fencer {
 public:
  Fencer();
  ~Fencer();

  /// What the agents offer, from their meta-data; an agent that is not listed is taken to offer everything.
  void know_agent(const std::string& agent, FenceAgent metadata);
  [[nodiscard]] const FenceAgents& agents() const;
  [[nodiscard]] bool offers(const std::string& agent, const std::string& action) const;
  [[nodiscard]] PowerStates& power_states();

  /// The devices as they are configured now. Asked for only between two calls of an agent: one that runs goes on.
  using Levels = std::function<std::vector<DeviceLevel>()>;
  /// Level-triggered: the cause that holds now, or nullopt. Call before each advance(). A request that is gone is
  /// cancelled; a running agent is killed and its result not used.
  void want(const std::optional<FenceRequest>& request, const Levels& levels, Instant now);
  /// A message of the target's boot was delivered (E3 condition 1).
  void heard_from_target();
  /// The target said hello with a newer boot: nothing more is done to it, not even switching on. It runs; but of
  /// several supplies it may run by one, and the others are not left off.
  void newer_boot_appeared();
  /// By other evidence than this request's. If it was to stay off, the supplies that are off stay so.
  void target_is_down();
  /// The executor was lost: agents that ran are lost too and count as failed.
  void executor_lost(Instant now);

  /// `run` is one of ours: true. `outcome` of the agent.
  bool ended(std::uint64_t run, const OpOutcome& outcome, Instant now, bool from_duet_virtd = false);
  /// Numbers for agent runs are drawn from `next_run`.
  [[nodiscard]] std::vector<ExecRequest> advance(Instant now, std::uint64_t& next_run);
  [[nodiscard]] std::optional<Instant> next_wakeup() const;
  [[nodiscard]] std::vector<FencerNote> take_notes();
  /// The request whose verified off has just been reached; once.
  [[nodiscard]] std::optional<FenceRequest> take_success();
  [[nodiscard]] std::optional<FencingProgress> progress(Instant now) const;
  /// The request for which power has been switched already, or tried to be. The victim may leave the cluster in an
  /// orderly way because of it (libvirt ends a container by SIGTERM first): that takes no cause away.
  [[nodiscard]] std::optional<FenceRequest> begun() const;
  /// The request that is being carried out, or waits; null if there is none.
  [[nodiscard]] const FenceRequest* wanted() const;
  /// The last try has failed, and the next one has not begun.
  [[nodiscard]] bool backs_off() const;
  /// It waits for its turn, and would wait less if one host were known to arbitrate between the nodes.
  [[nodiscard]] bool could_rely_on_host() const;
  /// `target_cut_off`: that host sees that no request can come from the target, so there is none to wait for.
  void rely_on_host(bool target_cut_off = false);
  /// Retries now instead of after the back-off (a device was repaired, the administrator asks).
  void retry_now(Instant now);

  void check() const;

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace duet
