// SPDX-License-Identifier: Apache-2.0
// The programs of Pacemaker that OCF agents call, and those for DRBD and DLM. One program has all their names.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/agentapi/ocf_agent.hpp"
#include "core/base/result.hpp"
#include "core/message/ipc.hpp"

namespace duet::tools {

/// Pacemaker's exit codes, which agents test.
inline constexpr int exit_error = 1;
inline constexpr int exit_usage = 64;
inline constexpr int exit_not_configured = 78;
inline constexpr int exit_disconnected = 102;
inline constexpr int exit_not_found = 105;

struct Reply {
  int exit_code = 0;
  std::string out = {};
  std::string error = {};        ///< one line, without the program's name
  bool refused = false;          ///< Pacemaker would have accepted the call; exit_usage implies this flag
  std::string exit_reason = {};  ///< why an agent's action has failed
};

/// This node's duetd and programs.
class Cluster {
 public:
  virtual ~Cluster() = default;
  /// With `newer_than`, waits up to a second for a later generation.
  virtual Result<ClusterView> view(std::uint64_t newer_than = 0) = 0;
  /// Returns true if the other node has also stored the attribute on disk.
  virtual Result<bool> write(const WriteAttribute& request) = 0;
  /// Asks duetd to fence `target` for DLM. Succeeds once `target` can no longer hold locks.
  virtual Result<void> fence_for_dlm(NodeId target) = 0;
  /// Runs the program at `path`; `words` is its argv, including argv[0]. The program inherits standard error.
  virtual Reply execute(const char* path, std::vector<std::string> words) = 0;
  virtual Instant now() = 0;
  /// Sleeps for one polling interval. Programs such as dlm_stonith call this while they wait for duetd or DLM.
  virtual void pause() = 0;
};

struct Call {
  std::string program;  ///< the name under which the tool was started
  std::vector<std::string> arguments;
  std::string resource = {};       ///< OCF_RESOURCE_INSTANCE
  std::string drbd_resource = {};  ///< DRBD_RESOURCE
  OcfEnvironment environment = {};
  std::string input = {};  ///< standard input; read only for dlm_stonith
  std::string root = {};   ///< a prefix for the files of DLM, for tests
};

/// Runs the tool that `call` names. A refused call from an agent is also recorded for the health status.
[[nodiscard]] Reply run_tool(const Call& call, Cluster& cluster);

/// One option of a tool. `other_name` is a second long spelling.
struct ToolOption {
  char letter = 0;
  const char* name = nullptr;
  bool takes_value = false;
  const char* other_name = nullptr;
  bool may_take_value = false;  ///< only as --name=VALUE
};

/// Option values by letter; the last occurrence wins. A non-option argument is stored under '\0'.
using GivenOptions = std::map<char, std::string>;
[[nodiscard]] Result<GivenOptions> read_options(const Call& call, const std::vector<ToolOption>& known);

[[nodiscard]] Reply failed(const Error& error);
/// Runs `duet` with `words` as its argv, so the first word selects the program that it acts as.
[[nodiscard]] Reply ask_duet(Cluster& cluster, const std::vector<std::string>& words);
/// Finds a node by name, ignoring case. An empty name or "." means the local node.
[[nodiscard]] Result<const Node*> find_node(const ClusterView& view, std::string_view name);

// attribute_tools.cpp
[[nodiscard]] Reply crm_attribute(const Call& call, Cluster& cluster);
[[nodiscard]] Reply attrd_updater(const Call& call, Cluster& cluster);
// query_tools.cpp
[[nodiscard]] Reply crm_node(const Call& call, Cluster& cluster);
[[nodiscard]] Reply crm_resource(const Call& call, Cluster& cluster);
// dlm_tools.cpp
[[nodiscard]] Reply controld(const Call& call, Cluster& cluster);
[[nodiscard]] Reply dlm_stonith(const Call& call, Cluster& cluster);
// drbd_handlers.cpp
[[nodiscard]] Reply fence_peer(const Call& call, Cluster& cluster);
[[nodiscard]] Reply unfence_peer(const Call& call, Cluster& cluster);

}  // namespace duet::tools
