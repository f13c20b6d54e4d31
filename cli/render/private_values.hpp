// SPDX-License-Identifier: Apache-2.0
// PrivateValues: the configured values that PublicText would not show, and their removal from any text (ADR 0052).
// PublicText keeps only what it knows, which would leave nothing of a log. This hides only what it knows.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "core/model/reports/public_text.hpp"
#include "core/model/state/attribute.hpp"

namespace duet::cli {

/// Collects the values, and what is public beside them.
class PrivateValues {
 public:
  void add(const ClusterConfig& config);
  void add(const AttributeTable& attributes, const ClusterConfig& config);
  /// The NAME=VALUE words of a typed command, which may have been refused or be older than the history.
  void add_command(std::string_view typed);
  /// Unlike other values, it is hidden even if it is a common word.
  void add_secret(std::string value);

 private:
  friend class ValueMask;
  void add_setting(const std::string& name, const std::string& value);
  void add_settings(const Attributes& settings);

  std::map<std::string, std::set<std::string>, std::less<>> by_name_;  ///< the name is empty for a URL's path
  std::set<std::string> secrets_;
  std::set<std::string> public_;  ///< ids, the names of settings, and public values
};

/// Compares the words of a text with those of the values, so that no quoting or escaping matters, and a part of a value
/// is found too. A word is a run of ASCII letters and digits.
class ValueMask {
 public:
  explicit ValueMask(PrivateValues values);

  /// `text` with hidden_text in place of the values. One that is short, a number of up to four digits, an address, an
  /// id or a common word is hidden only beside its name.
  [[nodiscard]] std::string hide(std::string_view text) const;
  /// Whether this is the whole value of a private setting of that name.
  [[nodiscard]] bool has(std::string_view name, const std::string& value) const;

 private:
  using Marks = std::vector<bool>;  ///< for each byte of a text, whether it is hidden
  /// The punctuation that touches a word within the values.
  struct Edges {
    std::string before;
    std::string after;
  };

  void learn_words(std::string_view value, bool skips_escapes);
  void learn_literal(std::string_view part);
  [[nodiscard]] bool is_harmless(const std::string& word) const;
  [[nodiscard]] bool is_telling(const std::string& word) const;
  [[nodiscard]] bool is_list_of_names(std::string_view value) const;
  void mark_words(std::string_view text, bool skips_escapes, Marks& marks) const;
  void mark_edges(std::string_view text, std::size_t begin, std::size_t end, const std::string& first,
                  const std::string& last, Marks& marks) const;
  void mark_named(std::string_view text, Marks& marks) const;

  PrivateValues values_;
  std::unordered_set<std::string> common_;        ///< words that tell nothing; like all words here, in lower case
  std::unordered_map<std::string, Edges> words_;  ///< of the values
  std::unordered_set<std::string> pairs_;         ///< "first second", of neighbours in a value
  std::unordered_set<std::string> pieces_;        ///< of long words, which may be cut or joined to others
  std::set<std::string> literals_;                ///< parts of values that their words would not give away
};

}  // namespace duet::cli
