// SPDX-License-Identifier: Apache-2.0
// See key_privacy.hpp.
#include "daemon/execd/common/key_privacy.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <optional>
#include <system_error>

#include "core/base/digest.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/wipe.hpp"
#include "core/message/machine.hpp"
#include "core/model/config/virt_agent.hpp"
#include "core/xvm/agent_options.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/process/listing.hpp"

namespace duet::execd {

namespace {

bool is_open_to_others(const struct stat& file) {
  return S_ISREG(file.st_mode) && (file.st_uid != geteuid() || (file.st_mode & (S_IRWXG | S_IRWXO)) != 0);
}

UniqueFd open_key_file(const std::filesystem::path& path) {
  return UniqueFd{open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK | O_NOFOLLOW)};
}

/// Of the bytes that the agents use. Empty for a file without any.
std::optional<Sha256> key_digest_of(const UniqueFd& file) {
  std::string bytes(file_size_max(FileKind::fence_key), '\0');
  const ssize_t size = pread(file.get(), bytes.data(), bytes.size(), 0);
  const Sha256 digest = sha256(as_bytes(bytes));
  wipe(bytes);
  return size > 0 ? std::optional{digest} : std::nullopt;
}

/// With a `digest`, only a file with that content is closed.
void close_if_open(const std::filesystem::path& path, const std::optional<Sha256>& digest,
                   std::vector<std::string>& lines) {
  struct stat found {};
  if (lstat(path.c_str(), &found) != 0 || !is_open_to_others(found)) return;  // opening a device has effects
  const UniqueFd file = open_key_file(path);
  if (!file || fstat(file.get(), &found) != 0 || !is_open_to_others(found)) return;
  if (digest && key_digest_of(file) != digest) return;
  const bool closed =
      fchown(file.get(), geteuid(), getegid()) == 0 && fchmod(file.get(), found.st_mode & (S_IRUSR | S_IWUSR)) == 0;
  const std::string result =
      closed ? "now only root can read it. If another user may have read it: duet stonith key rotate HOST"
             : "it cannot be closed: " + std::generic_category().message(errno);
  lines.push_back(formatted("the fence key {} had mode {:04o} and owner {}; {}", escape_line(path.string(), 200),
                            found.st_mode & ALLPERMS, found.st_uid, result));
}

/// Whether a success of the call shows that a host has the same key.
bool proves_key(const RunFenceAgent& order) {
  const auto value = [&](const char* name) {
    const auto found = order.parameters.find(name);
    return found == order.parameters.end() ? std::string{} : found->second;
  };
  const std::string input = formatted("action={}\nauth={}\nhash={}\n", order.action, value("auth"), value("hash"));
  const xvm::AgentOptions options = xvm::read_stdin(input).options;
  return may_reach_duet_virtd({"", order.agent, order.parameters, {}, {}}) && options.needs_key() &&
         xvm::operation_of(options.action);
}

}  // namespace

std::vector<std::string> close_key(const std::string& path) {
  const std::filesystem::path key{path};
  std::vector<std::string> lines;
  struct stat entry {};
  std::error_code error;
  // Another user's link could lead to any file of the system.
  const bool follows = lstat(key.c_str(), &entry) == 0 && S_ISLNK(entry.st_mode) && entry.st_uid == geteuid();
  const std::filesystem::path target = follows ? std::filesystem::canonical(key, error) : key;
  close_if_open(target, std::nullopt, lines);
  const auto digest = key_digest_of(open_key_file(target));
  for (const auto& file : Listing{key.parent_path()}) {
    if (file.path() == key) continue;
    const bool is_version =
        key.extension() == ".key" && file.path().filename().string().starts_with(key.filename().string());
    if (is_version || digest) close_if_open(file.path(), is_version ? std::nullopt : digest, lines);
  }
  return lines;
}

KeyPrivacy::KeyPrivacy(Loop& loop, const std::string& etc) : loop_{loop}, default_key_{etc + "/cluster/fence_xvm.key"} {
  close_soon(default_key_);
}

void KeyPrivacy::close_soon(const std::string& path) {
  static auto* const worker = new WorkerPool{1, 16};  // never taken down, because its thread may hang
  // If the queue is full, the device's next check tries again.
  static_cast<void>(worker->run([&loop = loop_, path] {
    for (const std::string& line : close_key(path)) loop.post([line] { log::write(log::Level::warning, line); });
  }));
}

void KeyPrivacy::agent_begins(const RunFenceAgent& order) {
  unproven_.erase(order.run);  // of an earlier duetd, whose runs have ended without a report
  if (!is_virt_agent(order.agent)) return;
  close_soon(default_key_);
  const auto own = order.parameters.find("key_file");
  if (own == order.parameters.end() || own->second == default_key_ || !own->second.starts_with('/')) return;
  const std::filesystem::path path{own->second};
  if (path.extension() == ".key" || path.parent_path() == std::filesystem::path{default_key_}.parent_path()) {
    close_soon(own->second);
  } else if (proves_key(order)) {
    unproven_[order.run] = own->second;
  }
}

void KeyPrivacy::agent_ended(const RunEnded& ended) {
  const auto run = unproven_.extract(ended.run);
  if (run && ended.outcome.status == OpStatus::done && ended.outcome.exit_code == 0) close_soon(run.mapped());
}

}  // namespace duet::execd
