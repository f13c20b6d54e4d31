// SPDX-License-Identifier: Apache-2.0
// See keepalived_setup.hpp. The record has one value on each line, in the order of its fields.
#include "daemon/execd/machine/keepalived_setup.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/keepalived/expansion.hpp"
#include "core/keepalived/permits.hpp"
#include "platform/listed/keepalived_files.hpp"
#include "platform/listed/list.hpp"
#include "platform/listed/script.hpp"
#include "platform/process/durable_directory.hpp"

namespace duet::execd {

namespace {

constexpr const char* take_over_record = "keepalived-take-over";
constexpr auto stage_words = std::to_array<std::string_view>({"untouched", "begun", "halted", "returning", "returned"});
constexpr std::string_view permit_mark = "  # from keepalived.conf, until a hand-back";

Result<DurableDirectory> open_record_directory(const Settings& settings) {
  return DurableDirectory::make(settings.lib_directory, "duet-execd", 0700);
}

Result<std::string> read_roots_conf(const std::string& path) {
  const auto real = DUET_TRY(follow_roots_links(path));
  return read_roots_file(real);
}

mode_t mode_of_file(const std::string& path) {
  struct stat found {};
  return stat(path.c_str(), &found) == 0 ? found.st_mode & 0777U : 0644U;
}

/// The options of a command line as getopt_long(3) sees them, with the values of `-f`, `-i` and `-s`.
std::vector<std::pair<std::string, std::string>> keepalived_options(const std::vector<std::string>& words) {
  constexpr auto long_with_value = std::to_array<std::string_view>({"--use-file", "--config-id", "--namespace"});
  constexpr std::string_view letters_with_value = "fisprcbSAugMt";
  std::vector<std::pair<std::string, std::string>> options;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const std::string& word = words[i];
    const auto next = [&] { return i + 1 < words.size() ? words[++i] : ""; };
    if (word.starts_with("--")) {
      const std::size_t equals = word.find('=');
      const bool takes_next = std::ranges::contains(long_with_value, word);
      options.emplace_back(word.substr(0, equals), takes_next ? next() : word.substr(equals + 1));
      continue;
    }
    for (std::size_t at = 1; word.starts_with('-') && at < word.size(); ++at) {
      options.emplace_back(std::string{'-', word[at]}, word.substr(at + 1));
      if (!letters_with_value.contains(word[at])) continue;
      if (options.back().second.empty() && letters_with_value.find(word[at]) < 3) options.back().second = next();
      break;
    }
  }
  return options;
}

std::string without_auth_pass(std::string_view text) {
  constexpr std::string_view keyword = "auth_pass";
  std::string kept;
  for (std::size_t at = 0; (at = text.find(keyword)) != std::string_view::npos;) {
    kept += text.substr(0, at + keyword.size());
    text.remove_prefix(at + keyword.size());
    if (!text.starts_with(' ') && !text.starts_with('\t')) continue;
    text = trimmed_front(text, " \t");
    text.remove_prefix(std::min(text.size(), text.find_first_of(" \t\r\n")));
    kept += " ***";
  }
  return kept.append(text);
}

/// With stars for `word` wherever it is a whole value.
std::string without_word(std::string_view text, std::string_view word) {
  constexpr std::string_view separators = " \t\r\n=,(){}\"";
  std::string kept;
  for (std::size_t at = 0; (at = text.find(word)) != std::string_view::npos;) {
    kept += text.substr(0, at);
    text.remove_prefix(at + word.size());
    const bool is_whole =
        (kept.empty() || separators.contains(kept.back())) && (text.empty() || separators.contains(text[0]));
    kept += is_whole ? "***" : word;
  }
  return kept.append(text);
}

struct ExpandedConf {
  std::set<std::string> passwords;
  std::vector<std::string> other_lines;
};

ExpandedConf expanded_conf(const std::vector<keepalived::File>& files, std::string_view node) {
  const keepalived::FindFiles find = keepalived::among(files);
  keepalived::Sources sources{files.front(), find};
  keepalived::Findings ignored;
  ExpandedConf result;
  for (keepalived::Line& line : keepalived::expand(sources, node, ignored).value_or({})) {
    const auto words = split_at_blanks(line.text);
    if (words.size() < 2 || words[0] != "auth_pass") {
      result.other_lines.push_back(std::move(line.text));
    } else if (const std::string_view password = trimmed(words[1], "\""); !password.empty()) {
      result.passwords.emplace(password);
    }
  }
  return result;
}

}  // namespace

Result<KeepalivedRecord> read_keepalived_record(const Settings& settings) {
  const auto directory = DUET_TRY(open_record_directory(settings));
  if (!directory.has(take_over_record)) return KeepalivedRecord{};
  const std::string text = DUET_TRY(directory.read(take_over_record, listed_file_max));
  const auto lines = split_keeping_empty(text, '\n');
  const auto stage = lines.size() < 4 ? stage_words.end() : std::ranges::find(stage_words, lines[0]);
  if (stage == stage_words.end()) {
    return fail(Errc::storage, formatted("{}/{} is damaged", directory.path(), take_over_record));
  }
  return KeepalivedRecord{static_cast<KeepalivedStage>(stage - stage_words.begin()), std::string{lines[1]},
                          std::string{lines[2]}, lines[3] == "enabled"};
}

