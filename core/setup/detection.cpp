// SPDX-License-Identifier: Apache-2.0
// See detection.hpp.
#include "core/setup/detection.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/base/text.hpp"
#include "core/setup/corosync_links.hpp"

namespace duet::setup {

namespace {

constexpr std::uint32_t corosync_default_token = 3000;  // ms, since corosync 3.1
constexpr std::uint32_t shortest_pair_consensus = 300;  // ms; several of corosync's join messages fit into it
constexpr std::uint32_t shortest_ping_interval = 200;   // ms; knet does not check its links more often

constexpr std::uint32_t link_change = 400;  // ms for knet's next link check, and for a new ring on the other link

std::optional<std::uint32_t> number_in(const std::string* text) {
  const auto value = text == nullptr ? std::nullopt : leading_number<std::uint32_t>(*text);
  return value == 0U ? std::nullopt : value;  // to corosync 0 means the default
}

std::optional<std::uint32_t> milliseconds_at(const ConfEntry& conf, std::string_view path) {
  return number_in(find_option(conf, path));
}

std::uint32_t token_of(const ConfEntry& conf) {
  return milliseconds_at(conf, "totem.token").value_or(corosync_default_token);
}

bool uses_knet(const ConfEntry& conf) {
  const std::string* transport = find_option(conf, "totem.transport");
  return transport == nullptr || *transport == "knet";
}

/// Marks a changed link mode in the file: corosync reads the mode only at startup and does not report the one in use.
constexpr std::string_view pending_mode = "duet.link_mode_pending";

bool names_active_mode(const ConfEntry& conf) {
  const std::string* mode = find_option(conf, "totem.link_mode");
  return mode != nullptr && *mode == "active";
}

void forget_pending_mode(ConfEntry& conf) {
  if (!remove_option(conf, pending_mode)) return;
  std::erase_if(conf.entries, [](const ConfEntry& entry) { return entry.name == "duet" && entry.entries.empty(); });
}

/// Whether there are several links and knet may be sending each packet over only one of them.
bool switches_links(const ConfEntry& conf) {
  return uses_knet(conf) && links_of(conf).size() > 1 && (!names_active_mode(conf) || link_mode_is_pending(conf));
}

struct LinkTimes {
  std::uint64_t interval = 0;  ///< ms between two pings
  std::uint64_t timeout = 0;   ///< ms without an answer until the link is down
  std::uint64_t pongs = 0;     ///< further answers after the first until it is up again

