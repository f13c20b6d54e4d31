// SPDX-License-Identifier: Apache-2.0
// Quorum for people and programs. Each of the two nodes has one vote.
#include "cli/render/quorum_text.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "core/base/format.hpp"
#include "status/json_text.hpp"

namespace duet::cli {

namespace {

bool present(const ClusterView& view, NodeId id) {
  const auto state = view.state.nodes.find(id);
  return state != view.state.nodes.end() && state->second.in_corosync;
}

std::int64_t votes(const ClusterView& view) {
  const auto& nodes = view.effective.nodes;
  return std::count_if(nodes.begin(), nodes.end(), [&](const Node& node) { return present(view, node.id); });
}

}  // namespace

std::string quorum_text(const ClusterView& view) {
  std::string text = "Quorum information\n------------------\n";
  text += formatted("Nodes:            {}\nNode ID:          {}\nQuorate:          {}\n\n", votes(view),
                    view.self.get(), view.quorate ? "Yes" : "No");
  text += "Votequorum information\n----------------------\n";
  text +=
      formatted("Expected votes:   {}\nTotal votes:      {}\nQuorum:           1 {}\nFlags:            2Node {}{}\n\n",
                view.effective.nodes.size(), votes(view), view.quorate ? " " : "Activity blocked",
                view.quorate ? "Quorate " : "", view.waiting_for_all ? "WaitForAll " : "");
  text += "Membership information\n----------------------\n    Nodeid      Votes Name\n";
  for (const auto& node : view.effective.nodes) {
    if (!present(view, node.id)) continue;
    text += formatted("{:>10} {:>10} {}{}\n", node.id.get(), 1, node.name, node.id == view.self ? " (local)" : "");
  }
  return text;
}

std::string quorum_json(const ClusterView& view) {
  nlohmann::ordered_json json{{"schema", "duet.quorum-status/1"},
                              {"quorate", view.quorate},
                              {"waiting_for_all", view.waiting_for_all},
                              {"expected_votes", view.effective.nodes.size()},
                              {"total_votes", votes(view)},
                              {"nodes", nlohmann::ordered_json::array()}};
  for (const auto& node : view.effective.nodes) {
    json["nodes"].push_back({{"id", node.id.get()},
                             {"name", node.name},
                             {"present", present(view, node.id)},
                             {"local", node.id == view.self}});
  }
  return json_text(json);
}

}  // namespace duet::cli