Result<void> write_keepalived_record(const Settings& settings, const KeepalivedRecord& record) {
  const std::string text = formatted("{}\n{}\n{}\n{}\n", stage_words.at(std::to_underlying(record.stage)), record.path,
                                     record.config_id, record.was_enabled ? "enabled" : "disabled");
  const auto directory = DUET_TRY(open_record_directory(settings));
  return directory.write(take_over_record, text, 0600);
}

Result<void> take_keepalived_arguments(const std::vector<std::string>& words, KeepalivedRecord& record) {
  for (const auto& [option, value] : keepalived_options(words)) {
    // A unit's working directory is /.
    if (option == "-f" || option == "--use-file") record.path = value.starts_with('/') ? value : "/" + value;
    if (option == "-i" || option == "--config-id") record.config_id = value;
    if (option == "-s" || option == "--namespace" || option == "-C" || option == "--check") {
      return fail(Errc::refused, "keepalived runs with the option " + option,
                  "it does not manage the addresses of this machine's own network then");
    }
  }
  return {};
}

Result<keepalived::Conf> read_own_keepalived_conf(const KeepalivedRecord& record) {
  const keepalived::File main{record.path, DUET_TRY(read_roots_conf(record.path))};
  auto conf = DUET_TRY(keepalived::read_conf(main, record.config_id, find_keepalived_files));
  for (const keepalived::File& file : configuration_files(conf)) {
    const std::string text = DUET_TRY(read_roots_conf(file.path));
    if (text != file.text) return fail(Errc::busy, escape_line(file.path, 200) + " is being changed", "", "try again");
  }
  return conf;
}

std::vector<keepalived::File> configuration_files(const keepalived::Conf& conf) {
  const keepalived::FindFiles find = keepalived::among(conf.files);
  keepalived::Sources sources{conf.files.front(), find};
  keepalived::Findings ignored;
  static_cast<void>(keepalived::expand(sources, conf.node, ignored));  // read_conf() has had its errors
  auto files = sources.files();
  std::erase_if(files, [](const keepalived::File& file) { return file.path.empty(); });
  return files;
}

std::vector<keepalived::File> without_passwords(const keepalived::Conf& conf) {
  const ExpandedConf whole = expanded_conf(conf.files, conf.node);
  std::vector<keepalived::File> files = conf.files;
  for (const std::string& password : whole.passwords) {
    auto hidden = files;
    for (keepalived::File& file : hidden) file.text = without_word(file.text, password);
    // A password such as "51" may also be the value of another setting, which must stay.
    if (expanded_conf(hidden, conf.node).other_lines == whole.other_lines) files = std::move(hidden);
  }
  for (keepalived::File& file : files) file.text = without_auth_pass(file.text);
  return files;
}

Result<void> check_keepalived_scripts(const keepalived::Conf& conf) {
  const auto list = DUET_TRY(parse_readiness_list(join(keepalived::permit_lines(conf), "\n")));
  for (const auto& [name, script] : list.scripts) {
    if (const auto runnable = prepare_script(script); !runnable) {
      Error error = runnable.error();
      error.what = "the cluster could not run a script of keepalived.conf: " + error.what;
      return std::unexpected{std::move(error)};
    }
  }
  return {};
}

Result<void> permit_keepalived_scripts(const Settings& settings, const std::vector<std::string>& lines,
                                       const std::string& source) {
  const std::string path = settings.etc_directory + "/duet/readiness.conf";
  auto before = read_roots_file(path);
  if (!before && before.error().code == Errc::not_found) before = "";
  DUET_TRY(before);
  if (lines.empty() && !before->contains(permit_mark)) return {};
  auto own = split_keeping_empty(*before, '\n');
  std::erase_if(own, [](std::string_view line) { return line.contains(permit_mark); });
  std::string text = own.empty() ? "" : join(own, "\n") + "\n";
  for (const std::string& line : lines) {
    if (!std::ranges::contains(own, line)) text += formatted("{}{}\n", line, permit_mark);
  }
  if (const auto list = parse_readiness_list(text); !list && !lines.empty()) {
    return fail(Errc::invalid_config, "the scripts of keepalived.conf cannot be added to " + path, list.error().what,
                "correct that file; if it has the name of one of these scripts already, rename that line");
  }
  const auto directory = DUET_TRY(DurableDirectory::make(settings.etc_directory, "duet", 0755));
  if (text.empty()) return directory.remove("readiness.conf");
  return directory.write("readiness.conf", text, mode_of_file(path) & (mode_of_file(source) | 0600U));
}

}  // namespace duet::execd
