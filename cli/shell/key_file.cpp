// SPDX-License-Identifier: Apache-2.0
// See key_file.hpp.
#include "cli/shell/key_file.hpp"

#include <fcntl.h>
#include <openssl/crypto.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/xvm/secret.hpp"
#include "platform/clock/random.hpp"
#include "platform/keyfile/key_file.hpp"
#include "platform/process/write_file.hpp"

namespace duet::cli {

namespace {

/// Wiped at its end.
struct KeyBytes {
  std::array<std::uint8_t, new_key_bytes> bytes{};
  KeyBytes() = default;
  KeyBytes(const KeyBytes&) = delete;
  KeyBytes& operator=(const KeyBytes&) = delete;
  ~KeyBytes() { OPENSSL_cleanse(bytes.data(), bytes.size()); }
};

std::unexpected<Failure> trouble(std::string_view what, const std::string& path, int error) {
  const bool refused = error == EACCES || error == EPERM || error == EROFS;
  const bool missing = error == ENOENT || error == ENOTDIR;
  const Exit code = refused ? Exit::not_permitted : (missing ? Exit::not_found : Exit::failed);
  return failure({.code = code,
                  .what = formatted("{} {}: {}", what, escape_line(path, 200), std::strerror(error)),
                  .fix = refused ? "run the command as root" : ""});
}

std::unexpected<Failure> no_key(const std::string& path, std::string_view why) {
  return failure({.code = Exit::invalid_config,
                  .what = formatted("{} does not contain a usable key", escape_line(path, 200)),
                  .why = std::string{why},
                  .fix = "duet stonith key generate --force"});
}

std::string directory_of(const std::string& path) {
  const auto slash = path.rfind('/');
  if (slash == std::string::npos) return ".";
  return slash == 0 ? "/" : path.substr(0, slash);
}

Outcome<void> make_directory(const std::string& path) {
  if (::mkdir(path.c_str(), 0700) == 0 || errno == EEXIST) return {};
  return trouble("cannot create the directory", path, errno);
}

std::unexpected<Failure> is_there(const std::string& path) {
  const auto facts = read_key_facts(path);
  return failure(
      {.code = Exit::exists,
       .what = formatted("{} exists", escape_line(path, 200)),
       .detail = {facts ? formatted("{} bytes, fingerprint {}", facts->bytes, facts->fingerprint) : facts.error().what},
       .why = "after the key is replaced, fencing fails until the host and both nodes have the new one",
       .fix = "to replace it: --force",
       .subject = path});
}

Outcome<KeyFacts> facts_of(const std::string& path, const KeyBytes& key, std::size_t size) {
  const auto secret = xvm::Secret::from_file(ByteView{key.bytes}.first(size));
  if (!secret) return no_key(path, secret.error().what);
  return KeyFacts{secret->size(), secret->fingerprint()};
}

}  // namespace

Outcome<KeyFacts> read_key_facts(const std::string& path) {
  const auto key = read_key_file(path);
  if (key) return KeyFacts{key->secret.size(), key->secret.fingerprint()};
  const Error& error = key.error();
  if (error.code == Errc::invalid_argument) return no_key(path, error.why);
  const bool refused = error.code == Errc::not_permitted;
  return failure(
      {.code = refused ? Exit::not_permitted : (error.code == Errc::not_found ? Exit::not_found : Exit::failed),
       .what = formatted("cannot read the key {}: {}", escape_line(path, 200), error.why),
       .fix = refused ? "run the command as root" : ""});
}

Outcome<void> check_key_path(const std::string& path, bool replace) {
  struct stat info {};
  const bool there = ::lstat(path.c_str(), &info) == 0;
  if (there && !replace) return is_there(path);
  if (there && !S_ISREG(info.st_mode)) {
    return failure({.what = formatted("{} is not a regular file", escape_line(path, 200)), .fix = "move it away"});
  }
  return {};
}

Outcome<KeyFacts> make_key_file(const std::string& path, bool replace) {
  DUET_TRY(check_key_path(path, replace));
  const std::string directory = directory_of(path);
  DUET_TRY(make_directory(directory));
  KeyBytes key;
  fill_random(key.bytes);
  const auto error =
      write_whole_file(AT_FDCWD, path, {reinterpret_cast<const char*>(key.bytes.data()), key.bytes.size()},
                       {.overwrite = replace, .draft = formatted("{}.new-{}", path, ::getpid())});
  if (error == std::errc::file_exists) return is_there(path);
  if (error) return trouble("cannot write", path, error.value());
  return facts_of(path, key, key.bytes.size());
}

}  // namespace duet::cli
