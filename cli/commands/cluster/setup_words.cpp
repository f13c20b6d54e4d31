// SPDX-License-Identifier: Apache-2.0
// The language of `cluster setup`.
#include "cli/commands/cluster/setup_words.hpp"

#include <algorithm>
#include <array>

#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::cli {

namespace {

constexpr std::string_view example = "duet cluster setup TestCluster server1 server4";

bool is_section(std::string_view word) {
  constexpr std::array<std::string_view, 6> sections{"transport", "link", "compression", "crypto", "totem", "quorum"};
  return std::ranges::contains(sections, word);
}

class SectionReader {
 public:
  SectionReader(const std::vector<std::string>& words, bool with_links, SetUpCluster& into)
      : words_{words}, with_links_{with_links}, into_{into} {}

  Outcome<void> run() {
    while (at_ < words_.size()) {
      section_ = words_[at_++];
      if (!is_section(section_) || (section_ == "link" && !with_links_)) {
        return usage_failure(formatted("{} was not expected here", cited(section_)),
                             "transport, compression, crypto, totem or quorum, then name=value...");
      }
      DUET_TRY(begin());
      const std::size_t before = at_;
      while (at_ < words_.size() && !is_section(words_[at_])) {
        DUET_TRY(option(words_[at_++]));
      }
      if (at_ == before && section_ != "transport") {
        return usage_failure(formatted("'{}' needs at least one name=value", section_));
      }
    }
    return {};
  }

 private:
  /// `transport knet`; without a type only in an update, where it cannot be changed.
  Outcome<void> begin() {
    if (section_ == "link") into_.links.emplace_back();
    if (section_ != "transport" || at_ >= words_.size() || words_[at_].find('=') != std::string::npos) return {};
    if (is_section(words_[at_])) return usage_failure("'transport' needs a type", "transport knet");
    into_.transport = words_[at_++];
    return {};
  }

  Outcome<void> option(const std::string& word) {
    auto pair = name_value(word);
    if (!pair) return usage_failure(formatted("{} option {} is not name=value", section_, cited(word)));
    list().push_back(std::move(*pair));
    return {};
  }

  OptionList& list() {
    if (section_ == "totem") return into_.totem;
    if (section_ == "quorum") return into_.quorum;
    if (section_ == "link") return into_.links.back();
    if (section_ == "compression") return into_.compression;
    return section_ == "crypto" ? into_.crypto : into_.transport_options;
  }

  const std::vector<std::string>& words_;
  bool with_links_;
  SetUpCluster& into_;
  std::size_t at_ = 0;
  std::string section_;
};

/// "server1", "server1 addr=10.0.0.1 addr=10.1.0.1", and of pcs 0.9 "server1,server1-alt".
Outcome<void> take_node(const std::string& word, std::vector<SetUpNode>& nodes) {
  if (const auto option = name_value(word)) {
    if (option->first != "addr" || nodes.empty()) {
      return usage_failure(formatted("{} was not expected here", cited(word)),
                           formatted("{} or server1 addr=192.168.122.11 server4 addr=192.168.122.14", example));
    }
    nodes.back().addresses.push_back(option->second);
    return {};
  }
  const auto parts = split(word, ',');
  if (parts.empty() || parts.size() > 2) {
    return usage_failure(formatted("{} is not a valid node", cited(word)), "NODE,ADDRESS");
  }
  SetUpNode node{std::string{parts[0]}, {}};
  if (parts.size() == 2) node.addresses = {std::string{parts[0]}, std::string{parts[1]}};
  nodes.push_back(std::move(node));
  return {};
}

/// Options that pcs 0.9 had in the place of words.
void take_old_options(const Invocation& call, SetUpCluster& request) {
  if (const auto transport = call.value("transport")) request.transport = *transport;
  if (const auto token = call.value("token")) request.totem.emplace_back("token", *token);
  if (const auto wait = call.value("wait_for_all")) request.quorum.emplace_back("wait_for_all", *wait);
}

}  // namespace

Outcome<void> parse_corosync_words(const std::vector<std::string>& words, bool with_links, SetUpCluster& into) {
  return SectionReader{words, with_links, into}.run();
}

Outcome<SetUpCluster> parse_setup(const Invocation& call) {
  SetUpCluster request;
  std::size_t at = 0;
  if (const auto name = call.value("name")) {
    request.name = *name;
  } else if (!call.args.empty()) {
    request.name = call.args[at++];
  }
  for (; at < call.args.size() && !is_section(call.args[at]); ++at) {
    DUET_TRY(take_node(call.args[at], request.nodes));
  }
  if (request.nodes.size() != 2) {
    return failure({.code = Exit::usage,
                    .id = "E26",
                    .what = formatted("a cluster has exactly two nodes; {} given", request.nodes.size()),
                    .fix = std::string{example}});
  }
  DUET_TRY(parse_corosync_words(call.args_from(at), true, request));
  take_old_options(call, request);
  return request;
}

}  // namespace duet::cli
