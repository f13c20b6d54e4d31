// SPDX-License-Identifier: Apache-2.0
// KnownHosts: which host has last reported each node as on, and whether that host still answers. A failing agent can
// name only the hosts that did answer, and so would blame the living one. For display only: no decision depends on it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/fencing/device.hpp"
#include "core/node/services/component.hpp"

namespace duet::node {

class KnownHosts : public Component {
 public:
  /// What one device has found out about one node.
  struct Host {
    std::string address;  ///< empty: not known
    bool silent = false;
    friend bool operator==(const Host&, const Host&) = default;
  };

  explicit KnownHosts(Services& services) : Component{services} {}

  /// The peer's hosts are stored among the ids of the verified devices, so they outlast a reboot of this node.
  [[nodiscard]] static bool is_record(std::string_view id);
  void load(const StoreImage& stored);

  /// The device was asked for the peer's power state. Returns its error as people should read it, if it gave none.
  Sentence status_ended(const ObjectId& device, const RunEnded& ended);
  /// Any other call of the device has succeeded.
  void passed(const ObjectId& device);
  /// A call of the device has failed.
  void note_error(const ObjectId& device, const std::string& error);
  /// The same, and returns the error as people should read it.
  [[nodiscard]] Sentence failed(const ObjectId& device, const Sentence& error);
  /// Does both for a step of a fencing, and rewords its error.
  void read(FencerNote& note);
  /// What the peer has found out about this node's host.
  void reported(const ObjectId& device, Host own);

  /// How the device is asked about the peer. Empty if it can name no host.
  [[nodiscard]] std::optional<DeviceStep> step_of(const ObjectId& device) const;
  [[nodiscard]] Host of_peer(const ObjectId& device) const;
  /// The last error of the fencing as people should read it.
  [[nodiscard]] Sentence explain_order(const Sentence& error) const { return explain(ordered_, error); }
  [[nodiscard]] std::vector<NodeHost> all() const;

  void on_config_changed() override;

 private:
  struct Known {
    Host host;
    std::uint64_t outlet = 0;  ///< the settings with which the device has named it
  };
  void said_on(const ObjectId& device, std::string_view output);
  [[nodiscard]] std::optional<std::uint64_t> outlet_of(const ObjectId& device) const;
  [[nodiscard]] Sentence explain(const ObjectId& device, const Sentence& error) const;
  void store();

  std::map<ObjectId, Known> of_peer_;  ///< by device
  std::map<ObjectId, Host> own_;       ///< likewise
  std::set<ObjectId> records_;         ///< in the ledger, or in the write queue
  ObjectId ordered_;                   ///< the device with which the fencing has failed last
};

}  // namespace duet::node
