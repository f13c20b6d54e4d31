// SPDX-License-Identifier: Apache-2.0
// See file_steps.hpp.
#include "daemon/execd/rollout/file_steps.hpp"

#include <fmt/core.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/base/digest.hpp"
#include "daemon/execd/rollout/file_swap.hpp"
#include "platform/process/durable_directory.hpp"
#include "platform/process/replaced_files.hpp"

namespace duet::execd {

namespace {

/// Each file has a record of four lines and the old content. The name of the first record tells the stage of all, so
/// that record is written last and removed first.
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

std::string record_name(const char* stage, std::size_t index) {
  return index == 0 ? stage : fmt::format("rollout-part-{}", index);
}

Result<void> remove_records(const std::string& lib_directory, const char* stage) {
  const auto directory = DurableDirectory::open(lib_directory, record_directory);
  auto removed = directory ? directory->remove(stage) : tl::unexpected{directory.error()};
  for (std::size_t index = 1; removed && index < ListedContent::files_max; ++index)
    static_cast<void>(directory->remove(record_name(stage, index)));  // without the first, it is ignored
  return removed;
}

template <class File>
std::vector<std::string> names_of_files(const std::vector<File>& files) {
  std::vector<std::string> names;
  names.reserve(files.size());
  for (const File& file : files) names.push_back(file.name);
  return names;
}

/// The list, if it allows all of these files to be replaced.
Result<ReadinessList> list_allowing(const std::string& list_path, const std::vector<std::string>& names) {
  auto list = read_readiness_list(list_path);
  if (!list && list.error().code != Errc::not_found) return list;
  std::set<std::filesystem::path> paths;
  for (const std::string& name : names) {
    if (!list || !list->replaceable.contains(name)) {
      return fail(Errc::refused, fmt::format("{} does not allow the file {} to be replaced", list_path, name), "",
                  fmt::format("it needs this line on both nodes: file {} {} replaceable", name,
                              list && list->files.contains(name) ? list->files.at(name) : "PATH"));
    }
    if (!paths.insert(std::filesystem::path{list->files.at(name)}.lexically_normal()).second)
      return fail(Errc::refused, "the roll-out has two contents for " + list->files.at(name), "",
                  "name each file once");
  }
  return list;
}

Result<StepReport> unless_doubted(StepReport report, const std::vector<ObjectId>& guarded) {
  const auto doubt = std::ranges::find_first_of(report.doubts, guarded, {}, &RolloutDoubt::resource);
  if (doubt == report.doubts.end()) return report;
  return stopped_at(doubt->text);
}

}  // namespace

Result<FileState> FileSteps::take(const ChangeFile& order) {
  // A roll-out that has begun must be able to end, even if the list has changed.
  if (order.step == FileStep::keep || order.step == FileStep::restore) {
    const Records records = records_of(stage_tried);
    if (records.empty() || records.front().change != order.change) return FileState{};
    return (order.step == FileStep::keep ? keep(stage_tried) : undo(stage_tried)).map([] { return FileState{}; });
  }
  if (order.step == FileStep::drop && tested_ && tested_->change == order.change) tested_.reset();
  const std::vector<std::string> names = names_of_files(listed_contents(order));
  const auto list = list_allowing(list_path_, names);
  const auto report = list ? step(order, *list) : tl::unexpected{list.error()};
  if (!report) return tl::unexpected{report.error()};
  FileState state{true, report->words, {}, {}, report->doubts};
  state.doubts.resize(std::min(state.doubts.size(), RolloutDoubt::doubts_max));
  for (const std::string& name : names) {
    const auto digest = digest_of_file(list->files.at(name));
    if (!digest) return tl::unexpected{digest.error()};
    state.digests.push_back(*digest);
  }
  state.sha256 = state.digests.front();
  return state;
}

Result<StepReport> FileSteps::step(const ChangeFile& order, const ReadinessList& list) {
  if (order.step == FileStep::drop) return restore_untried().map([] { return StepReport{}; });
  if (!unfinished().empty()) {
    return fail(Errc::busy, "an earlier roll-out has not ended on this node",
                "it ends by itself once both nodes answer", "duet status");
  }
  if (order.step != FileStep::test) return install(order, list);
  tested_.reset();
  const std::vector<ListedContent> files = listed_contents(order);
  for (const ListedContent& file : files) {
    auto present = digest_of_file(list.files.at(file.name));
    if (present) continue;
    present.error().why = "a roll-out replaces only a regular file that exists, and follows no link";
    present.error().fix = "on both nodes, give the service such a file, and list its path in " + list_path_;
    return tl::unexpected{present.error()};
  }
  auto report = users_.test(list, files);
  if (report) tested_ = order;
  return report;
}

Result<StepReport> FileSteps::install(const ChangeFile& order, const ReadinessList& list) {
  if (!tested_ || tested_->change != order.change || file_names_text(*tested_) != file_names_text(order))
    return fail(Errc::busy, "the roll-out was interrupted, or another one has begun", "", "try again");
  const std::vector<ListedContent> files = listed_contents(*std::exchange(tested_, std::nullopt));
  const auto directory = DurableDirectory::make(lib_directory_, record_directory, 0700);
  if (!directory) return tl::unexpected{directory.error()};
  std::vector<bool> changes(files.size());
  Result<void> done;
  for (std::size_t index = files.size(); done && index-- > 0;) {
    const ListedContent& file = files[index];
    const std::string& path = list.files.at(file.name);
    auto read = read_without_links(path);
    if (!read) return tl::unexpected{read.error()};
    const SecretText old{std::move(*read)};
    changes[index] = old != file.content;
    std::string head =
        fmt::format("{}\n{}\n{}\n{}\n", order.change, content_digest(file.content.view()), file.name, path);
    const SecretText record{std::move(head.append(old.view()))};
    done = directory->write(record_name(stage_trying, index), record.view(), 0600);
  }
  std::vector<std::string> words;
  for (std::size_t index = 0; done && index < files.size(); ++index) {
    const std::string& path = list.files.at(files[index].name);
    if (changes[index]) done = swap_file(path, files[index].content.view());
    words.push_back((changes[index] ? "replaced " : "already has ") + path);
  }
  auto report = done ? users_.reload(list, names_of_files(files), true) : tl::unexpected{done.error()};
  if (report) report = unless_doubted(std::move(*report), order.guarded);
  if (report) {
    done = order.step == FileStep::install_first ? directory->rename(stage_trying, stage_tried) : keep(stage_trying);
    if (done) return StepReport{fmt::format("{}{}", fmt::join(words, ", "), report->words), report->doubts};
    report = tl::unexpected{done.error()};
  }
  if (const auto undone = undo(stage_trying); !undone) {
    report.error().what += "; then " + undone.error().what;
    if (!undone.error().fix.empty()) report.error().fix = undone.error().fix;
  }
  return report;
}

Result<void> FileSteps::keep(const char* stage) {
  const Records records = records_of(stage);
  std::vector<ReplacedContent> replaced;
  for (const Record& record : records) {
    if (content_digest(record.old.view()) != record.sha256)
      replaced.push_back({record.name, record.sha256, record.old.view()});
  }
  if (auto kept = keep_replaced_files(lib_directory_ + '/' + record_directory, replaced); !kept) return kept;
  return remove_records(lib_directory_, stage);
}

/// A file that an administrator has changed since the roll-out stays as it is.
Result<void> FileSteps::put_back(const Records& records) {
  for (const Record& record : records) {
    const auto digest = digest_of_file(record.path);
    if (!digest && digest.error().code == Errc::backend) return tl::unexpected{digest.error()};
    if (digest != record.sha256 || digest == content_digest(record.old.view())) continue;
    if (auto swapped = swap_file(record.path, record.old.view()); !swapped) return swapped;
  }
  return {};
}

Result<void> FileSteps::undo(const char* stage) {
  const Records records = records_of(stage);
  if (records.empty()) return {};
  if (auto back = put_back(records); !back) return back;
  const auto reloaded =
      users_.reload(read_readiness_list(list_path_).value_or(ReadinessList{}), names_of_files(records), false);
  // While duetd is away the record stays, so that the reload follows later.
  if (reloaded || reloaded.error().code != Errc::busy) {
    if (auto removed = remove_records(lib_directory_, stage); !removed) return removed;
  }
  return reloaded.map([](const StepReport& /*report*/) {});
}

Result<void> FileSteps::restore_untried() {
  return put_back(records_of(stage_trying));
}

Result<void> FileSteps::end_untried() {
  return undo(stage_trying);
}

std::string FileSteps::unfinished() const {
  for (const char* stage : {stage_trying, stage_tried}) {
    const Records records = records_of(stage);
    if (records.empty()) continue;
    std::string marker = records.front().change;
    for (const Record& record : records) marker += fmt::format(" {} {}", record.sha256, record.name);
    return marker;
  }
  return {};
}

FileSteps::Records FileSteps::records_of(const char* stage) const {
  const auto directory = DurableDirectory::open(lib_directory_, record_directory);
  Records records;
  while (directory && records.size() < ListedContent::files_max) {
    const SecretText content{directory->read(record_name(stage, records.size()), 2 * listed_file_max).value_or("")};
    std::string_view rest = content.view();
    Record record;
    for (std::string* line : {&record.change, &record.sha256, &record.name, &record.path}) {
      const std::size_t end = rest.find('\n');
      if (end == std::string_view::npos) return records;
      *line = rest.substr(0, end);
      rest.remove_prefix(end + 1);
    }
    if (!records.empty() && record.change != records.front().change) break;
    record.old = rest;
    records.push_back(std::move(record));
  }
  return records;
}

}  // namespace duet::execd
