// SPDX-License-Identifier: Apache-2.0
// Table of options. Sources: corosync.conf(5) and votequorum(5) of corosync 3.1.7; the smallest times are those below
// which it refuses to start (30 ms, three ticks of the kernel).
#include "core/setup/corosync_options.hpp"

#include <algorithm>
#include <array>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/base/text.hpp"
#include "core/model/similar.hpp"

namespace duet::setup {

namespace {

constexpr std::uint32_t any = UINT32_MAX;
constexpr std::uint32_t tick = 30;  ///< ms
constexpr std::string_view yes_no = "yes no";
constexpr std::string_view for_many = "it is for clusters of more than two nodes; with two, fencing decides";

constexpr ConfOption number(OptionGroup group, std::string_view name, std::uint32_t min = 0, std::uint32_t max = any) {
  return ConfOption{.group = group, .name = name, .key = name, .min = min, .max = max};
}
constexpr ConfOption word(OptionGroup group, std::string_view name, std::string_view words) {
  return ConfOption{.group = group, .name = name, .key = name, .words = words};
}
/// The same option with another name in the file.
constexpr ConfOption as(std::string_view key, ConfOption option) {
  option.key = key;
  return option;
}
constexpr ConfOption refused(std::string_view why, ConfOption option) {
  option.refused = why;
  return option;
}

using enum OptionGroup;

constexpr std::array known_options{
    number(totem, "token", 130),  // the retransmit time, token / 4.2, may not be below 30 ms
    number(totem, "token_warning", 0, 100),
    number(totem, "token_coefficient"),
    number(totem, "token_retransmit", tick),
    number(totem, "token_retransmits_before_loss_const", 1),
    number(totem, "hold", 14),
    number(totem, "join", tick),
    number(totem, "send_join"),
    number(totem, "consensus", tick),
    number(totem, "merge", tick),
    number(totem, "downcheck", tick),
    number(totem, "fail_recv_const", 1),
    number(totem, "seqno_unchanged_const", 1),
    number(totem, "heartbeat_failures_allowed"),
    number(totem, "max_network_delay", tick),
    number(totem, "window_size", 1),
    number(totem, "max_messages", 1),
    number(totem, "miss_count_const", 1),
    word(totem, "block_unlisted_ips", yes_no),
    word(totem, "cancel_token_hold_on_retransmit", yes_no),
    word(transport, "ip_version", "ipv4 ipv6 ipv4-6 ipv6-4"),
    word(transport, "link_mode", "passive active rr"),
    number(transport, "knet_pmtud_interval", 1),
    number(transport, "knet_mtu"),
    number(link, "linknumber", 0, 7),
    as("knet_link_priority", number(link, "link_priority", 0, 255)),
    number(link, "mcastport", 1, 65535),
    as("knet_ping_interval", number(link, "ping_interval", 1)),
    as("knet_ping_timeout", number(link, "ping_timeout", 200)),  // knet refuses less, and corosync then ends
    as("knet_ping_precision", number(link, "ping_precision", 1)),
    as("knet_pong_count", number(link, "pong_count", 1)),
    as("knet_transport", word(link, "transport", "udp sctp")),
    as("knet_compression_model", word(compression, "model", "none zlib lz4 lz4hc lzo2 lzma bzip2 zstd")),
    as("knet_compression_threshold", number(compression, "threshold")),
    as("knet_compression_level", number(compression, "level", 0, 22)),
    as("crypto_model", word(crypto, "model", "nss openssl")),
    as("crypto_cipher", word(crypto, "cipher", "aes256 aes192 aes128")),
    as("crypto_hash", word(crypto, "hash", "sha256 sha384 sha512")),
    word(quorum, "wait_for_all", "0 1"),
    refused(for_many, word(quorum, "auto_tie_breaker", "0 1")),
    refused(for_many, word(quorum, "last_man_standing", "0 1")),
    refused(for_many, number(quorum, "last_man_standing_window")),
};

/// What a file may have beside the options above.
struct Section {
  std::string_view path;
  std::string_view keys;
};
constexpr std::array sections{
    Section{"totem",
            "version cluster_name cluster_uuid transport secauth keyfile key config_version clear_node_high_bit netmtu "
            "nodeid threads ip_version rrp_mode"},
    Section{"totem.interface", "bindnetaddr broadcast mcastaddr ttl ringnumber"},
    Section{"quorum",
            "provider two_node expected_votes votes auto_tie_breaker_node expected_votes_tracking allow_downscale "
            "leaving_timeout cancel_wait_for_all"},
    Section{"nodelist.node",
            "name nodeid quorum_votes ring0_addr ring1_addr ring2_addr ring3_addr ring4_addr ring5_addr ring6_addr "
            "ring7_addr"},
    Section{"logging",
            "timestamp fileline function_name blackbox to_stderr to_logfile to_syslog logfile logfile_priority "
            "syslog_facility syslog_priority syslog_level to_file debug"},
};

/// Empty: accepted. Else what is.
std::string allowed_instead_of(const ConfOption& option, std::string_view value) {
  if (!option.words.empty()) {
    const auto words = split(option.words, ' ');
    return std::ranges::contains(words, value) ? "" : join(words, ", ");
  }
  if (parse_between<std::uint32_t>(value, option.min, option.max)) return {};
  return option.max == any ? formatted("a whole number from {}", option.min)
                           : formatted("a whole number, {} to {}", option.min, option.max);
}

/// Empty for a section that is not in the list.
std::vector<std::string_view> keys_of(std::string_view section) {
  const auto* const found =
      std::find_if(sections.begin(), sections.end(), [&](const Section& entry) { return entry.path == section; });
  if (found == sections.end()) return {};
  std::vector<std::string_view> keys = split(found->keys, ' ');
  for (const ConfOption& option : known_options) {
    const std::string_view place = option.group == link     ? "totem.interface"
                                   : option.group == quorum ? "quorum"
                                                            : "totem";
    if (place == section) keys.push_back(option.key);
  }
  return keys;
}

}  // namespace

std::string_view to_string(OptionGroup group) {
  switch (group) {
    case totem:
      return "totem";
    case transport:
      return "transport";
    case link:
      return "link";
    case compression:
      return "compression";
    case crypto:
      return "crypto";
    case quorum:
      return "quorum";
  }
  invariant_failed("OptionGroup out of range", __FILE__, __LINE__);
}

Result<const ConfOption*> check_option(OptionGroup group, std::string_view name, std::string_view value) {
  std::vector<std::string_view> names;
  for (const ConfOption& option : known_options) {
    if (option.group != group) continue;
    names.push_back(option.name);
    if (option.name != name && option.key != name) continue;
    if (value.empty()) return &option;
    if (!option.refused.empty()) {
      return fail(Errc::refused, formatted("the {} option '{}' is not supported", to_string(group), name),
                  std::string{option.refused});
    }
    const std::string allowed = allowed_instead_of(option, value);
    if (allowed.empty()) return &option;
    return fail(Errc::invalid_argument,
                formatted("{}={} is not valid for {}", name, escape_line(value, 64), to_string(group)),
                "allowed: " + allowed);
  }
  const std::string guess = did_you_mean(name, names);
  return fail(Errc::invalid_argument, formatted("'{}' is not an option of {}", escape_line(name, 64), to_string(group)),
              guess.empty() ? "there are: " + join(names, ", ") : "", guess);
}

bool is_known_option(std::string_view section, std::string_view key) {
  const auto keys = keys_of(section);
  return keys.empty() || std::ranges::contains(keys, key);
}

std::string similar_option(std::string_view section, std::string_view key) {
  return did_you_mean(key, keys_of(section));
}

std::string path_of(const ConfOption& option) {
  return (option.group == quorum ? "quorum." : "totem.") + std::string{option.key};
}

}  // namespace duet::setup
