// SPDX-License-Identifier: Apache-2.0
// WriteQueue: writes to the store, either tried once or repeated in order until they are durable.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/node/services/observer.hpp"
#include "core/node/services/step_context.hpp"

namespace duet::node {

/// The pause before a failed write is repeated.
inline constexpr Duration write_retry = 1s;

class WriteQueue : public Observer {
 public:
  using Completion = std::function<void(bool ok, const std::string& error)>;

  WriteQueue(Observers& observers, StepContext& step, const ClusterState& state)
      : Observer{observers}, step_{step}, state_{state} {}

  void load(const StoreImage& stored);
  /// Tries the write once. It is not queued, so it may overtake queued writes.
  void write_once(std::vector<StoreRecord> records, Completion done);
  /// Writes the records in the order of the calls, and retries until the disk accepts them. Then calls `durable`.
  void enqueue(std::vector<StoreRecord> records, std::function<void()> durable = {});
  /// As enqueue(), for configuration entries that are committed already.
  void enqueue_committed(std::vector<StoreRecord> records, std::function<void()> durable = {});
  /// While the queue is held it begins no write.
  void hold(bool held) { held_ = held; }

  void completed(const Persisted& event);
  void poll();

  [[nodiscard]] bool is_empty() const { return queue_.empty(); }
  [[nodiscard]] bool lacks_committed_entry() const { return committed_entries_ > 0; }
  /// Nothing may rely on a disk that lacks a committed entry or refuses writes.
  [[nodiscard]] bool is_behind() const { return lacks_committed_entry() || retry_at_.has_value(); }
  /// Why the disk is unusable: a write has failed recently or is overdue. Empty if the disk works.
  [[nodiscard]] std::string fault() const;
  /// Whether the join of `boot` is durable, and no evidence against that boot is stored or being written.
  [[nodiscard]] bool has_join_of(NodeId node, const BootId& boot) const;

  void on_pause() override { awaited_since_ = step_.now(); }
  void add_use(ResourceUse& use) const override;
  void check() const override;

 private:
  struct Queued {
    std::vector<StoreRecord> records;
    std::function<void()> durable;
  };
  void note_evidence(const Evidence& evidence);
  void write_first();
  void first_is_durable();

  StepContext& step_;
  const ClusterState& state_;
  std::uint64_t last_token_ = 0;
  std::map<std::uint64_t, Completion> completions_;  ///< of the writes that the driver has not answered, by token
  std::deque<Queued> queue_;                         ///< an entry is removed only when it is durable
  bool writing_first_ = false;                       ///< the first entry of the queue is among `completions_`
  bool held_ = false;                                ///< evidence is being written, which must not be overtaken
  std::optional<Instant> retry_at_;                  ///< set from a failure of the first entry until its success
  std::size_t committed_entries_ = 0;                ///< entries of the queue from enqueue_committed()
  Instant awaited_since_;                            ///< start of the wait for the disk's next answer, if one is due
  std::string last_error_;
  Instant refusing_until_;
  std::map<NodeId, BootId> joins_;  ///< durable joins without evidence against them
};

}  // namespace duet::node
