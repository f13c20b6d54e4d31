// SPDX-License-Identifier: Apache-2.0
// The cluster configuration: what the administrator wants. Plain values; nothing here changes by itself.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/model/ids.hpp"
#include "core/model/score.hpp"

namespace duet {

/// name -> value, ordered, so that two equal configurations have equal bytes.
using Attributes = std::map<std::string, std::string>;

/// standard:[provider:]type, e.g. ocf:heartbeat:IPaddr2, systemd:haproxy, stonith:fence_xvm.
struct AgentRef {
  std::string standard;  ///< ocf, systemd, service, lsb, stonith
  std::string provider;  ///< only for ocf
  std::string type;
  [[nodiscard]] std::string text() const;
  /// `service` is a unit unless there is an init script of that name.
  [[nodiscard]] bool may_be_unit() const { return standard == "systemd" || standard == "service"; }
  /// Of an agent that adds an address to its node, the parameter that names it; otherwise null.
  [[nodiscard]] const char* address_parameter() const;
  /// Accepts the old spelling ocf::heartbeat:X. A bare type is an error here: the caller finds the agent first.
  static Result<AgentRef> parse(std::string_view text);
  friend auto operator<=>(const AgentRef&, const AgentRef&) = default;
};

enum class OnFail : std::uint8_t { ignore, restart, ban, block, stop, standby, fence, demote };

/// One configured operation of a resource. Other options (OCF_CHECK_LEVEL, description, ...) are in `extra`.
struct Operation {
  std::string action;               ///< start, stop, monitor, ...
  Duration interval{0};             ///< 0: not recurring
  std::optional<Duration> timeout;  ///< absent: op defaults, then 20 s
  std::optional<OnFail> on_fail;    ///< absent: resources.md 5.3
  bool enabled = true;
  Duration start_delay{0};
  Attributes extra;
  [[nodiscard]] bool is_recurring_monitor() const { return action == "monitor" && interval > Duration{0}; }
  friend bool operator==(const Operation&, const Operation&) = default;
};

/// A resource with an agent. Fence devices are kept apart (FenceDevice) though the commands look alike.
struct Primitive {
  ObjectId id;
  AgentRef agent;
  Attributes parameters;
  std::vector<Operation> operations;
  Attributes meta;
  friend bool operator==(const Primitive&, const Primitive&) = default;
};

/// Members start in order and stop in reverse; one unit for placement. A member is in one group at most.
struct Group {
  ObjectId id;
  std::vector<ObjectId> members;  ///< never empty
  Attributes meta;
  friend bool operator==(const Group&, const Group&) = default;
};

/// Runs a primitive or a group on each node. With promotable=true its instances also have a role.
struct Clone {
  ObjectId id;
  ObjectId child;  ///< a group, or a primitive of no group; it has no other clone
  Attributes meta;
  friend bool operator==(const Clone&, const Clone&) = default;
};

/// Which instances of a promotable clone a constraint means. `started` means all, and any other resource.
enum class ResourceRole : std::uint8_t { started, promoted, unpromoted };

struct LocationConstraint {
  ObjectId id;
  ObjectId resource;  ///< primitive, group or clone
  NodeId node;
  Score score;
  Duration lifetime{0};  ///< of what `ban` and `move-with-constraint` made, from the commit on; 0 = until it is deleted
  ResourceRole role = ResourceRole::started;
  friend bool operator==(const LocationConstraint&, const LocationConstraint&) = default;
};

/// A location constraint for each node on which the expression holds.
struct LocationRule {
  ObjectId id;
  ObjectId resource;
  std::string expression;  ///< core/model/config/rule.hpp
  Score score;
  std::string score_attribute = {};  ///< if not empty, that node attribute is the score instead
  ResourceRole role = ResourceRole::started;
  friend bool operator==(const LocationRule&, const LocationRule&) = default;
};

/// `resource` follows `with`, which is placed first.
struct ColocationConstraint {
  ObjectId id;
  ObjectId resource;
  ObjectId with;
  Score score;
  ResourceRole role = ResourceRole::started;
  ResourceRole with_role = ResourceRole::started;
  friend bool operator==(const ColocationConstraint&, const ColocationConstraint&) = default;
};

enum class OrderKind : std::uint8_t { mandatory, optional, serialize };
enum class OrderAction : std::uint8_t { start, stop, promote, demote };

struct OrderConstraint {
  ObjectId id;
  ObjectId first;
  ObjectId then;
  OrderAction first_action = OrderAction::start;
  OrderAction then_action = OrderAction::start;
  OrderKind kind = OrderKind::mandatory;
  bool symmetrical = true;
  friend bool operator==(const OrderConstraint&, const OrderConstraint&) = default;
};

struct FenceDevice {
  ObjectId id;
  std::string agent;      ///< file name below the sbin directory, e.g. fence_xvm
  Attributes parameters;  ///< pcmk_* ones are for us, the others go to the agent
  std::vector<Operation> operations;
  Attributes meta;
  friend bool operator==(const FenceDevice&, const FenceDevice&) = default;
};

/// Devices of one level must all succeed; levels are tried in ascending order.
struct FenceLevel {
  NodeId target;
  std::uint32_t level = 1;  ///< 1 .. 9
  std::vector<ObjectId> devices;
  friend bool operator==(const FenceLevel&, const FenceLevel&) = default;
};

struct Node {
  NodeId id;
  std::string name;
  Attributes attributes;  ///< standby=on, maintenance=on and the administrator's own
  friend bool operator==(const Node&, const Node&) = default;
};

struct AlertRecipient {
  ObjectId id;
  std::string value;  ///< what the agent makes of it: an address, a file; of a webhook, the URL
  std::string description = {};
  Attributes options = {};  ///< these and `meta` override those of the alert
  Attributes meta = {};
  friend bool operator==(const AlertRecipient&, const AlertRecipient&) = default;
};

/// Alerts and their recipients share a namespace of ids, apart from that of the other objects.
struct Alert {
  ObjectId id;
  std::string path;  ///< of the alert agent; empty: the built-in webhook
  std::string description = {};
  Attributes options = {};
  Attributes meta = {};
  std::vector<AlertRecipient> recipients = {};
  friend bool operator==(const Alert&, const Alert&) = default;
};

struct ClusterConfig {
  std::string name;
  std::vector<Node> nodes;  ///< ascending by id; exactly two in a cluster that manages resources
  Attributes properties;    ///< stonith-enabled, no-quorum-policy, maintenance-mode, ...
  Attributes resource_defaults;
  Attributes operation_defaults;
  std::vector<Primitive> primitives;  ///< in the order in which they were created
  std::vector<Group> groups;
  std::vector<LocationConstraint> locations;
  std::vector<ColocationConstraint> colocations;
  std::vector<OrderConstraint> orders;
  std::vector<FenceDevice> devices;
  std::vector<FenceLevel> levels;
  std::vector<Alert> alerts = {};  ///< ascending by id
  std::vector<Clone> clones = {};
  std::vector<LocationRule> rules = {};

