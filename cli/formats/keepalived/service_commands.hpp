// SPDX-License-Identifier: Apache-2.0
// The commands that make keepalived's instances and sync groups stateless services. Pure.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "cli/formats/keepalived/shared_service.hpp"

namespace duet::cli {

class ServiceCommands {
 public:
  /// What a cluster would refuse is left out, and added to `findings`.
  ServiceCommands(NodeNames nodes, keepalived::Findings& findings) : nodes_{std::move(nodes)}, findings_{findings} {}

  /// Returns the id of its resource or group.
  std::string add(const keepalived::Service& service, const Election& election);

  /// Adds a finding at `place` for each limit of a cluster that the commands exceed.
  void check_limits(const keepalived::Place& place);

  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  using Words = std::vector<std::string>;
  std::string new_id(const std::string& wanted);
  void write(const Words& words);
  void create(const std::string& id, Words words, const Words& meta, const std::string& group);
  void track(const std::string& id, const keepalived::Tracker& tracker);
  void notify(const std::string& id, const std::vector<keepalived::Notify>& notifies, const std::string& owner);

  NodeNames nodes_;
  keepalived::Findings& findings_;
  std::string text_;
  std::map<std::string, int> ids_;  ///< with the number of times that each was wanted
  std::size_t resources_ = 0;
  std::size_t trackers_ = 0;
  std::size_t notify_lines_ = 0;
};

}  // namespace duet::cli
