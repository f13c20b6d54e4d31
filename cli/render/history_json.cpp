// SPDX-License-Identifier: Apache-2.0
// Commits and differences as JSON.
#include "cli/render/history_json.hpp"

#include <nlohmann/json.hpp>

#include "status/json_text.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

using Json = nlohmann::ordered_json;

Json item_json(const HistoryItem& item) {
  return {{"commit", item.position.index},
          {"epoch", item.position.epoch},
          {"hash", item.hash},
          {"time", item.unix_ms == 0 ? "" : iso_time_ms(item.unix_ms)},
          {"author", item.author},
          {"command", item.command}};
}

}  // namespace

std::string history_json(const HistoryReply& history) {
  Json json{{"schema", "duet.history/1"}, {"commits", Json::array()}};
  for (const auto& item : history.items) json["commits"].push_back(item_json(item));
  return json_text(json);
}

std::string commit_json(const HistoryItem& commit, const CommandDifference& difference) {
  Json json{{"schema", "duet.commit/1"}};
  json.update(item_json(commit));
  json["removed"] = difference.removed;
  json["added"] = difference.added;
  return json_text(json);
}

std::string difference_json(const CommandDifference& difference) {
  return json_text({{"schema", "duet.diff/1"}, {"removed", difference.removed}, {"added", difference.added}});
}

}  // namespace duet::cli