  [[nodiscard]] const Node* node(NodeId id) const;
  [[nodiscard]] const Node* node(std::string_view name) const;
  [[nodiscard]] const Primitive* primitive(std::string_view id) const;
  [[nodiscard]] const Group* group(std::string_view id) const;
  [[nodiscard]] const Group* group_of(std::string_view member) const;
  [[nodiscard]] const Clone* clone(std::string_view id) const;
  /// The clone with that id, or the one that contains the primitive or group.
  [[nodiscard]] const Clone* clone_around(std::string_view id) const;
  [[nodiscard]] const FenceDevice* device(std::string_view id) const;
  [[nodiscard]] const Alert* alert(std::string_view id) const;
  /// Name of a node for people; "node 7" if it is not configured.
  [[nodiscard]] std::string node_name(NodeId id) const;
  friend bool operator==(const ClusterConfig&, const ClusterConfig&) = default;
};

/// Place in the chain of commits. A later commit is greater; `epoch` is raised only by opening a solo epoch.
struct ConfigPosition {
  std::uint32_t epoch = 0;
  std::uint64_t index = 0;
  friend auto operator<=>(const ConfigPosition&, const ConfigPosition&) = default;
};

/// The configuration waits to be confirmed (--confirm-within). Each commit made meanwhile carries this on.
struct Unconfirmed {
  ConfigPosition since;  ///< the commit from which the time counts
  Duration within{0};    ///< after that it is taken back
  ClusterConfig before;  ///< what it goes back to
  friend bool operator==(const Unconfirmed&, const Unconfirmed&) = default;
};

/// One commit. `hash` = SHA-256 of everything else in it, hexadecimal (docs/internals/protocol/store.md).
struct ConfigEntry {
  ConfigPosition position;
  std::string previous_hash;
  std::string hash;
  std::string author;        ///< user@node
  std::string command;       ///< as typed, secrets removed
  std::int64_t unix_ms = 0;  ///< display only
  ClusterConfig config;
  std::optional<Unconfirmed> unconfirmed = {};
  friend bool operator==(const ConfigEntry&, const ConfigEntry&) = default;
};

}  // namespace duet
