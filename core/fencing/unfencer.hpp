// SPDX-License-Identifier: Apache-2.0
// Unfencer: this node's own ports on fabric devices, which cut a node off and leave it running. Only a node itself
// opens its ports, and it notices when the peer has closed them. One agent call at a time. Local; pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/fencing/device.hpp"

namespace duet {

class Unfencer {
 public:
  enum class Mode : std::uint8_t {
    rest,     ///< no calls
    unfence,  ///< nobody can hold this boot to be fenced: open what is closed
    watch,    ///< the peer may be fencing this node: query the ports that were opened
  };
  /// The end of an attempt to open a port.
  struct Note {
    ObjectId device;
    std::string error;      ///< empty: it is open
    bool repeated = false;  ///< the last attempt ended in the same way
  };

  /// This node's steps on all fabric devices. One that is new or has changed counts as closed.
  void follow(const std::vector<DeviceStep>& steps);
  /// A fencing that was cancelled may have closed a port: at the next chance each is queried, and opened if necessary.
  void recheck();
  /// A call that does not belong to `mode` is cancelled. Numbers for agent runs are drawn from `next_run`.
  [[nodiscard]] std::vector<ExecRequest> advance(Mode mode, const std::string& node_name, Instant now,
                                                 std::uint64_t& next_run);
  /// False if `run` is not its call.
  bool ended(std::uint64_t run, const OpOutcome& outcome, Instant now);
  void executor_lost() { call_.reset(); }
  [[nodiscard]] std::vector<Note> take_notes();

  [[nodiscard]] bool has_ports() const { return !ports_.empty(); }
  /// Each port has been opened; until then no resource may start.
  [[nodiscard]] bool is_done() const;
  /// A port of the device has yet to be opened, and no attempt has failed.
  [[nodiscard]] bool is_pending(const ObjectId& device) const;
  /// Why a port of the device could not be opened; empty if nothing has failed.
  [[nodiscard]] std::string error_of(const ObjectId& device) const;
  /// While watching, each port of this level, which is one against this node, was found closed again.
  [[nodiscard]] bool is_cut_by(const DeviceLevel& level) const;

 private:
  enum class Need : std::uint8_t { nothing, query, open };
  struct Port {
    DeviceStep step;
    Need need = Need::open;
    bool opened = false;
    bool cut = false;
    Instant due{};
    Duration backoff{0};
    std::string error = {};
  };
  struct Call {
    std::uint64_t run = 0;
    std::size_t port = 0;
    Mode mode = Mode::rest;
  };

  void cancel();
  void open_ended(Port& port, const OpOutcome& outcome, Instant now);

  std::vector<Port> ports_;
  std::optional<Call> call_;
  std::vector<ExecRequest> cancelled_;
  std::vector<Note> notes_;
};

}  // namespace duet