  [[nodiscard]] std::uint64_t recovery() const { return interval * pongs; }
};

LinkTimes times_of(const ConfEntry& conf, unsigned link) {
  const auto option = [&](const char* key) { return number_in(find_link_option(conf, link, key)); };
  const std::uint32_t pongs = option("knet_pong_count").value_or(2);
  const std::uint32_t usual = token_of(conf) / pongs;
  return {option("knet_ping_interval").value_or(usual / 2), option("knet_ping_timeout").value_or(usual), pongs};
}

/// The ms for which traffic is lost on a link that fails again as soon as it is up. When a link goes down, knet
/// multiplies its timeout by 10, and then lowers that factor by 1 each second.
std::uint64_t flap_outage(const LinkTimes& link) {
  for (std::uint64_t second = 0;; ++second) {
    const std::uint64_t factor = 10 - second;
    const std::uint64_t down = std::max(second * 1000, link.recovery() + link.timeout * factor);
    if (factor == 1 || down < (second + 1) * 1000) return down - link.recovery() + link_change;
  }
}

/// The shortest consensus that outlasts flap_outage() of each link as it is configured.
std::uint64_t consensus_for_flaps(const ConfEntry& conf) {
  if (!switches_links(conf)) return 0;
  std::uint64_t longest = token_of(conf);
  for (const unsigned link : links_of(conf)) longest = std::max(longest, flap_outage(times_of(conf, link)));
  return longest - token_of(conf);
}

bool consensus_is_derived(const ConfEntry& conf) {
  const auto written = milliseconds_at(conf, "totem.consensus");
  return written == pair_consensus(conf) || written == shortest_consensus(conf);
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

/// Updates totem.hold if it is absent or still has the previously derived value `before`.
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
  options.append_range(pings);
  const auto done = set_link_options(conf, link, options);
  DUET_INVARIANT(done.has_value());
}

std::string link_misfit(const ConfEntry& conf, const LinkTimes& link) {
  if (link.timeout >= token_of(conf)) {
    return formatted("has a ping_timeout of {} ms, but the token is lost after {} ms: its failure is noticed too late",
                     link.timeout, token_of(conf));
  }
  if (link.timeout <= std::max<std::uint64_t>(link.interval, shortest_ping_interval)) {
    return formatted("has a ping_timeout of {} ms, which ends before the next ping: it goes down although it works",
                     link.timeout);
  }
  if (has_short_consensus(conf) && link.recovery() > effective_consensus(conf)) {
    return "recovers too slowly for the short consensus timeout: a node that stalls for half the token timeout may be "
           "fenced";
  }
  return {};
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

std::uint32_t shortest_consensus(const ConfEntry& conf) {
  // corosync needs time to repeat its join message, whose interval may have been made longer.
  const std::uint32_t join = milliseconds_at(conf, "totem.join").value_or(0);
  return std::max({shortest_pair_consensus, token_of(conf) / 10, std::min(join, UINT32_MAX / 4) * 4});
}

std::uint32_t pair_consensus(const ConfEntry& conf) {
  const std::uint32_t shortest = shortest_consensus(conf);
  const std::uint64_t token = token_of(conf);
  if (!switches_links(conf) || flap_outage({shortest_ping_interval, token / 2, 1}) <= token + shortest) return shortest;
  // Allow the detection time of corosync's default consensus, or more if a flap with the default pings lasts longer.
  const std::uint64_t detection = std::max(2 * token + token / 5, flap_outage({token / 4, token / 2, 2}));
  return std::max(shortest, static_cast<std::uint32_t>(detection - token));
}

std::uint32_t effective_consensus(const ConfEntry& conf) {
  return milliseconds_at(conf, "totem.consensus").value_or(token_of(conf) + token_of(conf) / 5);
}

OptionPairs pair_pings(const ConfEntry& conf) {
  const std::uint32_t token = token_of(conf);
  if (!uses_knet(conf) || !has_short_consensus(conf)) return {};
  // ping_timeout keeps its usual default. It is explicit because corosync would derive another from pong_count=1.
  return {{"ping_interval", std::to_string(std::clamp(token / 4, 1U, shortest_ping_interval))},
          {"ping_timeout", std::to_string(std::max(token / 2, shortest_ping_interval))},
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

bool has_link_priorities(const ConfEntry& conf) {
  return std::ranges::any_of(
      links_of(conf), [&](unsigned link) { return find_link_option(conf, link, "knet_link_priority") != nullptr; });
}

void tune_new_pair(ConfEntry& conf) {
  // Set the mode even with a single link, because corosync reads it only at startup.
  if (uses_knet(conf) && find_option(conf, "totem.link_mode") == nullptr && !has_link_priorities(conf)) {
    set_option(conf, "totem.link_mode", "active");
  }
  if (find_option(conf, "totem.consensus") == nullptr) set_pair_consensus(conf);
  follow_hold(conf, "");
  add_missing_pings(conf);
}

Result<void> update_totem(ConfEntry& conf, const OptionPairs& totem) {
  const ConfEntry before = conf;
  const bool fast = std::ranges::contains(totem, OptionPairs::value_type{"token", "fast"});
  auto done = update_options(conf, OptionGroup::totem, with_token_profile(totem));
  if (totem.empty() || (!done && done.error().code != Errc::unchanged)) return done;
  const auto names = [&](std::string_view name) {
    return std::ranges::any_of(totem, [&](const auto& option) { return option.first == name; });
  };
  if (!names("consensus") && (fast || consensus_is_derived(before))) {
    set_pair_consensus(conf);
  }
  // By setting the shortest consensus, the administrator confirms that corosync has been restarted.
  if (names("consensus") && milliseconds_at(conf, "totem.consensus") == shortest_consensus(conf) &&
      shortest_consensus(conf) < pair_consensus(conf)) {
    forget_pending_mode(conf);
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

bool link_mode_is_pending(const ConfEntry& conf) {
  return find_option(conf, pending_mode) != nullptr && !mutant::active("HM19");
}

void record_link_mode(const ConfEntry& before, ConfEntry& conf) {
  if (!names_active_mode(conf)) return forget_pending_mode(conf);
  if (!names_active_mode(before)) set_option(conf, pending_mode, "yes");
}

Result<void> follow_links(const ConfEntry& before, ConfEntry& conf) {
  record_link_mode(before, conf);
  const std::uint32_t needed = pair_consensus(conf);
  if (switches_links(before) == switches_links(conf) || !consensus_is_derived(before)) return {};
  if (needed == effective_consensus(conf)) return {};
  return update_totem(conf, {{"consensus", std::to_string(needed)}});
}

std::vector<TimeoutMisfit> timeout_misfits(const ConfEntry& conf) {
  std::vector<TimeoutMisfit> found;
  const auto totem = [](std::string_view name, std::uint64_t value) {
    return formatted("duet cluster config update totem {}={}", name, value);
  };
  std::string pings;
  for (const auto& [name, value] : pair_pings(conf)) pings += formatted(" {}={}", name, value);
  if (pings.empty()) pings = " ping_interval= ping_timeout= pong_count=";
  for (const unsigned link : uses_knet(conf) ? links_of(conf) : std::set<unsigned>{}) {
    const std::string text = link_misfit(conf, times_of(conf, link));
    if (text.empty()) continue;
    const bool token_is_short = token_of(conf) / 2 <= shortest_ping_interval;
    found.push_back({formatted("link {} {}", link, text),
                     token_is_short ? totem("token", fast_token)
                                    : formatted("duet cluster link update {} options{}", link, pings)});
  }
  const std::uint64_t consensus = effective_consensus(conf);
  if (const std::uint64_t needed = consensus_for_flaps(conf); needed > consensus) {
    found.push_back({formatted("a link that flaps can have a node fenced although another link works: unless "
                               "corosync was started with link_mode=active, "
                               "it can hold up the traffic for {} ms, but token and consensus allow only {} ms",
                               token_of(conf) + needed, token_of(conf) + consensus),
                     totem("consensus", std::max<std::uint64_t>(needed, pair_consensus(conf)))});
  }
  if (const std::uint64_t join = milliseconds_at(conf, "totem.join").value_or(50); consensus < 2 * join) {
    found.push_back({formatted("the consensus timeout of {} ms leaves no time to repeat a join message after {} ms: "
                               "one lost packet can have a node fenced",
                               consensus, join),
                     totem("consensus", pair_consensus(conf))});
  }
  if (const auto hold = milliseconds_at(conf, "totem.hold"); hold && *hold > token_of(conf) / 2) {
    found.push_back({formatted("an idle node holds the token for {} ms of the token timeout of {} ms: a short delay "
                               "can have a node fenced",
                               *hold, token_of(conf)),
                     "duet cluster config update totem hold=" + pair_hold(conf)});
  }
  return found;
}

}  // namespace duet::setup
