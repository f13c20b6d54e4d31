// SPDX-License-Identifier: Apache-2.0
// See file_steps.hpp.
#include "daemon/execd/rollout/file_steps.hpp"

#include <algorithm>
#include <functional>

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "daemon/execd/rollout/file_swap.hpp"
#include "daemon/execd/rollout/file_targets.hpp"
#include "platform/process/durable_directory.hpp"
#include "platform/process/replaced_files.hpp"

namespace duet::execd {

namespace {

/// Each file has a record of four lines and the old content. The name of the first record tells the stage of all, so
/// that record is written last and removed first.
constexpr const char* stage_trying = "rollout-trying";
constexpr const char* stage_tried = "rollout-tried";
/// Follows the digest. The number of the directories that were made for the file comes next, if there are any.
constexpr std::string_view added_mark = " added";
/// "CHANGE SHA256..." of the last roll-out that this node has decided.
constexpr const char* last_decision = "decided-rollout";
constexpr const char* record_directory = "duet-execd";

std::string content_digest(std::string_view content) {
  return to_hex(sha256(as_bytes(content)));
}

/// Absent if there is no such file.
Result<std::optional<SecretText>> present_content(const std::string& path) {
  auto read = read_without_links(path);
  if (read) return std::optional{SecretText{std::move(*read)}};
  if (read.error().code == Errc::not_found) return std::nullopt;
  return std::unexpected{read.error()};
}

/// Empty if there is no such file.
Result<std::string> digest_of_file(const std::string& path) {
  return present_content(path).transform(
      [](const auto& content) { return content ? content_digest(content->view()) : ""; });
}

/// Returns what it has done, for people.
Result<std::string> write_target(const std::string& path, const std::optional<SecretText>& old,
                                 const SecretText& content) {
  if (!old) {
    DUET_TRY(make_directories(std::filesystem::path{path}.parent_path()));
    return add_file(path, content.view()).transform([&] { return "added " + path; });
  }
  if (*old == content) return "already has " + path;
  return swap_file(path, content.view()).transform([&] { return "replaced " + path; });
}

std::string mark_of_added(const std::filesystem::path& path) {
  const std::size_t directories = missing_directories(path.parent_path()).size();
  return std::string{added_mark} + (directories == 0 ? "" : formatted(" {}", directories));
}

FileSurvey places_of_files(const ReadinessList& list, const std::vector<std::string>& names) {
  FileSurvey survey;
  for (const std::string& name : names) {
    const bool is_line = std::ranges::any_of(
        list.places, [&](const FilePlace& place) { return place.kind == PlaceKind::line && place.name == name; });
    survey.places.push_back({name, list.files.at(name), is_line ? PlaceKind::line : PlaceKind::typed});
  }
  return survey;
}

std::string record_name(const char* stage, std::size_t index) {
  return index == 0 ? stage : formatted("rollout-part-{}", index);
}

Result<void> remove_records(const std::string& lib_directory, const char* stage) {
  const auto directory = DurableDirectory::open(lib_directory, record_directory);
  auto removed = directory ? directory->remove(stage) : std::unexpected{directory.error()};
  for (std::size_t index = 1; removed && index < ListedContent::files_max; ++index)
    static_cast<void>(directory->remove(record_name(stage, index)));  // without the first, it is ignored
  return removed;
}

std::vector<std::string> decided_digests(const std::string& lib_directory, const std::string& change) {
  const auto directory = DurableDirectory::open(lib_directory, record_directory);
  const std::vector<std::string> words =
      split_at_blanks(directory ? directory->read(last_decision, 1024).value_or("") : "");
  if (words.empty() || words.front() != change) return {};
  return {words.begin() + 1, words.end()};
}

/// If this fails, the digests of the files tell the same until the next roll-out.
void note_decision(const DurableDirectory& directory, std::string change, const std::vector<ListedContent>& files) {
  for (const ListedContent& file : files) change += ' ' + content_digest(file.content.view());
  static_cast<void>(directory.write(last_decision, change, 0600));
}

template <class File>
std::vector<std::string> names_of_files(const std::vector<File>& files) {
  std::vector<std::string> names;
  names.reserve(files.size());
  for (const File& file : files) names.push_back(file.name);
  return names;
}

Result<StepReport> unless_doubted(StepReport report, const std::vector<ObjectId>& guarded) {
  const auto doubt = std::ranges::find_first_of(report.doubts, guarded, {}, &RolloutDoubt::resource);
  if (doubt == report.doubts.end()) return report;
  return stopped_at(doubt->text);
}

}  // namespace

Result<FileState> FileSteps::take(const ChangeFile& order) {
  if (order.step == FileStep::supply) return supply({order.name, order.content});
  // A roll-out that has begun must be able to end, even if the list has changed.
  if (order.step == FileStep::keep || order.step == FileStep::restore || order.step == FileStep::owe)
    return conclude(order).transform([] { return FileState{}; });
  if (order.step == FileStep::note_lag)
    return record_.set_lag(order.change, order.name, order.lag).transform([] { return FileState{}; });
  if (order.step == FileStep::read_owed) return FileState{true, DUET_TRY(record_.content(order.change, order.name))};
  const bool only_looks = order.step == FileStep::drop;
  if (only_looks && tested_ && tested_->change == order.change) tested_.reset();
  const std::vector<std::string> names = names_of_files(listed_contents(order));
  const auto list = DUET_TRY(only_looks ? list_naming(list_path_, names) : list_allowing(list_path_, names));
  const auto report = DUET_TRY(step(order, list));
  FileState state{true, report.words, {}, {}, report.doubts};
  state.doubts.resize(std::min(state.doubts.size(), RolloutDoubt::doubts_max));
  for (const std::string& name : names) {
    state.digests.push_back(DUET_TRY(digest_of_file(list.files.at(name))));
  }
  // The first node must keep that roll-out, although this one has gone on alone since. It is owed only what followed.
  if (auto decided = only_looks ? decided_digests(lib_directory_, order.change) : std::vector<std::string>{};
      decided.size() == names.size())
    state.digests = std::move(decided);
  state.sha256 = state.digests.front();
  if (only_looks) state.survey = places_of_files(list, names);
  return state;
}

Result<void> FileSteps::conclude(const ChangeFile& order) {
  const Records records = records_of(stage_tried);
  const bool owes = order.step == FileStep::owe;
  const bool takes_any = owes && order.change == no_change;
  if (records.empty() || (records.front().change != order.change && !takes_any))
    return owes && !takes_any ? fail(Errc::busy, "the roll-out was interrupted", "", "try again") : Result<void>{};
  // The record of the debt decides a roll-out that this node makes alone.
  if (is_owed(records.front().change)) return keep(stage_tried);
  if (order.step == FileStep::restore) return undo(stage_tried);
  DUET_TRY(owes ? owe(records) : Result<void>{});
  return keep(stage_tried);
}

Result<void> FileSteps::owe(const Records& records) {
  std::vector<WrittenFile> files;
  for (const Record& record : records) {
    const auto content = DUET_TRY(present_content(record.path));
    if (!content || content_digest(content->view()) != record.sha256) continue;  // edited since its trial
    std::string base = record.is_added ? "" : content_digest(record.old.view());
    // The file was edited in place, so what it has replaced says nothing about the other node.
    if (base == record.sha256)
      base = users_.digest_on_peer(record.path, read_list_and_places(list_path_).value_or(ReadinessList{}).places);
    files.push_back({record.name, record.sha256, *content, {base}});
  }
  return record_.owe(records.front().change, files);
}

bool FileSteps::is_owed(const std::string& change) const {
  return std::ranges::contains(record_.entries(), change, &RolloutEntry::change);
}

std::string FileSteps::owed() const {
  RolloutEntries entries = record_.entries();
  std::erase_if(entries, std::not_fn(&RolloutEntry::is_owed));
  return rollout_entries_text(entries);
}

Result<StepReport> FileSteps::step(const ChangeFile& order, const ReadinessList& list) {
  if (order.step == FileStep::drop) return restore_untried().transform([] { return StepReport{}; });
  if (!unfinished().empty()) {
    return fail(Errc::busy, "an earlier roll-out has not ended on this node",
                "it ends by itself once both nodes answer", "duet status");
  }
  if (order.step != FileStep::test) return install(order, list);
  const bool may_install = order.change != no_change;
  if (may_install) tested_.reset();
  const std::vector<ListedContent> files = listed_contents(order);
  for (const ListedContent& file : files) {
    DUET_TRY(check_target(list, file));
  }
  StepReport report = DUET_TRY(users_.test(list, files));
  // After the tests, which tell of a key that was given in place of its certificate.
  for (const ListedContent& file : files) DUET_TRY(check_readers(list.files.at(file.name), file.content.view()));
  if (may_install) tested_ = order;
  return report;
}

Result<StepReport> FileSteps::install(const ChangeFile& order, const ReadinessList& list) {
  if (!tested_ || tested_->change != order.change ||
      names_of_files(listed_contents(*tested_)) != names_of_files(listed_contents(order)))
    return fail(Errc::busy, "the roll-out was interrupted, or another one has begun", "", "try again");
  const std::vector<ListedContent> files = listed_contents(*std::exchange(tested_, std::nullopt));
  const auto directory = DUET_TRY(DurableDirectory::make(lib_directory_, record_directory, 0700));
  std::vector<std::optional<SecretText>> olds;
  for (const ListedContent& file : files) {
    DUET_TRY(check_target(list, file));
    olds.push_back(DUET_TRY(present_content(list.files.at(file.name))));
  }
  Result<void> done;
  for (std::size_t index = files.size(); done && index-- > 0;) {
    const ListedContent& file = files[index];
    const std::optional<SecretText>& old = olds[index];
    std::string head =
        formatted("{}\n{}{}\n{}\n{}\n", order.change, content_digest(file.content.view()),
                  old ? "" : mark_of_added(list.files.at(file.name)), file.name, list.files.at(file.name));
    const SecretText record{std::move(head.append(old ? old->view() : ""))};
    done = directory.write(record_name(stage_trying, index), record.view(), 0600);
  }
  std::vector<std::string> words;
  for (std::size_t index = 0; done && index < files.size(); ++index) {
    const auto written = write_target(list.files.at(files[index].name), olds[index], files[index].content);
    done = written.transform([&](const std::string& said) { words.push_back(said); });
  }
  auto report = done ? users_.reload(list, names_of_files(files), true) : std::unexpected{done.error()};
  if (report) report = unless_doubted(std::move(*report), order.guarded);
  if (report) {
    done = order.step == FileStep::install_first ? directory.rename(stage_trying, stage_tried) : keep(stage_trying);
    if (done && order.step == FileStep::install_last) note_decision(directory, order.change, files);
    if (done) return StepReport{formatted("{}{}", join(words, ", "), report->words), report->doubts};
    report = std::unexpected{done.error()};
  }
  if (const auto undone = undo(stage_trying); !undone) {
    report.error().what += "; then " + undone.error().what;
    if (!undone.error().fix.empty()) report.error().fix = undone.error().fix;
  }
  return report;
}

Result<FileState> FileSteps::supply(const ListedContent& file) {
  const auto list = DUET_TRY(list_allowing(list_path_, {file.name}, true));
  const std::filesystem::path path = list.files.at(file.name);
  DUET_TRY(check_target(list, file));
  const auto old = DUET_TRY(present_content(path));
  const std::string digest = content_digest(file.content.view());
  if (old && *old != file.content) {
    const auto directory = DUET_TRY(DurableDirectory::make(lib_directory_, record_directory, 0700));
    DUET_TRY(keep_replaced_files(directory.path(), {{file.name, digest, old->view()}}));
  }
  return write_target(path, old, file.content).transform([&](const std::string& said) {
    return FileState{true, said, digest, {digest}};
  });
}

Result<void> FileSteps::keep(const char* stage) {
  const Records records = records_of(stage);
  std::vector<ReplacedContent> replaced;
  std::vector<WrittenFile> written;
  for (const Record& record : records) {
    written.push_back({record.name, record.sha256});
    if (!record.is_added && content_digest(record.old.view()) != record.sha256)
      replaced.push_back({record.name, record.sha256, record.old.view()});
  }
  DUET_TRY(keep_replaced_files(lib_directory_ + '/' + record_directory, replaced));
  if (!records.empty() && !is_owed(records.front().change)) {
    DUET_TRY(record_.note(written));
  }
  return remove_records(lib_directory_, stage);
}

/// A file that an administrator has changed since the roll-out stays as it is.
Result<void> FileSteps::put_back(const Records& records) {
  for (const Record& record : records) {
    const auto digest = digest_of_file(record.path);
    if (!digest && digest.error().code == Errc::backend) return std::unexpected{digest.error()};
    if (digest != record.sha256 || (!record.is_added && digest == content_digest(record.old.view()))) continue;
    DUET_TRY(record.is_added ? remove_file(record.path) : swap_file(record.path, record.old.view()));
  }
  for (const Record& record : records)
    remove_empty_directories(std::filesystem::path{record.path}.parent_path(), record.directories);
  return {};
}

Result<void> FileSteps::undo(const char* stage) {
  const Records records = records_of(stage);
  if (records.empty()) return {};
  DUET_TRY(put_back(records));
  ReadinessList list = read_list_and_places(list_path_).value_or(ReadinessList{});
  for (const Record& record : records) add_target(list, record.name, record.path);
  const auto reloaded = users_.reload(list, names_of_files(records), false);
  // While duetd is away the record stays, so that the reload follows later.
  if (reloaded || reloaded.error().code != Errc::busy) {
    DUET_TRY(remove_records(lib_directory_, stage));
  }
  return reloaded.transform([](const StepReport& /*report*/) {});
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
    for (const Record& record : records) marker += formatted(" {} {}", record.sha256, record.name);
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
    if (const std::size_t mark = record.sha256.find(added_mark); mark != std::string::npos) {
      record.is_added = true;
      record.directories =
          parse_number<std::size_t>(trimmed(record.sha256.substr(mark + added_mark.size()))).value_or(0);
      record.sha256.resize(mark);
    }
    record.old = rest;
    records.push_back(std::move(record));
  }
  return records;
}

}  // namespace duet::execd
