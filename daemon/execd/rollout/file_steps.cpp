// SPDX-License-Identifier: Apache-2.0
// See file_steps.hpp.
#include "daemon/execd/rollout/file_steps.hpp"

#include <fmt/core.h>

#include "core/base/digest.hpp"
#include "daemon/execd/rollout/file_swap.hpp"
#include "platform/process/durable_directory.hpp"

namespace duet::execd {

namespace {

/// The record is one file, whose name tells the stage. It has four lines, and then the old content.
constexpr const char* stage_trying = "rollout-trying";
constexpr const char* stage_tried = "rollout-tried";
constexpr const char* record_directory = "duet-execd";

std::string content_digest(std::string_view content) {
  return to_hex(sha256(as_bytes(content)));
}

Result<std::string> digest_of_file(const std::string& path) {
  return read_without_links(path).map(
      [](std::string content) { return content_digest(SecretText{std::move(content)}.view()); });
}

Result<void> remove_record(const std::string& lib_directory, const char* stage) {
  const auto directory = DurableDirectory::open(lib_directory, record_directory);
  return directory ? directory->remove(stage) : tl::unexpected{directory.error()};
}

}  // namespace

Result<FileState> FileSteps::take(const ChangeFile& order) {
  // A roll-out that has begun must be able to end, even if the list has changed.
  if (order.step == FileStep::keep || order.step == FileStep::restore) {
    const auto record = record_of(stage_tried);
    if (!record || record->change != order.change) return FileState{};
    const auto ended = order.step == FileStep::keep ? remove_record(lib_directory_, stage_tried) : undo(stage_tried);
    return ended.map([] { return FileState{}; });
  }
  if (order.step == FileStep::drop && tested_ && tested_->change == order.change) tested_.reset();
  const auto list = read_readiness_list(list_path_);
  if (!list && list.error().code != Errc::not_found) return tl::unexpected{list.error()};
  if (!list || !list->replaceable.contains(order.name)) {
    return fail(Errc::refused, fmt::format("{} does not allow the file {} to be replaced", list_path_, order.name), "",
                fmt::format("it needs this line on both nodes: file {} {} replaceable", order.name,
                            list && list->files.contains(order.name) ? list->files.at(order.name) : "PATH"));
  }
  const auto words = step(order, *list);
  if (!words) return tl::unexpected{words.error()};
  return digest_of_file(list->files.at(order.name)).map([&](const std::string& digest) {
    return FileState{true, *words, digest};
  });
}

Result<std::string> FileSteps::step(const ChangeFile& order, const ReadinessList& list) {
  if (order.step == FileStep::drop) return restore_untried().map([] { return std::string{}; });
  if (!unfinished().empty()) {
    return fail(Errc::busy, "an earlier roll-out has not ended on this node",
                "it ends by itself once both nodes answer", "duet status");
  }
  if (order.step != FileStep::test) return install(order, list);
  tested_.reset();
  auto words = users_.test(list, order.name, order.content.view());
  if (words) tested_ = order;
  return words;
}

Result<std::string> FileSteps::install(const ChangeFile& order, const ReadinessList& list) {
  if (!tested_ || tested_->change != order.change || tested_->name != order.name)
    return fail(Errc::busy, "the roll-out was interrupted, or another one has begun", "", "try again");
  const SecretText content = std::exchange(tested_, std::nullopt)->content;
  const std::string& path = list.files.at(order.name);
  auto read = read_without_links(path);
  if (!read) return read;
  const SecretText old{std::move(*read)};
  const auto directory = DurableDirectory::make(lib_directory_, record_directory, 0700);
  if (!directory) return tl::unexpected{directory.error()};
  const SecretText record{
      fmt::format("{}\n{}\n{}\n{}\n", order.change, content_digest(content.view()), order.name, path)
          .append(old.view())};
  Result<void> done = directory->write(stage_trying, record.view(), 0600);
  if (done && old != content) done = swap_file(path, content.view());
  auto words = done ? users_.reload(list, order.name, true) : tl::unexpected{done.error()};
  if (words) {
    done = order.step == FileStep::install_first ? directory->rename(stage_trying, stage_tried)
                                                 : directory->remove(stage_trying);
    if (done) return fmt::format("{} {}{}", old == content ? "already has" : "replaced", path, *words);
    words = tl::unexpected{done.error()};
  }
  if (const auto undone = undo(stage_trying); !undone) words.error().what += "; then " + undone.error().what;
  return words;
}

/// A file that an administrator has changed since the roll-out stays as it is.
Result<void> FileSteps::put_back(const Record& record) {
  const auto digest = digest_of_file(record.path);
  if (!digest && digest.error().code == Errc::backend) return tl::unexpected{digest.error()};
  return digest == record.sha256 ? swap_file(record.path, record.old.view()) : Result<void>{};
}

Result<void> FileSteps::undo(const char* stage) {
  const auto record = record_of(stage);
  if (!record) return {};
  if (auto back = put_back(*record); !back) return back;
  const auto reloaded = users_.reload(read_readiness_list(list_path_).value_or(ReadinessList{}), record->name, false);
  // While duetd is away the record stays, so that the reload follows later.
  if (reloaded || reloaded.error().code != Errc::busy) {
    if (auto removed = remove_record(lib_directory_, stage); !removed) return removed;
  }
  return reloaded.map([](const std::string& /*words*/) {});
}

Result<void> FileSteps::restore_untried() {
  const auto record = record_of(stage_trying);
  return record ? put_back(*record) : Result<void>{};
}

Result<void> FileSteps::end_untried() {
  return undo(stage_trying);
}

std::string FileSteps::unfinished() const {
  for (const char* stage : {stage_trying, stage_tried}) {
    if (const auto record = record_of(stage))
      return fmt::format("{} {} {}", record->change, record->sha256, record->name);
  }
  return {};
}

std::optional<FileSteps::Record> FileSteps::record_of(const char* stage) const {
  const auto directory = DurableDirectory::open(lib_directory_, record_directory);
  const SecretText content{directory ? directory->read(stage, 2 * listed_file_max).value_or("") : ""};
  std::string_view rest = content.view();
  Record record;
  for (std::string* line : {&record.change, &record.sha256, &record.name, &record.path}) {
    const std::size_t end = rest.find('\n');
    if (end == std::string_view::npos) return std::nullopt;
    *line = rest.substr(0, end);
    rest.remove_prefix(end + 1);
  }
  record.old = rest;
  return record;
}

}  // namespace duet::execd
