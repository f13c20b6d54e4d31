// SPDX-License-Identifier: Apache-2.0
// See file_check.hpp.
#include "daemon/execd/common/file_check.hpp"

#include <algorithm>

#include "core/model/config/corosync_crypto.hpp"
#include "core/setup/corosync_guard.hpp"
#include "core/setup/corosync_tree.hpp"
#include "core/xvm/secret.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

/// 1024 bits: corosync refuses a shorter key.
constexpr std::size_t corosync_key_min = 128;

Result<void> refuse(const char* what, std::string why) {
  return fail(Errc::invalid_config, std::string{what} + " was not installed", std::move(why));
}

/// Where corosync's default is to encrypt nothing, a file that leaves it to that is a mistake, not a choice (V22).
Result<void> check_corosync_conf(std::string_view text) {
  const auto conf = DUET_TRY(setup::read_conf(text));
  DUET_TRY(setup::check_installable(conf));
  const std::string* const transport = setup::find_option(conf, "totem.transport");
  if (transport != nullptr && *transport != "knet") return {};  // the others cannot encrypt
  const auto value_of = [&](const char* option) {
    const std::string* const value = setup::find_option(conf, option);
    return value == nullptr ? std::nullopt : std::optional{*value};
  };
  const auto is_enforced = [] {
    constexpr std::size_t program_max = 16UL * 1024 * 1024;
    return has_enforced_encryption(read_file(corosync_program, program_max).value_or(""));
  };
  if (corosync_crypto(value_of, is_enforced).encrypted()) return {};
  for (const char* option : {"totem.crypto_cipher", "totem.crypto_hash"}) {
    if (setup::find_option(conf, option) == nullptr) {
      return refuse("corosync.conf", std::string{option} + " is missing; to disable it, set it to 'none' explicitly");
    }
  }
  return {};
}

Result<void> check_corosync_key(std::string_view key) {
  if (key.size() < corosync_key_min) {
    return refuse("corosync's key", "it has " + std::to_string(key.size()) + " bytes, corosync requires at least " +
                                        std::to_string(corosync_key_min));
  }
  if (std::all_of(key.begin(), key.end(), [&](char byte) { return byte == key.front(); })) {
    return refuse("corosync's key", "all its bytes are the same");
  }
  return {};
}

Result<void> check_fence_key(std::string_view key) {
  const auto secret = xvm::Secret::from_file(as_bytes(key));
  return secret ? Result<void>{} : refuse("the fence key", secret.error().what);
}

}  // namespace

Result<void> check_content(const NodeFile& file) {
  switch (file.kind) {
    case FileKind::corosync_conf:
      return check_corosync_conf(file.content.view());
    case FileKind::corosync_key:
      return check_corosync_key(file.content.view());
    case FileKind::fence_key:
      return check_fence_key(file.content.view());
    case FileKind::agent_secrets:
      return refuse("the secrets file", "it can only be added to, not replaced");
  }
  return refuse("a file", "its type is unknown to this node");
}

}  // namespace duet::execd
