// SPDX-License-Identifier: Apache-2.0
// See run_record.hpp. The file has the length of the content, its CRC-32C, and the content.
#include "platform/process/run_record.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "core/base/crc32c.hpp"
#include "core/base/invariant.hpp"

namespace duet {

Result<RunRecord> RunRecord::open(const std::string& directory, const std::string& name) {
  RunRecord record;
  if (directory.empty()) return record;
  const std::string path = directory + '/' + name;
  record.file_ = UniqueFd{::open(path.c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600)};
  if (record.file_ || unlink(path.c_str()) == 0 || errno == ENOENT) return record;
  return fail(Errc::storage, path, std::strerror(errno), "remove it");
}

Bytes RunRecord::peek(const std::string& path) {
  RunRecord record;
  record.file_ = UniqueFd{::open(path.c_str(), O_RDONLY | O_NOFOLLOW | O_CLOEXEC)};
  return record.load();
}

Bytes RunRecord::load() const {
  constexpr off_t size_max = 1 << 20;  // a thousand resource ids need 68 KB
  Bytes bytes(static_cast<std::size_t>(std::clamp<off_t>(lseek(file_.get(), 0, SEEK_END), 0, size_max)));
  if (pread(file_.get(), bytes.data(), bytes.size(), 0) != std::ssize(bytes)) return {};
  ByteReader in{bytes};
  const auto length = in.get_le<std::uint32_t>();
  const auto checksum = in.get_le<std::uint32_t>();
  const ByteView content = in.get(length);
  return in.ok() && crc32c(content) == checksum ? Bytes{content.begin(), content.end()} : Bytes{};
}

/// The write is in place, which needs neither a descriptor nor, as a rule, new space.
void RunRecord::store(ByteView content) {
  if (!file_) return;
  ByteWriter out;
  out.put_le(static_cast<std::uint32_t>(content.size()));
  out.put_le(crc32c(content));
  out.put(content);
  if (pwrite(file_.get(), out.bytes().data(), out.bytes().size(), 0) == std::ssize(out.bytes())) return;
  DUET_INVARIANT(ftruncate(file_.get(), 0) == 0);
}

}  // namespace duet
