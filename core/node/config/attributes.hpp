// SPDX-License-Identifier: Apache-2.0
// AttributeStore: the attributes that agents write, as this node knows them. A write is answered here, without waiting
// for a ring, a plan or a fencing, because its caller may be the operation that those wait for. The store then keeps
// three places equal: its own registers, the disk, and the shared state.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "core/node/services/component.hpp"

namespace duet::node {

class AttributeStore : public Component {
 public:
  explicit AttributeStore(Services& services) : Component{services} {}

  void load(const StoreImage& stored);
  void ask(ClientId client, const WriteAttribute& request);
  /// For this node's own transient attributes, which duetd itself writes. An empty value is a deleted one.
  void set_own(const std::string& name, const std::string& value);
  [[nodiscard]] std::string own_value(const std::string& name) const;
  [[nodiscard]] std::vector<std::string> own_names() const;
  void apply(StateWriter& writer, const AttributeWrite& write);
  void apply(StateWriter& writer, NodeId sender, const AttributeStored& stored);
  void apply(StateWriter& writer, const AttributeSettled& settled);
  /// Call before the join report and any result are sent, so that both nodes receive a write before its effects.
  void poll();
  /// For a clean leave: deletes this node's transient and private attributes. False while it is worth waiting for the
  /// disk, from which the next duetd would read them again.
  [[nodiscard]] bool clear_transient();
  /// Adds the writes that the shared state lacks, so that an agent can read its own writes.
  void add_unpublished(ClusterState& copy) const;

  void on_boot_known() override { in_step_ = false; }
  void on_new_epoch() override;
  void on_config_changed() override { in_step_ = false; }
  void check() const override;

 private:
  struct Register {
    AttributeWrite write;
    AttributeStamp stored = {};       ///< the newest write on this node's disk
    AttributeStamp sent = {};         ///< the newest write sent in the current epoch
    AttributeStamp peer_stored = {};  ///< the newest write that the peer has reported as durable
    bool owes_receipt = false;        ///< the peer made the write, and waits for AttributeStored
    AttributeStamp released = {};     ///< the deletion that both nodes were asked to forget in this epoch
  };
  struct Caller {
    ClientId client = 0;
    AttributeKey key;
    AttributeStamp stamp;
    Instant peer_deadline;  ///< until then the caller also waits for the peer to store the write
  };

  [[nodiscard]] std::optional<Error> refusal(const WriteAttribute& request) const;
  [[nodiscard]] BootId boot_of(NodeId node) const;
  [[nodiscard]] bool is_member() const;
  void write_anew(const WriteAttribute& request, const BootId& boot);
  void adopt(const AttributeWrite& write);
  void record_as_cause(const AttributeWrite& write);
  void compare_with_state();
  [[nodiscard]] bool is_crowded() const;
  void release_deletions();
  void store();
  void stored(const std::vector<StoreRecord>& records, bool ok, const std::string& error);
  void answer_callers();

  std::map<AttributeKey, Register> registers_;  ///< each at least as new as the shared state's, once `in_step_`
  std::vector<AttributeWrite> ended_;           ///< writes still on disk that are forgotten or from ended boots
  std::vector<Caller> callers_;                 ///< clients that wait for a permanent write
  std::uint64_t clock_ = 0;                     ///< the highest of all stamps that were seen
  bool in_step_ = false;                        ///< nothing has changed since compare_with_state() sent everything
  bool unstored_ = false;                       ///< a register may be newer than the disk
  bool writing_ = false;
  std::optional<Instant> retry_at_;        ///< after a failed write
  std::optional<Instant> clearing_until_;  ///< the deadline of clear_transient()
};

}  // namespace duet::node
