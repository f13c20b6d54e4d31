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
    unfence,  ///< this boot cannot be considered fenced: open the closed ports
    watch,    ///< the peer may be fencing this node: query the ports that were opened
  };
  /// The result of an attempt to open a port.
  struct Note {
    ObjectId device;
    Sentence error;         ///< empty if the port was opened
    bool repeated = false;  ///< the last attempt ended in the same way
  };

  /// Sets this node's ports, given as its steps on all fabric devices. A new or changed port counts as closed.
  void follow(const std::vector<DeviceStep>& steps);
  /// Schedules a query of each port, and reopens it if necessary: a cancelled fencing may have closed it.
  void recheck();
  /// A call that does not belong to `mode` is cancelled. Numbers for agent runs are drawn from `next_run`.
  [[nodiscard]] std::vector<ExecRequest> advance(Mode mode, const std::string& node_name, Instant now,
                                                 std::uint64_t& next_run);
  /// Handles an agent's result. Returns false if `run` is not the unfencer's current call.
  bool ended(std::uint64_t run, const OpOutcome& outcome, Instant now);
  void executor_lost() { call_.reset(); }
  [[nodiscard]] std::vector<Note> take_notes();

  [[nodiscard]] bool has_ports() const { return !ports_.empty(); }
  /// Each port has been opened; until then no resource may start.
  [[nodiscard]] bool is_done() const;
  /// A port of the device has yet to be opened, and no attempt has failed.
  [[nodiscard]] bool is_pending(const ObjectId& device) const;
  /// Why a port of the device could not be opened; empty if nothing has failed.
  [[nodiscard]] Sentence error_of(const ObjectId& device) const;
  /// Whether watch mode has found every port of `level` closed. `level` is a fencing level that targets this node.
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
    Sentence error = {};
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
