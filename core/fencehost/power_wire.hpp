// SPDX-License-Identifier: Apache-2.0
// What the two halves of duet-virtd say to each other over their socket pair: the parser (no rights) gives typed
// orders, the helper (may power domains) answers. One message is one packet. With off, on and reboot the parser passes
// the connection of the requester along, so that the helper can look whether it is still open. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/ip_address.hpp"
#include "core/base/log_level.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/xvm/host_list.hpp"
#include "core/xvm/notice.hpp"

namespace duet::fencehost {

inline constexpr std::size_t power_message_max = 32 * 1024;  ///< far below what a socket pair takes in one packet
inline constexpr std::size_t power_text_max = 1024;          ///< a libvirt error is a line or two
inline constexpr std::size_t list_part_max = 200;            ///< records in one message: 26 KiB
inline constexpr std::size_t listed_domains_max = 10'000;    ///< far above what one host runs

enum class Verb : std::uint8_t {
  probe = 1,  ///< is a hypervisor connected?
  lookup,     ///< does the domain exist, may the source act on it, which lane has it?
  status,     ///< lookup, and its state
  list,       ///< what the source may see
  off,
  on,
  reboot,
};
[[nodiscard]] std::string_view to_string(Verb verb);
/// off, on, reboot: those that take a lane.
[[nodiscard]] bool changes_power(Verb verb);

struct Order {
  std::uint64_t id = 0;
  Verb verb = Verb::probe;
  net::IpAddress source;    ///< for the groups
  std::string domain;       ///< name or UUID, as the agent sent it; empty for probe and list
  Instant issued{};         ///< boot-time clock of this machine, shared by both halves; an old order is not carried out
  std::string uuid{};       ///< off, on, reboot: what the look-up found. The name may be another domain's by now
  bool before_off = false;  ///< of lookup: off or reboot is to follow, so a hold is reported
  bool for_turn = false;    ///< of status: a routine question, which does not show that the peer is missed
  friend bool operator==(const Order&, const Order&) = default;
};

enum class OutcomeCode : std::uint8_t {
  done = 1,
  failed,
  unknown_domain,
  denied,
  requester_gone,  ///< the fence agent has disconnected, or its request is too old: nothing was switched
  unreachable,     ///< no hypervisor answers
  off_verified,    ///< of a reboot: the fencing is done, the domain is being started; another Outcome follows
  held_paused,     ///< nothing was done: see Holds
  held_rejoining,
};
[[nodiscard]] std::string_view to_string(OutcomeCode code);

struct Outcome {
  std::uint64_t id = 0;
  OutcomeCode code = OutcomeCode::failed;
  std::uint32_t lane = 0;                 ///< of lookup
  std::uint8_t state = 0;                 ///< of status: libvirt's domain state
  std::string text{};                     ///< for the log: what happened, or why not; may be empty
  std::string uuid{};                     ///< of lookup: the domain whose lane it is
  bool cut_off = false;                   ///< of status: see xvm::Notice
  std::optional<std::uint32_t> run = {};  ///< of status: see Turns::decide()
  friend bool operator==(const Outcome&, const Outcome&) = default;
};

struct ListPart {
  std::uint64_t id = 0;
  std::vector<xvm::HostRecord> records;
  friend bool operator==(const ListPart&, const ListPart&) = default;
};  ///< an Outcome ends the list

struct Note {  ///< a line for the log: only the parser has one
  LogLevel level = LogLevel::info;
  std::string text;
  friend bool operator==(const Note&, const Note&) = default;
};

struct Backend {
  std::uint32_t connected = 0;
  std::uint32_t configured = 0;
  friend bool operator==(const Backend&, const Backend&) = default;
};

/// Nobody has asked: a domain has ended. From the process that follows them, not from the helper.
struct Ended {
  xvm::MachineEnd how = xvm::MachineEnd::crashed;
  std::string name;
  std::string uuid;
  friend bool operator==(const Ended&, const Ended&) = default;
};

using PowerReply = std::variant<Outcome, ListPart, Note, Backend, Ended>;

/// Texts that are too long are cut.
[[nodiscard]] Bytes encode(const Order& order);
[[nodiscard]] Bytes encode(const PowerReply& reply);
/// Errors: Errc::malformed, Errc::limit.
[[nodiscard]] Result<Order> decode_order(ByteView bytes);
[[nodiscard]] Result<PowerReply> decode_power_reply(ByteView bytes);

}  // namespace duet::fencehost
