// SPDX-License-Identifier: Apache-2.0
// Administrator's requests: each change is one typed value. They travel from the command line to duetd, and in the
// stream.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/error.hpp"
#include "core/model/config/config.hpp"
#include "core/model/options/options.hpp"
#include "core/model/state/attribute.hpp"

namespace duet {

// ---- edits of the configuration (one commit each; core/admin applies them)
// ----------------------------------------------

/// Place inside a group: before or after a member; neither = at the end.
struct GroupPlace {
  ObjectId group;
  std::optional<ObjectId> before;
  std::optional<ObjectId> after;
};
struct CreateResource {
  Primitive primitive;
  std::optional<GroupPlace> place;
};
/// An empty value removes the option. Operations replace those of equal (action, interval).
struct UpdateResource {
  ObjectId id;  ///< primitive, fence device, or group or clone (meta only)
  Attributes parameters;
  Attributes meta;
  std::vector<Operation> operations;
};
struct RemoveOperation {
  ObjectId id;
  std::string action;
  std::optional<Duration> interval;  ///< absent: all of that action
};
/// Removes primitives, groups and clones (with what they contain) or fence devices, and every constraint that names
/// them.
struct DeleteObjects {
  std::vector<ObjectId> ids;
  bool if_exists = false;
};
struct GroupAdd {
  GroupPlace place;  ///< the group is made if it does not exist
  std::vector<ObjectId> members;
};
struct GroupRemove {
  ObjectId group;
  std::vector<ObjectId> members;  ///< empty: dissolve the group, members stay
};
struct AddLocation {
  LocationConstraint constraint;
};
struct AddColocation {
  ColocationConstraint constraint;
};
struct AddOrder {
  OrderConstraint constraint;
};
struct DeleteConstraints {
  std::vector<ObjectId> ids;
};
/// Removes the bans and preferences that `ban` and `move-with-constraint` made (ids cli-ban-*, cli-prefer-*).
struct ClearResource {
  ObjectId id;
  std::optional<NodeId> node;
};
enum class AttributeScope : std::uint8_t { properties, resource_defaults, operation_defaults };
/// An empty value removes the attribute.
struct SetAttributes {
  AttributeScope scope{};
  Attributes values;
};
struct SetNodeAttributes {
  std::vector<NodeId> nodes;
  Attributes values;
};
struct CreateDevice {
  FenceDevice device;
};
struct AddLevel {
  FenceLevel level;
};
struct DeleteLevels {
  std::optional<NodeId> target;
  std::optional<std::uint32_t> level;
  std::vector<ObjectId> devices;
};
/// First configuration of a new cluster: name and the two nodes, from corosync's node list. Made by duetd itself.
struct InitCluster {
  std::string name;
  std::vector<Node> nodes;
};

/// Creates the alert, or replaces the one with its id.
struct SetAlert {
  Alert alert;
};
struct DeleteAlerts {
  std::vector<ObjectId> ids;
};

struct CreateClone {
  Clone clone;
};
/// The child stays, and takes over the constraints that name no role.
struct RemoveClone {
  ObjectId id;
};
struct AddLocationRule {
  LocationRule rule;
};

using ConfigEdit = std::variant<CreateResource, UpdateResource, RemoveOperation, DeleteObjects, GroupAdd, GroupRemove,
                                AddLocation, AddColocation, AddOrder, DeleteConstraints, ClearResource, SetAttributes,
                                SetNodeAttributes, CreateDevice, AddLevel, DeleteLevels, InitCluster, SetAlert,
                                DeleteAlerts, CreateClone, RemoveClone, AddLocationRule>;

// ---- actions that change state, not the configuration
// -------------------------------------------------------------------

/// One-time placement; leaves no constraint.
struct MoveResource {
  ObjectId id;  ///< of a promotable clone, the promoted role moves
  NodeId target;
};
/// cleanup: forget failures and probe again. refresh: the same for everything, failed or not.
struct CleanupResource {
  std::optional<ObjectId> id;  ///< absent: all
  std::optional<NodeId> node;
  bool refresh = false;
  bool strict = false;  ///< only this one, not its whole group
};
struct FenceNode {
  NodeId target;
  FenceAction action{};
};
/// E6: the administrator's word that this node is off.
struct ConfirmFenced {
  NodeId target;
};
/// S3b: the node that receives it tries no longer to fence this boot of the target; the target stays in doubt, so that
/// nothing is taken over from it. Over with FenceNode, and when the target is back or known to be down.
struct StopFencing {
  NodeId target;
  BootId boot;  ///< set by duetd
};
struct ClearFenceHistory {
  std::optional<NodeId> target;
};
/// Every node of the cluster that is here tries the device as it would be after a change: whether its agent answers,
/// and the power state of each plug. Nothing is changed; the answer has what each node found.
struct TryDevice {
  FenceDevice device;
};
/// S3d: ends a fork. The node that receives it gives up its own branch, joins anew and takes over that of the other.
struct GiveUpBranch {};
/// Answered by the node that receives it, whatever the state of the cluster.
struct WriteAttribute {
  AttributeKey key;
  std::optional<std::string> value;  ///< absent: delete it
  Duration delay{0};
};
/// Both nodes examine their readiness now. The answer does not wait for that; Readiness::round shows its end.
struct RenewReadiness {};
/// The request of DLM's fence program. duetd refuses it while the target may hold locks, and the program repeats it.
struct FenceForDlm {
  NodeId target;
};
/// The node that receives it asks the target's fence devices, and changes nothing. Errc::dangerous if one says that the
/// target is on. The notes of the answer name the devices that gave no power state.
struct AskPowerState {
  static constexpr Duration limit = 15s;  ///< for all devices together
  NodeId target;
};
/// A command is about to stop the cluster on `node`. Of two claims for different nodes, the one that the stream
/// delivers later gets Errc::busy, until the first node is leaving or the lease has passed.
struct ClaimLeave {
  static constexpr Duration lease = 15s;  ///< far more than the order needs on its way through systemd
  NodeId node;
};

using ClusterAction =
    std::variant<MoveResource, CleanupResource, FenceNode, ConfirmFenced, ClearFenceHistory, TryDevice, StopFencing,
                 GiveUpBranch, WriteAttribute, RenewReadiness, FenceForDlm, AskPowerState, ClaimLeave>;

/// On a configuration that waits to be confirmed. It is a commit: with `keep` of the edits of its request, which may be
/// none; with `take_back` of what was there before.
enum class Verdict : std::uint8_t { none, keep, take_back };

/// A change, with who asked for it and the words that he typed (secrets removed by the command line).
struct AdminRequest {
  std::string author = {};  ///< user@node; set by duetd from the peer credentials
  std::string command = {};
  std::int64_t unix_ms = 0;
  bool dry_run = false;
  bool confirmed = false;                       ///< --yes
  std::optional<ConfigPosition> based_on = {};  ///< refuse if the configuration has changed since
  /// Of edits: taken back after this time, unless a `verdict` comes first.
  std::optional<Duration> confirm_within = {};
  Verdict verdict = Verdict::none;
  std::variant<std::vector<ConfigEdit>, ClusterAction> body;
  bool stops_first = false;  ///< of a dry run: the client will stop what the edits delete
};

enum class TrialFault : std::uint8_t {
  none,            ///< every question was answered, and nothing speaks against the map
  not_tried,       ///< there was no trial on that node
  no_agent,        ///< its agent is not installed there
  no_answer,       ///< the device itself does not answer
  no_power_state,  ///< it answers, but not for this plug
  unknown_plug,    ///< its list has other plugs
  alive_but_off,   ///< the plug of a node that is in the cluster is off: it is another machine's
  other_machine,   ///< by its UUID the plug is the machine of the node that tried, not of `target`; or the other way
                   ///< round
};
/// What one node found when it tried a device.
struct TrialFinding {
  NodeId node;
  TrialFault fault{};
  std::string target;  ///< name of the node whose plug it is about; empty: about none
  std::string plug;
  std::string said;  ///< by the agent, in its lines; of other_machine: UUID, then the plug that is this node's own
};

struct AdminReply {
  std::optional<Error> error;            ///< absent: done
  ConfigPosition position;               ///< of the commit, if it was one
  std::vector<std::string> notes;        ///< warnings for people
  std::string preview;                   ///< with dry_run: what would happen, one line each
  std::vector<TrialFinding> trial = {};  ///< of TryDevice, one for each node
  bool emergency = false;  ///< applied on the answering node only: not committed, or an attribute not copied
};

}  // namespace duet
