// SPDX-License-Identifier: Apache-2.0
// FileSteps: one node's part in the roll-out of one or several files (docs/internals/adr/0050-planned-work.md).
//
//   test -> install: "trying" -> the service passes -> on the first node: "tried" -> keep, owe or restore
//                       `-> the service fails, or the process ends -> the old file is restored, an added one removed
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/message/machine.hpp"
#include "platform/listed/list.hpp"
#include "platform/listed/rolled_out.hpp"

namespace duet::execd {

/// What a step that has succeeded tells people.
struct StepReport {
  std::string words = {};
  std::vector<RolloutDoubt> doubts = {};
};

/// The services that read listed files. An error has text from a file only in `why`, which readers do not get.
class FileUsers {
 public:
  virtual ~FileUsers() = default;
  virtual Result<StepReport> test(const ReadinessList& list, const std::vector<ListedContent>& files) = 0;
  /// Reloads the services that run here; with `checked`, also waits until they have proven to work with the files.
  /// Error busy: the services are not known at the moment.
  virtual Result<StepReport> reload(const ReadinessList& list, const std::vector<std::string>& names, bool checked) = 0;
  /// The digest that the other node has last reported of the file; empty if none is known.
  virtual std::string digest_on_peer(const std::string& /*path*/, const FilePlaces& /*places*/) { return {}; }
};

/// Every call blocks; one thread at a time.
class FileSteps {
 public:
  FileSteps(std::string list_path, std::string lib_directory, FileUsers& users)
      : list_path_{std::move(list_path)}, lib_directory_{std::move(lib_directory)}, users_{users} {}

  [[nodiscard]] Result<FileState> take(const ChangeFile& order);
  /// Restores a file that was on trial when the last process ended. Call it before any service starts.
  [[nodiscard]] Result<void> restore_untried();
  /// Restores the old version of a rolled-out file whose trial was interrupted, and reloads the services that use it.
  [[nodiscard]] Result<void> end_untried();
  /// The content for unfinished_rollout_file; empty if no roll-out is unfinished here.
  [[nodiscard]] std::string unfinished() const;
  /// The content for owed_files_file.
  [[nodiscard]] std::string owed() const;

 private:
  struct Record {
    std::string change = {};
    std::string sha256 = {};  ///< of the new content
    std::string name = {};
    std::string path = {};
    SecretText old = {};
    bool is_added = false;        ///< there was no old file
    std::size_t directories = 0;  ///< that were made for it
  };
  using Records = std::vector<Record>;  ///< one for each file

  [[nodiscard]] Result<StepReport> step(const ChangeFile& order, const ReadinessList& list);
  [[nodiscard]] Result<StepReport> install(const ChangeFile& order, const ReadinessList& list);
  [[nodiscard]] Result<FileState> supply(const ListedContent& file);
  [[nodiscard]] Result<void> conclude(const ChangeFile& order);
  [[nodiscard]] Result<void> owe(const Records& records);
  [[nodiscard]] bool is_owed(const std::string& change) const;
  [[nodiscard]] Result<void> keep(const char* stage);
  [[nodiscard]] Result<void> undo(const char* stage);
  [[nodiscard]] static Result<void> put_back(const Records& records);
  [[nodiscard]] Records records_of(const char* stage) const;

  std::string list_path_;
  std::string lib_directory_;
  FileUsers& users_;
  RolloutRecord record_{lib_directory_};
  std::optional<ChangeFile> tested_;
};

}  // namespace duet::execd
