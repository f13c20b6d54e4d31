// SPDX-License-Identifier: Apache-2.0
// DurableDirectory: files that must survive a power cut whole, the old one or the new one (SEC-FILE 1, 2; V20). Each
// change is on the disk when its call returns, and is undone where it fails. Blocks as long as the disk does.
#pragma once

#include <sys/types.h>

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet {

/// Names are those of entries, without a slash. Errors: storage, with the reason, where nothing else is said.
class DurableDirectory {
 public:
  /// Opens `name` ("." is `base` itself) in the directory `base`; it may be no symbolic link and hold no slash.
  /// Errors: not_found, not_permitted (a link, no directory, or others may write in it), storage.
  [[nodiscard]] static Result<DurableDirectory> open(const std::string& base, const std::string& name);
  /// As open(), but makes it first if it is not there, with this mode.
  [[nodiscard]] static Result<DurableDirectory> make(const std::string& base, const std::string& name, mode_t mode);

  /// Replaces `name` by a file of the caller with exactly this content and mode; not readable for others before.
  [[nodiscard]] Result<void> write(const std::string& name, std::string_view content, mode_t mode) const;
  /// Error not_found: it is not there; not_permitted: it is no regular file; limit: it is longer.
  [[nodiscard]] Result<std::string> read(const std::string& name, std::size_t limit) const;
  [[nodiscard]] bool has(const std::string& name) const;
  /// In one step; `to` is replaced.
  [[nodiscard]] Result<void> rename(const std::string& from, const std::string& to) const;
  /// Gives the file a second name, in place of what has that name. If the file is not there, that one stays.
  [[nodiscard]] Result<void> keep(const std::string& name, const std::string& as) const;
  /// Done if there is none.
  [[nodiscard]] Result<void> remove(const std::string& name) const;
  /// Moves every entry into `target`. If that is another file system, files are copied there and directories stay.
  [[nodiscard]] Result<void> move_all(const DurableDirectory& target) const;

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  DurableDirectory(UniqueFd fd, std::string path) : fd_{std::move(fd)}, path_{std::move(path)} {}
  [[nodiscard]] Result<void> sync() const;
  [[nodiscard]] Result<std::vector<std::string>> entries() const;
  [[nodiscard]] Result<void> copy_away(const DurableDirectory& target, const std::string& name) const;
  [[nodiscard]] std::unexpected<Error> failed(const char* what, const std::string& name) const;

  UniqueFd fd_;
  std::string path_;
};

}  // namespace duet
