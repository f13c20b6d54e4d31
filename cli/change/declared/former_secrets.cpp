// SPDX-License-Identifier: Apache-2.0
// See former_secrets.hpp.
#include "cli/change/declared/former_secrets.hpp"

#include <algorithm>
#include <filesystem>

#include "cli/shell/files.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/message/secret_use.hpp"
#include "platform/process/listing.hpp"

namespace duet::cli {

namespace {

/// Looks in the copy of /etc/cluster beside the file, also in the earlier versions of duet-secrets. Empty if not found.
Outcome<std::string> secret_beside(const std::string& file, const std::string& reference) {
  if (file.empty() || file == "-") return std::string{};
  const auto folder = std::filesystem::path{file}.replace_filename("cluster");
  for (const auto& entry : Listing{folder}) {
    if (!entry.path().filename().string().starts_with("duet-secrets")) continue;
    auto saved = read_small_file(entry.path());
    if (!saved) return saved;
    if (const std::string_view value = secret_value(*saved, reference); !value.empty()) return std::string{value};
  }
  return std::string{};
}

/// What to put in place of the reference. Error 105: neither the node nor the backup has that secret.
Outcome<std::string> recover_secret(Shell& shell, bool dry_run, const std::string& file, const std::string& reference) {
  auto known = shell.keep_secret({{}, reference});
  if (known || known.error().code != Exit::not_found) return known;
  auto saved = secret_beside(file, reference);
  if (saved && saved->empty()) return known;
  if (!saved || dry_run) return saved;
  return shell.keep_secret({std::string_view{*saved}, reference});
}

}  // namespace

Outcome<void> recover_secrets(Shell& shell, const Invocation& call, const ClusterConfig& now, const std::string& file,
                              ClusterConfig& asked) {
  const SecretReferences in_use = references_of(now);
  if (shell.is_file() || std::ranges::includes(in_use, references_of(asked))) return {};
  ClusterConfig present = now;
  const auto present_values = parameters_by_place(present);
  for (const auto& [place, value] : parameters_by_place(asked)) {
    if (!is_secret_reference(*value) || in_use.contains(*value)) continue;
    auto recovered = recover_secret(shell, call.has("dry-run"), file, *value);
    if (recovered) {
      *value = std::move(*recovered);
      continue;
    }
    if (recovered.error().code != Exit::not_found) return std::unexpected(recovered.error());
    const std::string what = formatted("this node does not have the former secret of {}", escape_line(place, 200));
    const char* const fix = file.empty() ? "try the other node, or create that object again with its secret"
                                         : "put the backup's cluster/duet-secrets beside the file, or write the secret "
                                           "into the file (mode 0600)";
    const auto kept = present_values.find(place);
    if (kept == present_values.end()) return failure({.code = Exit::data, .what = what, .fix = fix});
    shell.warn(what + ", so the present one stays", file.empty() ? "set the secret again" : fix);
    *value = *kept->second;
  }
  return {};
}

}  // namespace duet::cli
