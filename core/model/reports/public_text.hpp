// SPDX-License-Identifier: Apache-2.0
// PublicText: what readers, alerts and the journal may get of typed commands and settings (ADR 0052), and of the texts
// that releases up to 0.6.0 have left unattributed (ADR 0062). It keeps what a list names as safe and hides the rest.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>

#include "core/base/sentence.hpp"
#include "core/model/config/config.hpp"

namespace duet {

class PublicText {
 public:
  PublicText() = default;
  /// For a program that knows no configuration. `names` are those of resources, nodes and agents.
  PublicText(std::initializer_list<std::string> names) : names_{names} {}
  explicit PublicText(const ClusterConfig& config);

  void add_name(const std::string& name) { names_.insert(name); }

  /// With `mark` in place of each quotation. Only an unattributed text is left to sentence().
  [[nodiscard]] std::string shown(const Sentence& text, std::string_view mark = hidden_from_readers) const;
  /// The leading clauses that are among public_phrases(), and `mark` in place of all that follows them.
  [[nodiscard]] std::string sentence(std::string_view text, std::string_view mark = hidden_text) const;
  /// Keeps the words of Duet's grammar, ids, the names of parameters, and the values that is_public_setting() allows.
  [[nodiscard]] std::string command(std::string_view typed) const;
  [[nodiscard]] Sentence command_sentence(const std::string& typed) const { return {typed, command(typed)}; }
  /// The value of a node attribute, or hidden_text. That of a tracker or a notify script quotes nothing.
  [[nodiscard]] std::string attribute(std::string_view name, std::string_view value) const;
  /// A name, a truth value or a small number.
  [[nodiscard]] bool is_trivial(std::string_view value) const;
  [[nodiscard]] const std::set<std::string, std::less<>>& names() const { return names_; }

 private:
  struct Match {
    std::size_t length = 0;  ///< of the matched text
    std::string shown = {};
  };
  [[nodiscard]] std::optional<Match> match_phrase(std::string_view phrase, std::string_view text) const;
  [[nodiscard]] std::optional<Match> match_hole(std::string_view hole, std::string_view text) const;
  [[nodiscard]] std::string argument(std::string_view typed, bool is_id) const;
  [[nodiscard]] bool is_name(std::string_view word) const;

  std::set<std::string, std::less<>> names_;
  std::set<std::string, std::less<>> rule_attributes_;  ///< readers need their values to explain a placement
};

/// Whether this is a value of one of Duet's own options, or of a listed parameter such as `ip`.
[[nodiscard]] bool is_public_setting(std::string_view name, std::string_view value);
/// For the message of one of Duet's own agents. It is a quotation only if it repeats a parameter that is not public.
[[nodiscard]] Sentence words_of_own_agent(const std::string& message, const Attributes& parameters);
/// The end of the shell word that begins at `at`, as shell_word() of the command line has quoted it.
[[nodiscard]] std::size_t end_of_argument(std::string_view typed, std::size_t at);
/// Keeps the scheme, the host and the port. Applying it twice changes nothing more.
[[nodiscard]] std::string public_url(std::string_view url);

/// The clauses that releases up to 0.6.0 have written into reasons. public_phrases.cpp has the syntax.
[[nodiscard]] std::span<const std::string_view> public_phrases();
/// The words of the commands that change something, and the keywords among their arguments, separated by blanks.
[[nodiscard]] std::string_view public_command_words();

}  // namespace duet
