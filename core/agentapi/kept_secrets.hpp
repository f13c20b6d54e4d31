// SPDX-License-Identifier: Apache-2.0
// Secrets of agents' parameters, as each node keeps them for itself (replication.md 11): the configuration, its history
// and the messages of the cluster hold references only. The file has a line for each, the newest first: REFERENCE
// VALUE.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/secret_text.hpp"

namespace duet {

inline constexpr std::size_t secret_size_max = 512;  ///< bytes, as for the passwords of users

/// "secret:" and 32 lower-case hexadecimal digits. The digits are a random number: they tell nothing about the secret,
/// not even to one who tries all that it might be.
[[nodiscard]] bool is_secret_reference(std::string_view value);
[[nodiscard]] std::string secret_reference(const std::string& digits);

/// A line of the file. Error invalid_argument: the value has a line feed or a NUL, or is longer than 512 bytes.
[[nodiscard]] Result<SecretText> secret_line(std::string_view reference, std::string_view value);

using SecretReferences = std::set<std::string, std::less<>>;
/// As messages have them: one per line.
[[nodiscard]] std::string references_text(const SecretReferences& references);
/// The reference with which each line begins.
[[nodiscard]] SecretReferences references_in(std::string_view lines);

/// What the configurations of a node refer to.
struct SecretUse {
  SecretReferences present;                 ///< in force, or may come into force without another command
  std::vector<SecretReferences> past = {};  ///< the commits of the history, the newest first
};
/// Returns nothing if the use is unknown.
using AskSecretUse = std::function<std::optional<SecretUse>()>;

struct OfferedSecrets {
  std::string_view needed;      ///< lines that the sender uses, or is about to use; the newest first
  std::string_view spare = {};  ///< all its lines; new ones keep this order
  SecretReferences held = {};   ///< of changes on this node that are still to be committed
};

struct AddedSecrets {
  SecretText file;
  std::optional<Error> lack = {};  ///< a needed line found no room: limit, or busy if the use is unknown
};

/// `kept` with the offered lines that it lacks, in at most `limit` bytes. `ask_use` is called only if they do not all
/// fit. Then room goes to the present and held secrets, the needed ones, those of the past, and the rest, in that
/// order. No present or held line of `kept` is dropped, and none at all if the use is unknown.
/// Error malformed: an offered line is none.
[[nodiscard]] Result<AddedSecrets> add_secrets(std::string_view kept, const OfferedSecrets& offer, std::size_t limit,
                                               const AskSecretUse& ask_use);

/// The lines of `kept` that have one of the references.
[[nodiscard]] SecretText secrets_named(std::string_view kept, const SecretReferences& references);
/// Empty: it is not there; no value is.
[[nodiscard]] std::string_view secret_value(std::string_view kept, std::string_view reference);

/// What already refers to this value, so that the same password given again is no change; empty: nothing does.
[[nodiscard]] std::string reference_to(std::string_view kept, std::string_view value);
[[nodiscard]] std::vector<std::string> kept_values(std::string_view kept);

[[nodiscard]] bool refers_to_secret(const std::map<std::string, std::string>& parameters);
/// Puts the secrets in place of their references. Error not_found: it is not here; the parameter's name is in it.
[[nodiscard]] Result<void> reveal_secrets(std::map<std::string, std::string>& parameters, std::string_view kept);

}  // namespace duet
