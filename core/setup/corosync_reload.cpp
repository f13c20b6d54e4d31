// SPDX-License-Identifier: Apache-2.0
// See corosync_reload.hpp. The rules are those of corosync 3.1.7.
#include "core/setup/corosync_reload.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/setup/corosync_links.hpp"
#include "core/setup/detection.hpp"

namespace duet::setup {

namespace {

/// While a link moves: the number of the spare link, a blank, and the number of the link that it stands in for.
constexpr std::string_view spare_mark = "duet.spare_link";
constexpr unsigned first_link_port = 5405;

std::string text_or(const std::string* text, const std::string& fallback) {
  return text == nullptr ? fallback : *text;
}

/// corosync reads 0 as "not set".
std::uint32_t totem_number(const ConfEntry& conf, const std::string& name, std::uint32_t fallback) {
  const std::string text = text_or(find_option(conf, "totem." + name), "");
  const std::uint32_t number = leading_number<std::uint32_t>(text).value_or(0);
  return number == 0 ? fallback : number;
}

bool has_knet_transport(const ConfEntry& conf) {
  return text_or(find_option(conf, "totem.transport"), "knet") == "knet";
}

std::map<std::uint32_t, std::string> addresses_on(const ConfEntry& conf, unsigned link) {
  std::map<std::uint32_t, std::string> by_node;
  for (const CorosyncNode& node : nodes_of(conf)) {
    if (node.addresses.contains(link)) by_node[node.id] = node.addresses.at(link);
  }
  return by_node;
}

/// Adds link `number` of `source` to `conf` as link `as`. Under another number it takes that number's default port.
ConfEntry with_link(ConfEntry conf, const ConfEntry& source, unsigned number, unsigned as) {
  auto addresses = addresses_on(source, number);
  const auto nodes = nodes_of(conf);
  const auto sections = find_sections(conf, "nodelist.node");
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    set_option(*sections[i], formatted("ring{}_addr", as), addresses[nodes[i].id]);
  }
  for (const ConfEntry* section : find_sections(source, "totem.interface")) {
    if (text_or(find_option(*section, "linknumber"), "0") != std::to_string(number)) continue;
    ConfEntry options = *section;
    set_option(options, "linknumber", std::to_string(as));
    if (as != number) remove_option(options, "mcastport");
    set_option(conf, "totem.version", "2");  // creates the totem section if it is missing
    find_sections(conf, "totem").front()->entries.push_back(std::move(options));
  }
  return conf;
}

/// The callers know that the link exists and is not the last one.
ConfEntry without_link(ConfEntry conf, unsigned number) {
  static_cast<void>(remove_links(conf, {number}));
  return conf;
}

Result<unsigned> spare_number(const ConfEntry& conf) {
  const auto refuse = [](const char* why) {
    return fail(Errc::refused, "the link cannot be changed while the cluster runs", why,
                "duet cluster stop --all, then repeat the command");
  };
  if (!has_knet_transport(conf)) return refuse("the change needs a spare link, and only knet supports several links");
  if (!std::ranges::all_of(nodes_of(conf), &CorosyncNode::named)) {
    return refuse("the change needs a spare link, and corosync refuses that unless every node has a name in its file");
  }
  for (unsigned number = 0; number < links_max; ++number) {
    if (!links_of(conf).contains(number)) return number;
  }
  return refuse("the change needs a spare link, and all 8 are in use");
}

}  // namespace

Result<void> check_startable(const ConfEntry& conf) {
  const auto refuse = [](const std::string& why, const char* fix) {
    return fail(Errc::invalid_argument, "corosync would refuse these options", why, fix);
  };
  if (const std::uint32_t join = totem_number(conf, "join", 50); effective_consensus(conf) < join) {
    return refuse(formatted("consensus ({} ms) is less than join ({} ms)", effective_consensus(conf), join),
                  "raise consensus or lower join");
  }
  const double retransmit =
      totem_number(conf, "token", 3000) / (totem_number(conf, "token_retransmits_before_loss_const", 4) + 0.2);
  if (totem_number(conf, "token_retransmit", static_cast<std::uint32_t>(retransmit)) < 30) {
    return refuse("the token would be retransmitted after less than 30 ms",
                  "raise token or lower token_retransmits_before_loss_const");
  }
  const std::string implied = text_or(find_option(conf, "totem.secauth"), "") == "on" ? "on" : "none";
  const bool has_cipher = text_or(find_option(conf, "totem.crypto_cipher"), implied) != "none";
  const bool has_hash = text_or(find_option(conf, "totem.crypto_hash"), implied) != "none";
  if (has_cipher && !has_hash) return refuse("a cipher needs a hash", "crypto hash=sha256");
  if (has_hash && !has_knet_transport(conf)) {
    return refuse("only the transport knet supports a cipher or a hash", "leave out the crypto options");
  }
  if (!has_knet_transport(conf) && text_or(find_link_option(conf, 0, "knet_link_priority"), "1") != "1") {
    return refuse("only the transport knet supports link priorities", "leave out link_priority");
  }
  return {};
}

std::set<unsigned> moved_links(const ConfEntry& before, const ConfEntry& after) {
  std::set<unsigned> moved;
  for (const unsigned link : links_of(before)) {
    const auto differs = [&](const char* key, const std::string& usual) {
      return text_or(find_link_option(before, link, key), usual) != text_or(find_link_option(after, link, key), usual);
    };
    if (!links_of(after).contains(link)) continue;
    if (addresses_on(before, link) != addresses_on(after, link) || differs("knet_transport", "udp") ||
        differs("mcastport", std::to_string(first_link_port + link))) {
      moved.insert(link);
    }
  }
  return moved;
}

Result<std::vector<ConfEntry>> reload_steps(const ConfEntry& before, const ConfEntry& after) {
  std::vector<ConfEntry> steps;
  ConfEntry now = before;
  const auto go_to = [&](ConfEntry next) { now = steps.emplace_back(std::move(next)); };
  const auto moved = moved_links(before, after);
  // Drop the spare link of an interrupted move first, because the new move would overwrite its mark.
  if (!moved.empty()) drop_spare_link(now);
  if (now != before) steps.push_back(now);
  for (const unsigned link : moved) {
    const auto spare = DUET_TRY(spare_number(now));
    set_option(now, spare_mark, formatted("{} {}", spare, link));
    go_to(with_link(now, after, link, spare));
    go_to(without_link(now, link));
    go_to(with_link(now, after, link, link));
  }
  const bool deletes = !std::ranges::includes(links_of(after), links_of(now));
  for (const unsigned link : links_of(after)) {
    if (deletes && !links_of(now).contains(link)) go_to(with_link(now, after, link, link));
  }
  steps.push_back(after);
  return steps;
}

void drop_spare_link(ConfEntry& conf) {
  const std::string mark = text_or(find_option(conf, spare_mark), "");
  if (mark.size() != 3) return;
  remove_option(conf, spare_mark);
  std::erase_if(conf.entries, [](const ConfEntry& entry) { return entry.name == "duet" && entry.entries.empty(); });
  const auto spare = static_cast<unsigned>(mark.front() - '0');
  const auto link = static_cast<unsigned>(mark.back() - '0');
  if (!links_of(conf).contains(spare) || link >= links_max || link == spare) return;
  conf = without_link(links_of(conf).contains(link) ? conf : with_link(conf, conf, spare, link), spare);
}

}  // namespace duet::setup
