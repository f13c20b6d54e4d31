// SPDX-License-Identifier: Apache-2.0
// The programs of Pacemaker that OCF agents call, and DRBD's handlers. One program serves under all their names.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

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
  std::string error = {};  ///< one line, without the program's name
  bool refused = false;    ///< Pacemaker would have done it; exit_usage implies this
};

/// This node's duetd and programs.
class Cluster {
 public:
  virtual ~Cluster() = default;
  /// With `newer_than`, waits up to a second for a later generation.
  virtual Result<ClusterView> view(std::uint64_t newer_than = 0) = 0;
  /// True if the other node has it on disk too.
  virtual Result<bool> write(const WriteAttribute& request) = 0;
  /// `words` begin with the name under which it runs. Its standard error is ours.
  virtual Reply execute(const char* path, std::vector<std::string> words) = 0;
  virtual Instant now() = 0;
};

struct Call {
  std::string program;  ///< the name under which it was started
  std::vector<std::string> arguments;
  std::string resource = {};       ///< OCF_RESOURCE_INSTANCE
  std::string drbd_resource = {};  ///< DRBD_RESOURCE
};

/// A call of an agent that is refused is also recorded for the health.
[[nodiscard]] Reply run_tool(const Call& call, Cluster& cluster);

/// One option of a tool. `other_name` is a second long spelling.
struct ToolOption {
  char letter = 0;
  const char* name = nullptr;
  bool takes_value = false;
  const char* other_name = nullptr;
  bool may_take_value = false;  ///< only as --name=VALUE
};

/// By letter; the last occurrence wins. Words that are no options are under the letter 0.
using GivenOptions = std::map<char, std::string>;
[[nodiscard]] Result<GivenOptions> read_options(const Call& call, const std::vector<ToolOption>& known);

[[nodiscard]] Reply failed(const Error& error);
/// Has `duet` answer under the name that `words` begin with.
[[nodiscard]] Reply ask_duet(Cluster& cluster, const std::vector<std::string>& words);
/// The node of that name, in any case; this node for an empty name or ".".
[[nodiscard]] Result<const Node*> find_node(const ClusterView& view, std::string_view name);

// attribute_tools.cpp
[[nodiscard]] Reply crm_attribute(const Call& call, Cluster& cluster);
[[nodiscard]] Reply attrd_updater(const Call& call, Cluster& cluster);
// query_tools.cpp
[[nodiscard]] Reply crm_node(const Call& call, Cluster& cluster);
[[nodiscard]] Reply crm_resource(const Call& call, Cluster& cluster);
// drbd_handlers.cpp
[[nodiscard]] Reply fence_peer(const Call& call, Cluster& cluster);
[[nodiscard]] Reply unfence_peer(const Call& call, Cluster& cluster);

}  // namespace duet::tools
