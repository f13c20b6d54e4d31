// SPDX-License-Identifier: Apache-2.0
// Who may read and write the key file, and what is said about it.
#include "agents/fence_xvm/key_file.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <charconv>

#include "core/base/concat.hpp"
#include "platform/keyfile/key_file.hpp"

namespace duet::xvm {

namespace {

std::string octal(mode_t mode) {
  std::array<char, 8> digits{'0'};
  const auto written = std::to_chars(digits.data() + 1, digits.data() + digits.size(), mode & 07777U, 8);
  return {digits.data(), written.ptr};
}

std::vector<std::string> judge(const std::string& path, const duet::KeyFile& key) {
  std::vector<std::string> warnings;
  if ((key.mode & (S_IRWXG | S_IRWXO)) != 0) {
    warnings.push_back(concat("users other than the owner can read the key file '", path, "' (mode ", octal(key.mode),
                              "); set its mode to 0600"));
  }
  if (key.owner != 0 && key.owner != ::geteuid()) {
    warnings.push_back(concat("the key file '", path, "' belongs to user ", key.owner));
  }
  if (key.secret.size() < key_bytes_good) {
    warnings.push_back(concat("the key in '", path, "' has only ", key.secret.size(), " bytes; ", key_bytes_max,
                              " random bytes are usual"));
  }
  return warnings;
}

}  // namespace

Result<KeyFile> read_key_file(const std::string& path) {
  auto key = duet::read_key_file(path);
  if (!key) return fail(key.error().code, concat("Invalid key file: '", path, "' (", key.error().why, ")"));
  if (others_may_write(*key)) {
    return fail(Errc::not_permitted,
                concat("Invalid key file: '", path, "' (users other than the owner can write to it, mode ",
                       octal(key->mode), ", so it cannot be trusted)"));
  }
  auto warnings = judge(path, *key);
  return KeyFile{std::move(key->secret), std::move(warnings)};
}

}  // namespace duet::xvm
