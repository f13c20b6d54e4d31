// SPDX-License-Identifier: Apache-2.0
// See kept_secrets.hpp.
#include "core/agentapi/kept_secrets.hpp"

#include <algorithm>
#include <optional>
#include <tuple>

#include "core/base/text.hpp"

namespace duet {

namespace {

constexpr std::string_view prefix = "secret:";
constexpr std::size_t reference_size = prefix.size() + 32;

struct Line {
  std::string_view reference;
  std::string_view value;
};

std::optional<Line> read_line(std::string_view text) {
  if (text.size() <= reference_size + 1 || text[reference_size] != ' ') return std::nullopt;
  const Line line{text.substr(0, reference_size), text.substr(reference_size + 1)};
  if (!is_secret_reference(line.reference) || line.value.size() > secret_size_max) return std::nullopt;
  return line;
}

/// Why a line deserves room in the file, the strongest reason first.
enum class Claim : std::uint8_t { untouchable, present, needed, past, none };

struct Candidate {
  std::string_view text;
  bool is_new = false;
  Claim claim = Claim::none;
  std::size_t age = 0;  ///< among the lines with that claim
  bool stays = true;
};

void rank(std::vector<Candidate>& lines, const OfferedSecrets& offer, const std::optional<SecretUse>& use) {
  std::map<std::string_view, std::pair<Claim, std::size_t>> claims;  // the first entry of a reference counts
  if (use) {
    for (const std::string& reference : use->present) claims.try_emplace(reference, Claim::present, 0);
  }
  for (const std::string& reference : offer.held) claims.try_emplace(reference, Claim::present, 0);
  for (const std::string_view text : split(offer.needed, '\n')) {
    claims.try_emplace(text.substr(0, reference_size), Claim::needed, claims.size());
  }
  for (std::size_t age = 0; use && age < use->past.size(); ++age) {
    for (const std::string& reference : use->past[age]) claims.try_emplace(reference, Claim::past, age);
  }
  for (Candidate& line : lines) {
    const auto found = claims.find(line.text.substr(0, reference_size));
    if (found != claims.end()) std::tie(line.claim, line.age) = found->second;
    if (!line.is_new && (!use || line.claim == Claim::present)) line.claim = Claim::untouchable;
  }
}

void share_room(std::vector<Candidate>& lines, std::size_t room) {
  std::vector<Candidate*> ranked;
  for (Candidate& line : lines) ranked.push_back(&line);
  // Among equals the line that is here stays, or two nodes would keep handing each other what they have dropped.
  std::ranges::stable_sort(ranked, {}, [](const Candidate* line) {
    return std::tuple{line->claim, line->age, line->is_new};
  });
  for (Candidate* line : ranked) {
    line->stays = line->claim == Claim::untouchable || line->text.size() < room;
    if (line->stays) {
      room -= std::min(room, line->text.size() + 1);
    } else if (!line->is_new) {
      room = 0;  // no shorter line with a weaker claim outlives it
    }
  }
}

Error lack_of_room(bool use_is_known, std::size_t limit) {
  if (!use_is_known) {
    return {Errc::busy, "the secret cannot be stored now",
            "the file of secrets is full, and only a running duetd knows which of them are in use",
            "duet cluster start"};
  }
  return {Errc::limit, "the secret cannot be stored",
          "the secrets of the configuration fill the " + std::to_string(limit / 1024) + " KiB of their file",
          "remove a secret parameter first, or give an agent a file or script for its password"};
}

}  // namespace

bool is_secret_reference(std::string_view value) {
  return value.size() == reference_size && value.starts_with(prefix) &&
         value.find_first_not_of("0123456789abcdef", prefix.size()) == std::string_view::npos;
}

std::string secret_reference(const std::string& digits) {
  return std::string{prefix} + digits;
}

Result<SecretText> secret_line(std::string_view reference, std::string_view value) {
  constexpr std::string_view forbidden{"\n\0", 2};
  if (value.empty() || value.size() > secret_size_max || value.find_first_of(forbidden) != std::string_view::npos) {
    return fail(Errc::invalid_argument, "the secret cannot be stored", "it has to be one line of 1 to 512 bytes");
  }
  std::string line;
  line.reserve(reference.size() + value.size() + 2);  // no copy of it stays behind
  line.append(reference).append(" ").append(value).append("\n");
  return SecretText{std::move(line)};
}

std::string references_text(const SecretReferences& references) {
  std::string text;
  for (const std::string& reference : references) text.append(reference).append("\n");
  return text;
}

SecretReferences references_in(std::string_view lines) {
  SecretReferences references;
  for (const std::string_view line : split(lines, '\n')) references.emplace(line.substr(0, reference_size));
  return references;
}

Result<AddedSecrets> add_secrets(std::string_view kept, const OfferedSecrets& offer, std::size_t limit,
                                 const AskSecretUse& ask_use) {
  std::set<std::string_view> known;
  for (const std::string_view text : split(kept, '\n')) {
    if (const auto line = read_line(text)) known.insert(line->reference);
  }
  std::vector<Candidate> lines;
  for (const std::string_view more : {offer.spare, offer.needed}) {
    for (const std::string_view text : split(more, '\n')) {
      const auto line = read_line(text);
      if (!line) return fail(Errc::malformed, "secrets of agents", "a line is not REFERENCE VALUE");
      if (known.insert(line->reference).second) lines.push_back({text, true});
    }
  }
  AddedSecrets added{kept};
  if (lines.empty()) return added;
  for (const std::string_view text : split(kept, '\n')) lines.push_back({text});
  std::size_t size = 0;
  for (const Candidate& line : lines) size += line.text.size() + 1;
  if (size > limit) {
    const std::optional<SecretUse> use = ask_use();
    rank(lines, offer, use);
    share_room(lines, limit);
    const auto lacks = [](const Candidate& line) { return line.is_new && !line.stays && line.claim <= Claim::needed; };
    if (std::ranges::any_of(lines, lacks)) added.lack = lack_of_room(use.has_value(), limit);
  }
  if (std::ranges::none_of(lines, [](const Candidate& line) { return line.is_new && line.stays; })) return added;
  std::string all;
  all.reserve(size);  // no copy of it stays behind
  for (const Candidate& line : lines) {
    if (line.stays) all.append(line.text).append("\n");
  }
  added.file = std::move(all);
  return added;
}

SecretText secrets_named(std::string_view kept, const SecretReferences& references) {
  std::string named;
  named.reserve(kept.size() + 1);  // no copy of it stays behind
  for (const std::string_view text : split(kept, '\n')) {
    const auto line = read_line(text);
    if (line && references.contains(line->reference)) named.append(text).append("\n");
  }
  return SecretText{std::move(named)};
}

std::string_view secret_value(std::string_view kept, std::string_view reference) {
  for (const std::string_view text : split(kept, '\n')) {
    const auto line = read_line(text);
    if (line && line->reference == reference) return line->value;
  }
  return {};
}

std::string reference_to(std::string_view kept, std::string_view value) {
  for (const std::string_view text : split(kept, '\n')) {
    const auto line = read_line(text);
    if (line && line->value == value) return std::string{line->reference};
  }
  return {};
}

std::vector<std::string> kept_values(std::string_view kept) {
  std::vector<std::string> values;
  for (const std::string_view text : split(kept, '\n')) {
    if (const auto line = read_line(text)) values.emplace_back(line->value);
  }
  return values;
}

bool refers_to_secret(const std::map<std::string, std::string>& parameters) {
  return std::any_of(parameters.begin(), parameters.end(),
                     [](const auto& parameter) { return is_secret_reference(parameter.second); });
}

Result<void> reveal_secrets(std::map<std::string, std::string>& parameters, std::string_view kept) {
  for (auto& [name, value] : parameters) {
    if (!is_secret_reference(value)) continue;
    const std::string_view secret = secret_value(kept, value);
    if (secret.empty()) {
      return fail(Errc::not_found, "the secret of " + name, "is not on this node",
                  "run 'duet cluster sync' on the node where it was set");
    }
    value = secret;
  }
  return {};
}

}  // namespace duet
