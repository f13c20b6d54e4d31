// SPDX-License-Identifier: Apache-2.0
// A header (magic, digest of the key), then slots; unused ones are zeros. A slot has its place by its number.
#include "daemon/virtd/replay_file.hpp"

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "core/base/digest.hpp"
#include "core/base/text.hpp"

namespace duet::virtd {

using fencehost::replay_slot_bytes;
using fencehost::replay_slots;
using fencehost::ReplaySlot;

namespace {

constexpr std::size_t header_bytes = 64;
constexpr std::uint64_t magic = 0x315941'4C50'4552ULL;  // "REPLAY1" read as a little-endian number

constexpr std::size_t size_of(std::size_t slots) {
  return header_bytes + slots * replay_slot_bytes;
}

std::size_t place_of(const ReplaySlot& slot, std::size_t slots) {
  return size_of(static_cast<std::size_t>((slot.number - 1) % slots));
}

Error replay_error(const std::string& what) {
  return Error{Errc::storage, what, std::strerror(errno)};
}

Bytes header_for(ByteView key) {
  ByteWriter out;
  out.put_le(magic);
  out.put(sha256(key));
  Bytes bytes = out.take();
  bytes.resize(header_bytes);
  return bytes;
}

/// The name tells keys apart; the header in the file makes sure.
std::string path_for(const std::string& folder, ByteView key) {
  return folder + "/replay-" + to_hex(ByteView{sha256(key)}.first(8));
}

bool write_all(int fd, ByteView bytes, std::size_t at) {
  return pwrite(fd, bytes.data(), bytes.size(), static_cast<off_t>(at)) == static_cast<ssize_t>(bytes.size());
}

/// Opens a file of so many slots under this key. Its room is taken at once: a disk that becomes full later takes
/// nothing from it.
Result<UniqueFd> open_slots(const std::string& path, ByteView key, std::size_t slots) {
  UniqueFd fd{::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600)};
  if (!fd) return std::unexpected{replay_error(path)};
  struct stat about {};
  if (fstat(fd.get(), &about) != 0) return std::unexpected{replay_error(path)};
  if (!S_ISREG(about.st_mode) || about.st_uid != geteuid() || (about.st_mode & 077) != 0) {
    return fail(Errc::not_permitted, path, "it must be a regular file that only this user can access", "remove it");
  }
  if (flock(fd.get(), LOCK_EX | LOCK_NB) != 0) {
    return fail(Errc::busy, path, "another duet-virtd uses it", "give each its own --state-directory");
  }
  const Bytes header = header_for(key);
  Bytes found(header_bytes);
  const ssize_t got = pread(fd.get(), found.data(), found.size(), 0);
  if (got < 0) return std::unexpected{replay_error(path)};
  const auto size = static_cast<off_t>(size_of(slots));
  const bool ours = static_cast<std::size_t>(got) == header_bytes && found == header;
  if (ours && about.st_size == size && about.st_blocks * 512 >= size) return fd;
  if (!ours && ftruncate(fd.get(), 0) != 0) return std::unexpected{replay_error(path)};
  if (const int error = posix_fallocate(fd.get(), 0, size); error != 0) {
    return fail(Errc::storage, path, std::strerror(error),
                "its disk needs room for " + std::to_string(size) + " bytes");
  }
  if (ours) return fd;
  // Last: a file whose making was broken off has none, and is made again.
  if (!write_all(fd.get(), header, 0) || fsync(fd.get()) != 0) return std::unexpected{replay_error(path)};
  return fd;
}

}  // namespace

Result<ReplayFile> ReplayFile::open(const std::string& folder, ByteView key) {
  auto fd = DUET_TRY(open_slots(path_for(folder, key), key, replay_slots));
  return ReplayFile{std::move(fd)};
}

Result<void> ReplayFile::load(fencehost::ReplayMemory& memory) {
  Bytes block(4096 * replay_slot_bytes);
  for (std::size_t at = header_bytes; at < size_of(replay_slots);) {
    const ssize_t read = pread(fd_.get(), block.data(), block.size(), static_cast<off_t>(at));
    if (read < 0) return std::unexpected{replay_error("replay memory")};
    const auto size = static_cast<std::size_t>(read);
    for (std::size_t i = 0; i + replay_slot_bytes <= size; i += replay_slot_bytes) {
      const auto slot = fencehost::decode_slot(ByteView{block}.subspan(i, replay_slot_bytes));
      if (slot) memory.restore(*slot);
    }
    if (size < block.size()) break;
    at += size;
  }
  return {};
}

Result<void> ReplayFile::write(const std::vector<ReplaySlot>& slots) {
  for (const ReplaySlot& slot : slots) {
    if (!write_all(fd_.get(), fencehost::encode_slot(slot), place_of(slot, replay_slots))) {
      return std::unexpected{replay_error("replay memory")};
    }
  }
  if (fdatasync(fd_.get()) != 0) return std::unexpected{replay_error("replay memory")};
  return {};
}

Result<ReplayRing> ReplayRing::open(const std::string& folder, ByteView key) {
  const std::string path = path_for(folder, key);
  auto fd = DUET_TRY(open_slots(path, key, replay_ring_slots));
  struct statfs where {};
  if (fstatfs(fd.get(), &where) != 0) return std::unexpected{replay_error(path)};
  const bool in_memory = where.f_type == TMPFS_MAGIC || where.f_type == RAMFS_MAGIC;
  void* mapped = mmap(nullptr, size_of(replay_ring_slots), PROT_READ | PROT_WRITE, MAP_SHARED, fd.get(), 0);
  if (mapped == MAP_FAILED) return std::unexpected{replay_error(path)};
  // Not allowed to everybody; without it the pages might have to come back from swap first.
  static_cast<void>(mlock(mapped, size_of(replay_ring_slots)));
  return ReplayRing{std::move(fd), static_cast<std::uint8_t*>(mapped), in_memory};
}

ReplayRing::ReplayRing(ReplayRing&& other) noexcept
    : fd_{std::move(other.fd_)}, bytes_{std::exchange(other.bytes_, nullptr)}, in_memory_{other.in_memory_} {}

ReplayRing::~ReplayRing() {
  if (bytes_ != nullptr) munmap(bytes_, size_of(replay_ring_slots));
}

std::vector<ReplaySlot> ReplayRing::slots() const {
  std::vector<ReplaySlot> found;
  for (std::size_t i = 0; i < replay_ring_slots; ++i) {
    const auto slot = fencehost::decode_slot(ByteView{bytes_ + size_of(i), replay_slot_bytes});
    if (slot) found.push_back(*slot);
  }
  return found;
}

void ReplayRing::put(const ReplaySlot& slot) {
  const Bytes bytes = fencehost::encode_slot(slot);
  std::copy(bytes.begin(), bytes.end(), bytes_ + place_of(slot, replay_ring_slots));
}

}  // namespace duet::virtd
