// SPDX-License-Identifier: Apache-2.0
// See block_device.hpp.
#include "platform/process/block_device.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <vector>

#include "core/base/concat.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/process/read_file.hpp"

namespace duet {

namespace {

struct alignas(4096) DirectBlock {
  std::array<char, 4096> bytes;
};

std::unexpected<Error> disk_failure(const std::string& path) {
  const int number = errno;
  if (number == EBUSY) return fail(Errc::busy, path + " is in use", "it is mounted, or part of a volume or an array");
  const Errc code = number == ENOENT ? Errc::not_found : number == EACCES ? Errc::not_permitted : Errc::storage;
  return fail(code, path + " cannot be read", std::strerror(number));
}

bool read_direct(const UniqueFd& disk, std::uint64_t at, std::size_t length, std::string& out) {
  std::vector<DirectBlock> blocks(length / sizeof(DirectBlock) + 1);
  if (pread(disk.get(), blocks.data(), length, static_cast<off_t>(at)) != static_cast<ssize_t>(length)) return false;
  out.assign(reinterpret_cast<const char*>(blocks.data()), length);
  return true;
}

}  // namespace

Result<DiskEnds> read_disk_ends(const std::string& path, std::size_t length, bool exclusive) {
  // Check the file type first: if the path is a watchdog device, merely opening it would arm the watchdog.
  struct stat status {};
  if (stat(path.c_str(), &status) != 0) return disk_failure(path);
  if (!S_ISBLK(status.st_mode)) return fail(Errc::invalid_argument, path + " is not a block device");
  const UniqueFd disk{open(path.c_str(), O_RDONLY | O_DIRECT | O_CLOEXEC | (exclusive ? O_EXCL : 0))};
  const off_t size = disk ? lseek(disk.get(), 0, SEEK_END) : -1;
  if (size < 0) return disk_failure(path);
  DiskEnds ends{static_cast<std::uint64_t>(size), {}, {}};
  length = std::min<std::uint64_t>(length, ends.size);
  errno = EIO;  // a short read sets no errno
  if (!read_direct(disk, 0, length, ends.front) || !read_direct(disk, ends.size - length, length, ends.back)) {
    return disk_failure(path);
  }
  return ends;
}

bool is_read_only_disk(const std::string& path) {
  struct stat status {};
  if (stat(path.c_str(), &status) != 0 || !S_ISBLK(status.st_mode)) return false;
  return read_file(concat("/sys/dev/block/", major(status.st_rdev), ':', minor(status.st_rdev), "/ro")) == "1\n";
}

}  // namespace duet
