// SPDX-License-Identifier: Apache-2.0
// The commands that make keepalived's instances and sync groups stateless services. Pure.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/formats/keepalived/shared_service.hpp"

namespace duet::cli {

class ServiceCommands {
 public:
  explicit ServiceCommands(NodeNames nodes) : nodes_{std::move(nodes)} {}

  /// Returns the id of its resource or group.
  std::string add(const keepalived::Service& service, const Election& election);

  [[nodiscard]] const std::string& text() const { return text_; }
  [[nodiscard]] std::size_t resources() const { return resources_; }
  [[nodiscard]] std::size_t trackers() const { return trackers_.size(); }

 private:
  using Words = std::vector<std::string>;
  std::string new_id(const std::string& wanted);
  void write(const Words& words);
  void create(const std::string& id, Words words, const Words& meta, const std::string& group);
  void track(const std::string& id, const keepalived::Tracker& tracker);
  void notify(const std::string& id, const std::vector<keepalived::Notify>& notifies, const std::string& owner);

  NodeNames nodes_;
  std::string text_;
  std::map<std::string, int> ids_;  ///< with the number of times that each was wanted
  std::size_t resources_ = 0;
  std::set<std::string> trackers_;
};

}  // namespace duet::cli
