// SPDX-License-Identifier: Apache-2.0
// See detection.hpp.
#include "core/setup/detection.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <string>

#include "core/base/invariant.hpp"
#include "core/setup/corosync_links.hpp"

namespace duet::setup {

namespace {

constexpr std::uint32_t corosync_default_token = 3000;  // ms, since corosync 3.1
constexpr std::uint32_t shortest_pair_consensus = 300;  // ms; several of corosync's join messages fit into it
constexpr std::uint32_t shortest_ping_interval = 200;   // ms; knet looks at its links no more often

std::optional<std::uint32_t> milliseconds_at(const ConfEntry& conf, std::string_view path) {
  const std::string* text = find_option(conf, path);
  std::uint32_t value = 0;
  if (text == nullptr || std::from_chars(text->data(), text->data() + text->size(), value).ec != std::errc{}) return {};
  return value == 0 ? std::nullopt : std::optional{value};  // to corosync 0 means the default
}

std::uint32_t token_of(const ConfEntry& conf) {
  return milliseconds_at(conf, "totem.token").value_or(corosync_default_token);
}

bool has_short_consensus(const ConfEntry& conf) {
  return effective_consensus(conf) < token_of(conf);
}

/// How long an idle node keeps the token. The other node's timeout runs meanwhile, so that time is lost to a node that
/// stalls: 0.56 s of 3 s by default. Empty if the default, which is derived from the retransmits, is to stay.
std::string pair_hold(const ConfEntry& conf) {
  const bool chosen = find_option(conf, "totem.token_retransmit") != nullptr ||
                      find_option(conf, "totem.token_retransmits_before_loss_const") != nullptr;
  return has_short_consensus(conf) && token_of(conf) >= fast_token && !chosen ? "100" : "";
}

/// Replaces a hold that is absent or was derived as `before`.
void follow_hold(ConfEntry& conf, const std::string& before) {
  const std::string* written = find_option(conf, "totem.hold");
  const std::string needed = pair_hold(conf);
  if (needed == before || (written != nullptr && *written != before)) return;
  if (needed.empty()) {
    remove_option(conf, "totem.hold");
  } else {
    set_option(conf, "totem.hold", needed);
  }
}

void set_pair_consensus(ConfEntry& conf) {
  set_option(conf, "totem.consensus", std::to_string(pair_consensus(conf)));
}

/// The ping options of a link, in the order and under the names of pair_pings().
OptionPairs pings_of(const ConfEntry& conf, unsigned link) {
  OptionPairs found;
  for (const std::string name : {"ping_interval", "ping_timeout", "pong_count"}) {
    if (const std::string* value = find_link_option(conf, link, "knet_" + name)) found.emplace_back(name, *value);
  }
  return found;
}

void set_pings(ConfEntry& conf, unsigned link, const OptionPairs& pings) {
  OptionPairs options = pings_of(conf, link);
  for (auto& option : options) option.second.clear();  // an empty value removes the option
  options.insert(options.end(), pings.begin(), pings.end());
  const auto done = set_link_options(conf, link, options);
  DUET_INVARIANT(done.has_value());
}

}  // namespace

OptionPairs with_token_profile(OptionPairs totem) {
  for (auto& [name, value] : totem) {
    if (name != "token") continue;
    if (value == "fast") value = std::to_string(fast_token);
    if (value == "default") value.clear();
  }
  return totem;
}

std::uint32_t pair_consensus(const ConfEntry& conf) {
  // corosync needs time to repeat its join message, whose interval may have been made longer.
  const std::uint32_t join = milliseconds_at(conf, "totem.join").value_or(0);
  return std::max({shortest_pair_consensus, token_of(conf) / 10, std::min(join, UINT32_MAX / 4) * 4});
}

std::uint32_t effective_consensus(const ConfEntry& conf) {
  return milliseconds_at(conf, "totem.consensus").value_or(token_of(conf) + token_of(conf) / 5);
}

OptionPairs pair_pings(const ConfEntry& conf) {
  const std::string* transport = find_option(conf, "totem.transport");
  const std::uint32_t token = token_of(conf);
  if ((transport != nullptr && *transport != "knet") || !has_short_consensus(conf)) return {};
  // The timeout is corosync's default, which it would derive differently from this pong_count.
  return {{"ping_interval", std::to_string(std::clamp(token / 4, 1U, shortest_ping_interval))},
          {"ping_timeout", std::to_string(token / 2)},
          {"pong_count", "1"}};
}

std::vector<unsigned> links_without_pings(const ConfEntry& conf) {
  std::vector<unsigned> links;
  if (pair_pings(conf).empty()) return links;
  for (const unsigned link : links_of(conf)) {
    if (pings_of(conf, link).empty()) links.push_back(link);
  }
  return links;
}

void add_missing_pings(ConfEntry& conf) {
  for (const unsigned link : links_without_pings(conf)) set_pings(conf, link, pair_pings(conf));
}

void tune_new_pair(ConfEntry& conf) {
  if (find_option(conf, "totem.consensus") == nullptr) set_pair_consensus(conf);
  follow_hold(conf, "");
  add_missing_pings(conf);
}

Result<void> update_totem(ConfEntry& conf, const OptionPairs& totem) {
  const ConfEntry before = conf;
  const bool fast = std::ranges::count(totem, OptionPairs::value_type{"token", "fast"}) > 0;
  auto done = update_options(conf, OptionGroup::totem, with_token_profile(totem));
  if (totem.empty() || (!done && done.error().code != Errc::unchanged)) return done;
  const auto names = [&](std::string_view name) {
    return std::ranges::any_of(totem, [&](const auto& option) { return option.first == name; });
  };
  if (!names("consensus") && (fast || milliseconds_at(before, "totem.consensus") == pair_consensus(before))) {
    set_pair_consensus(conf);
  }
  if (!names("hold")) follow_hold(conf, pair_hold(before));
  const OptionPairs derived = pair_pings(before);
  if (const OptionPairs needed = pair_pings(conf); needed != derived) {
    for (const unsigned link : links_of(conf)) {
      const OptionPairs pings = pings_of(conf, link);
      if (pings.empty() || pings == derived) set_pings(conf, link, needed);
    }
  }
  return conf == before ? done : Result<void>{};
}

}  // namespace duet::setup
