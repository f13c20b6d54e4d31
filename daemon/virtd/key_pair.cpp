// SPDX-License-Identifier: Apache-2.0
// See key_pair.hpp.
#include "daemon/virtd/key_pair.hpp"

#include <fcntl.h>
#include <sys/file.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "core/xvm/secret.hpp"

namespace duet::virtd {

namespace {

/// Two at a time, and the first to end would forget the key that the nodes get from the second. Who asks the node for
/// us holds it, too: if we are killed, the nodes may still be changing.
Result<UniqueFd> take_turn(const std::string& path) {
  UniqueFd fd{::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600)};
  if (!fd) return fail(Errc::storage, path, std::strerror(errno));
  if (flock(fd.get(), LOCK_EX | LOCK_NB) == 0) return fd;
  return fail(Errc::busy, "the key of this host", "another 'duet-virtd setup' is changing it",
              "run the command again when it has finished");
}

}  // namespace

std::string former_key_of(const std::string& path) {
  return path + ".former";
}

Result<KeyPair> KeyPair::open(const std::string& path) {
  const std::filesystem::path file{path};
  const std::filesystem::path folder = file.parent_path();
  auto directory = DUET_TRY(DurableDirectory::make(folder.parent_path().string(), folder.filename().string(), 0755));
  auto turn = DUET_TRY(take_turn(path + ".lock"));
  const std::string name = file.filename().string();
  return KeyPair{std::move(directory), std::move(turn), name, former_key_of(name)};
}

Result<SecretText> KeyPair::read(const std::string& name) const {
  auto content = directory_.read(name, xvm::key_bytes_max);
  if (!content && content.error().code == Errc::not_found) return SecretText{};
  if (!content) return std::unexpected{content.error()};
  return SecretText{std::move(*content)};
}

Result<KeyPair::Taken> KeyPair::accept(const SecretText& key) const {
  const auto present = read(name_);
  const auto former = read(former_);
  if (!present) return std::unexpected{present.error()};
  if (!former) return std::unexpected{former.error()};
  const bool replacing = !former->empty() && !(*former == *present);
  // Who wrote it may have been killed before it started the daemon again.
  if (key == *present) return replacing ? Taken::added : Taken::known;
  if (key == *former) return Taken::known;
  if (replacing) {
    // Which of the two the nodes have is known to them alone.
    return fail(Errc::refused, "the key of this host is being replaced already",
                "the host already accepts an old and a new key and cannot add a third",
                "finish the replacement first; on a node: duet stonith key distribute HOST");
  }
  if (!present->empty()) {
    DUET_TRY(directory_.keep(name_, former_));
  }
  DUET_TRY(directory_.write(name_, key.view(), 0600));
  return Taken::added;
}

Result<bool> KeyPair::settle_on(const SecretText& key) const {
  const auto former = DUET_TRY(read(former_));
  if (former.empty()) return false;
  const auto present = DUET_TRY(read(name_));
  DUET_TRY(present == key ? directory_.remove(former_) : directory_.rename(former_, name_));
  return true;
}

}  // namespace duet::virtd
