// SPDX-License-Identifier: Apache-2.0
// See size_limits.hpp.
#include "cli/formats/size_limits.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t json_depth_limit = 32;       // a configuration has 6 levels
constexpr std::size_t json_value_limit = 500'000;  // 4 MiB at 8 bytes each; real values take twice that or more
/// The parser copies the text since the last string into its error, in up to eight times the size.
constexpr std::size_t json_token_limit = 256UL * 1024;
constexpr std::size_t encoded_pair_overhead = 4;  // at least: tag and length of the pair, and of its name

struct ListLimit {
  std::string_view key;
  std::size_t most;
  bool holds_pairs = false;
};

constexpr std::array list_limits{
    ListLimit{"resources", limits::resources},
    ListLimit{"groups", limits::resources},
    ListLimit{"clones", limits::resources},
    ListLimit{"devices", limits::resources},
    ListLimit{"levels", limits::resources},
    ListLimit{"members", limits::resources},
    ListLimit{"location", limits::constraints},
    ListLimit{"order", limits::constraints},
    ListLimit{"colocation", limits::constraints},
    ListLimit{"rule", limits::constraints},
    ListLimit{"nodes", limits::nodes},
    ListLimit{"alerts", limits::alerts},
    ListLimit{"recipients", limits::alert_recipients},
    ListLimit{"operations", limits::operations_per_resource},
    ListLimit{"options", limits::parameters_per_resource},
    ListLimit{"parameters", limits::parameters_per_resource, true},
    ListLimit{"meta", limits::parameters_per_resource, true},
    ListLimit{"attributes", limits::parameters_per_resource, true},
    ListLimit{"properties", limits::parameters_per_resource, true},
    ListLimit{"resource_defaults", limits::parameters_per_resource, true},
    ListLimit{"operation_defaults", limits::parameters_per_resource, true},
};

std::unexpected<Failure> config_too_large(std::string why, Exit code = Exit::usage) {
  return failure(
      {.code = code, .what = "the configuration is too large", .why = std::move(why), .fix = size_limits_advice()});
}

std::string too_many_bytes() {
  return formatted("it exceeds the limit of {} MiB", limits::config_size >> 20U);
}

class JsonMeasure {
 public:
  explicit JsonMeasure(std::string_view text) : text_{text} {}

  Outcome<void> check() {
    for (; at_ < text_.size(); ++at_) {
      const char c = text_[at_];
      if (c == '"') skip_string();
      if (c == '{' || c == '[') open();
      if ((c == '}' || c == ']') && !open_.empty()) open_.pop_back();
      if (c == ',' && !open_.empty()) {
        ++values_;
        key_ = {};
        const ListLimit& limit = open_.back().limit;
        if (++open_.back().entries > limit.most) {
          return refuse(formatted("'{}' exceeds the limit of {} entries", escape_line(limit.key, 40), limit.most),
                        Exit::usage);
        }
      }
      if (at_ - token_ > json_token_limit) return refuse("a value or a gap is longer than 256 KiB");
      if (open_.size() > json_depth_limit) return refuse(formatted("it is nested more than {} deep", json_depth_limit));
      if (values_ > json_value_limit) return refuse(formatted("it has more than {} values", json_value_limit));
      if (pair_bytes_ > limits::config_size) return config_too_large(too_many_bytes());
    }
    return {};
  }

 private:
  struct Container {
    ListLimit limit;
    std::size_t entries = 1;
  };

  void open() {
    const auto* const known = std::ranges::find(list_limits, key_, &ListLimit::key);
    open_.push_back({known != list_limits.end()
                         ? *known
                         : ListLimit{key_.empty() ? text_.substr(at_, 1) : key_, limits::constraints}});
    key_ = {};
    ++values_;
  }

  /// Each escape counts as one byte, so that the sum is never above the encoded size.
  void skip_string() {
    token_ = ++at_;
    std::size_t bytes = encoded_pair_overhead / 2;
    for (; at_ < text_.size() && text_[at_] != '"'; ++at_, ++bytes) {
      if (text_[at_] == '\\') at_ += text_.substr(at_).starts_with("\\u") ? 5U : 1U;
    }
    key_ = text_.substr(token_, at_ - token_);
    if (!open_.empty() && open_.back().limit.holds_pairs) pair_bytes_ += bytes;
  }

  [[nodiscard]] std::unexpected<Failure> refuse(const std::string& why, Exit code = Exit::data) const {
    return config_too_large(formatted("line {}: {}", std::ranges::count(text_.substr(0, token_), '\n') + 1, why), code);
  }

  std::string_view text_;
  std::size_t at_ = 0;
  std::size_t token_ = 0;  ///< where the last string begins
  std::string_view key_;   ///< the last string of the present entry
  std::vector<Container> open_;
  std::size_t values_ = 0;
  std::size_t pair_bytes_ = 0;
};

}  // namespace

Outcome<void> check_json_size(std::string_view text) {
  auto checked = JsonMeasure{text}.check();
  const std::size_t first = text.find_first_not_of(" \t\r\n\xEF\xBB\xBF");
  if (checked || (first != std::string_view::npos && text[first] == '{')) return checked;
  return failure(
      {.code = Exit::data, .what = "it is not a JSON object", .fix = "compare it with the output of: duet export"});
}

Outcome<void> check_config_size(const ClusterConfig& config, std::size_t encoded_bytes) {
  const std::size_t resources = config.primitives.size() + config.devices.size();
  const std::size_t constraints =
      std::max({config.locations.size(), config.rules.size(), config.orders.size(), config.colocations.size()});
  if (resources > limits::resources) {
    return config_too_large(formatted("{} resources exceed the limit of {}", resources, limits::resources));
  }
  if (constraints > limits::constraints) {
    return config_too_large(
        formatted("{} constraints of one kind exceed the limit of {}", constraints, limits::constraints));
  }
  if (encoded_bytes > limits::config_size) return config_too_large(too_many_bytes());
  return {};
}

std::string size_limits_advice() {
  return formatted(
      "reduce it to at most {} resources, {} constraints of each kind and {} MiB; all limits are in "
      "/usr/share/doc/duet/reference/limits.md",
      limits::resources, limits::constraints, limits::config_size >> 20U);
}

}  // namespace duet::cli
