// SPDX-License-Identifier: Apache-2.0
// See expansion.hpp.
#include "core/keepalived/expansion.hpp"

#include <algorithm>
#include <optional>
#include <span>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::keepalived {

namespace {

constexpr std::string_view blanks = " \t\f\v\r";
constexpr std::string_view name_characters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_";
constexpr const char* import_less = "import a smaller configuration, or look for a loop in it";

/// Only double quotes hide a comment character. Outside of them a backslash does, and is removed.
std::string without_comment(std::string_view line) {
  std::string kept;
  bool is_quoted = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const auto begins_comment = [&] { return !is_quoted && (line[i] == '#' || line[i] == '!'); };
    if (begins_comment()) break;
    if (line[i] == '"') is_quoted = !is_quoted;
    if (line[i] == '\\' && i + 1 < line.size()) {
      ++i;
      if (!begins_comment()) kept += '\\';
    }
    kept += line[i];
  }
  return std::string{trimmed(kept, blanks)};
}

std::string_view leading_name(std::string_view text) {
  if (text.empty() || (text[0] >= '0' && text[0] <= '9')) return {};
  return text.substr(0, text.find_first_not_of(name_characters));
}

/// `include NAME`, or a variant that only differs in what keepalived logs.
bool is_include(std::string_view line) {
  const std::size_t length = line.find_first_of(blanks);
  return line.starts_with("include") && (length == 7 || (length == 8 && std::string_view{"rmwba"}.contains(line[7])));
}

std::string directory_of(const std::string& path) {
  const std::size_t slash = path.rfind('/');
  return slash == std::string::npos ? "." : path.substr(0, slash);
}

/// As strtol(3) with base 0.
std::optional<std::int32_t> sequence_number(std::string_view text) {
  if (text.starts_with("0x") || text.starts_with("0X")) return parse_number<std::int32_t>(text.substr(2), 16);
  return parse_number<std::int32_t>(text, text.starts_with('0') ? 8 : 10);
}

std::vector<std::string> comma_list(std::string_view text) {
  std::vector<std::string> items;
  for (const std::string_view item : split_keeping_empty(text, ',')) items.emplace_back(trimmed(item, blanks));
  return items;
}

class Expander {
 public:
  Expander(Sources& sources, std::string_view node, Findings& findings)
      : sources_{sources}, id_{node.substr(0, node.find('.'))}, findings_{findings} {
    values_ = {{"_INSTANCE", {id_}}, {"_HASH", {"#"}}, {"_BANG", {"!"}}};
  }

  Result<void> take_file(const File& file, std::size_t depth) {
    std::string_view text = file.text;
    if (text.starts_with("\uFEFF")) text.remove_prefix(3);
    Place place{file.path};
    read_ += text.size();
    if (read_ > most_bytes) {
      return fail_at(place, Errc::limit, formatted("the files have more than {} MiB", most_bytes >> 20U), import_less);
    }
    if (text.contains('\0')) {
      return fail_at(place, Errc::invalid_argument, "it is binary data or UTF-16", "save the file as UTF-8");
    }
    const char line_end = text.contains('\n') ? '\n' : '\r';
    while (!text.empty()) {
      const std::string_view line = trimmed(text.substr(0, text.find(line_end)), blanks);
      text.remove_prefix(std::min(text.find(line_end), text.size() - 1) + 1);
      ++place.line;
      if (line.empty()) continued_.reset();
      if (const std::string kept = without_comment(line); !kept.empty()) DUET_TRY(take(place, kept, depth));
    }
    return {};
  }

  std::vector<Line> lines;

 private:
  Result<void> spend(const Place& place, std::size_t bytes) {
    spent_ += bytes;
    if (spent_ <= most_bytes) return {};
    return fail_at(place, Errc::limit, formatted("it expands to more than {} MiB", most_bytes >> 20U), import_less);
  }

  Result<void> take(const Place& place, std::string_view line, std::size_t depth) {
    DUET_TRY(spend(place, line.size() + 1));
    if (depth > most_depth) {
      return fail_at(place, Errc::limit,
                     formatted("includes, parameters and sequences are nested more than {} deep", most_depth),
                     "look for a file that includes itself, or a parameter that names itself");
    }
    if (line.size() > most_line_bytes) {
      return fail_at(place, Errc::limit, formatted("the line is longer than {} bytes", most_line_bytes),
                     "shorten it; keepalived cannot read it either");
    }
    if (continued_) {
      if (is_include(line)) {
        return fail_at(place, Errc::invalid_argument, "keepalived misreads an include within a parameter's definition",
                       "define a parameter with that file's lines instead");
      }
      add_to_definition(line);
      return {};
    }
    if (line.starts_with('@')) line = if_for_this_node(line);
    if (line.empty() || define(line)) return {};
    if (line.starts_with("~SEQ") || line.starts_with("~LST")) return repeat(place, line, depth);
    if (const auto replaced = substitute(place, line)) {
      for (const std::string& part : *replaced) DUET_TRY(take(place, trimmed(part, blanks), depth + 1));
      return {};
    }
    if (is_include(line)) return include(place, trimmed(line.substr(line.find_first_of(blanks)), blanks), depth);
    return emit(place, line);
  }

  /// The rest of a line with `@ID` or `@^ID`, or nothing. A lone `@` asks whether keepalived was started with an id.
  [[nodiscard]] std::string_view if_for_this_node(std::string_view line) const {
    const std::size_t end = line.find_first_of(blanks);
    if (end == std::string_view::npos) return {};
    const bool is_negated = line[1] == '^';
    const std::string_view id = line.substr(0, end).substr(is_negated ? 2 : 1);
    return (!id.empty() && id == id_) != is_negated ? trimmed(line.substr(end), blanks) : std::string_view{};
  }

  bool define(std::string_view line) {
    const std::string name{line.starts_with('$') ? leading_name(line.substr(1)) : ""};
    if (name.empty() || !line.substr(name.size() + 1).starts_with('=')) return false;
    values_[name].clear();
    continued_ = name;
    add_to_definition(line.substr(name.size() + 2));
    return true;
  }

  void add_to_definition(std::string_view line) {
    const bool goes_on = line.ends_with('\\');
    line = trimmed(line.substr(0, line.size() - (goes_on ? 1 : 0)), blanks);
    if (!line.empty()) values_[*continued_].emplace_back(line);
    if (!goes_on) continued_.reset();
  }

  /// The lines after one round of replacements; nothing if there was none. A parameter that is not defined stays.
  std::optional<std::vector<std::string>> substitute(const Place& place, std::string_view line) {
    std::vector<std::string> result(1);
    bool has_replaced = false;
    for (std::size_t at = 0; (at = line.find('$')) != std::string_view::npos;) {
      result.back() += line.substr(0, at);
      line.remove_prefix(at + 1);
      const bool has_brace = line.starts_with('{');
      const std::string name{leading_name(line.substr(has_brace ? 1 : 0))};
      const std::string_view after = line.substr(name.size() + (has_brace ? 1 : 0));
      if (name == "_PWD") values_[name] = {directory_of(place.file)};
      const auto value = values_.find(name);
      const bool ends =
          has_brace ? after.starts_with('}') : after.empty() || std::string_view{" \t,)"}.contains(after[0]);
      // A value of several lines must end its line.
      if (value == values_.end() || !ends || (value->second.size() > 1 && after.size() > (has_brace ? 1 : 0))) {
        result.back() += '$';
        continue;
      }
      if (!value->second.empty()) {
        result.back() += value->second.front();
        result.insert(result.end(), value->second.begin() + 1, value->second.end());
      }
      line = after.substr(has_brace ? 1 : 0);
      has_replaced = true;
    }
    if (!has_replaced) return std::nullopt;
    result.back() += line;
    return result;
  }

  using Rows = std::vector<std::vector<std::string>>;  ///< the names of the variables, then each round's values

  static std::optional<Rows> list_rows(std::string_view list) {
    Rows rows;
    if (trimmed(list, blanks).starts_with('{')) {
      for (const std::string_view row : split(trimmed(list, blanks), '}')) {
        rows.push_back(comma_list(trimmed_front(row, " \t,{")));
      }
    } else {
      for (const std::string& item : comma_list(list)) rows.push_back({item});
    }
    return rows.size() > 1 ? std::optional{rows} : std::nullopt;
  }

  /// At most one round more than most_lines, which is enough to break a limit.
  static std::optional<Rows> sequence_rows(std::string_view list, bool is_hex) {
    const std::vector<std::string> items = comma_list(list);
    if (items.size() < 2 || items.size() > 4) return std::nullopt;
    std::vector<std::int64_t> numbers;
    for (const std::string& item : std::span{items}.subspan(1)) {
      const auto number = sequence_number(item);
      if (!number) return std::nullopt;
      numbers.push_back(*number);
    }
    const std::int64_t last = numbers.back();
    const std::int64_t first = numbers.size() > 1 ? numbers.front() : last < 0 ? -1 : 1;
    const std::int64_t step = numbers.size() == 3 ? numbers[1] : first <= last ? 1 : -1;
    if (step == 0 || (first != last && (first < last) != (step > 0))) return std::nullopt;
    Rows rows{{items.front()}};
    for (std::int64_t n = first; (step > 0 ? n <= last : n >= last) && rows.size() <= most_lines + 1; n += step) {
      rows.push_back({is_hex ? formatted("{:x}", n) : std::to_string(n)});
    }
    return rows;
  }

  Result<void> repeat(const Place& place, std::string_view line, std::size_t depth) {
    const std::size_t open = line.find('(');
    const std::size_t close = line.find(')');
    std::optional<Rows> rows;
    if (open < close && close != std::string_view::npos) {
      const std::string_view list = line.substr(open + 1, close - open - 1);
      const auto replaced = substitute(place, list);
      rows = line[1] == 'L' ? list_rows(list) : sequence_rows(replaced ? replaced->front() : list, line[4] == 'x');
    }
    if (!rows) {
      return fail_at(place, Errc::invalid_argument, formatted("{} cannot be read", line.substr(0, 4)),
                     "write ~SEQ(NAME, FIRST, STEP, LAST) or ~LST(NAME, VALUE, ...)");
    }
    if (rows->size() > most_lines + 1) return too_many_lines(place);
    const std::vector<std::string>& names = rows->front();
    for (const auto& row : std::span{*rows}.subspan(1)) {
      DUET_TRY(spend(place, names.size()));
      for (std::size_t i = 0; i < names.size(); ++i) values_[names[i]] = {i < row.size() ? row[i] : ""};
      DUET_TRY(take(place, trimmed(line.substr(close + 1), blanks), depth + 1));
    }
    return {};
  }

  Result<void> include(const Place& place, std::string_view name, std::size_t depth) {
    const std::string pattern = name.starts_with('/') || !place.file.contains('/')
                                    ? std::string{name}
                                    : formatted("{}/{}", directory_of(place.file), name);
    const auto note = [&](Fate fate, std::string_view text) {
      findings_.push_back({fate, place, formatted("include {}: {}", name, text)});
    };
    DUET_TRY(count_line(place));
    const auto files = sources_.included(pattern);
    if (!files && files.error().code == Errc::limit) {
      return fail_at(place, Errc::limit, files.error().what, import_less);
    }
    if (!files) {
      note(Fate::lost, files.error().what);
    } else if (files->empty()) {
      note(Fate::no_effect, "no file matches");
    } else {
      note(Fate::carried_over, files->size() == 1 ? files->front().path : formatted("{} files", files->size()));
      DUET_TRY(spend(place, files->size()));
      for (const File& file : *files) DUET_TRY(take_file(file, depth + 1));
    }
    return {};
  }

  static std::unexpected<Error> too_many_lines(const Place& place) {
    return fail_at(place, Errc::limit, formatted("it expands to more than {} lines", most_lines), import_less);
  }

  Result<void> count_line(const Place& place) {
    if (++counted_ > most_lines) return too_many_lines(place);
    return {};
  }

  Result<void> emit(const Place& place, std::string_view line) {
    for (const std::string_view name : {"${_ENV", "${_RANDOM", "${_CONFIG_ID"}) {
      if (!line.contains(name)) continue;
      return fail_at(place, Errc::invalid_argument, formatted("only the running keepalived knows {}}}", name),
                     "write the value into the file");
    }
    while (!line.empty()) {
      std::size_t end = 0;
      for (bool is_quoted = false; end < line.size() && (is_quoted || (line[end] != '{' && line[end] != '}')); ++end) {
        if (line[end] == '"') is_quoted = !is_quoted;
      }
      end = std::max<std::size_t>(end, 1);
      DUET_TRY(count_line(place));
      lines.push_back({place, std::string{trimmed(line.substr(0, end), blanks)}});
      line = trimmed(line.substr(end), blanks);
    }
    return {};
  }

  Sources& sources_;
  std::string id_;
  Findings& findings_;
  std::map<std::string, std::vector<std::string>> values_;  ///< the lines of each parameter
  std::optional<std::string> continued_;                    ///< the parameter whose definition goes on
  std::size_t read_ = 0;
  std::size_t spent_ = 0;
  std::size_t counted_ = 0;
};

}  // namespace

Result<std::vector<File>> Sources::included(const std::string& pattern) {
  if (const auto known = included_.find(pattern); known != included_.end()) return known->second;
  auto found = find_(pattern);
  if (const auto files = found.value_or({}); std::ranges::any_of(files, &File::is_executable)) {
    found =
        fail(Errc::refused, formatted("keepalived skips {}, because it is executable. Delete it, or change its mode",
                                      std::ranges::find_if(files, &File::is_executable)->path));
  }
  if (!found) files_.push_back({.path = {}, .text = found.error().what, .pattern = pattern});
  for (const File& file : found.value_or({})) files_.push_back({file.path, file.text, pattern});
  if (files_.size() > most_files) return fail(Errc::limit, formatted("it includes more than {} files", most_files));
  return included_[pattern] = std::move(found);
}

std::string Sources::script(const std::string& path, std::string (*reduce)(std::string_view)) {
  if (const auto known = scripts_.find(path); known != scripts_.end()) return known->second;
  if (included_.contains(path) || scripts_.size() >= most_files || path.find_first_of("*?[{") != std::string::npos)
    return {};
  const auto found = find_(path);
  std::string text;
  if (found ? found->size() == 1 : found.error().code == Errc::limit) text = reduce(found ? found->front().text : "");
  if (!text.empty()) files_.push_back({path, text, path});
  return scripts_[path] = text;
}

FindFiles among(const std::vector<File>& files) {
  return [&files](const std::string& pattern) -> Result<std::vector<File>> {
    std::vector<File> found;
    for (const File& file : files) {
      if (file.pattern.empty() || file.pattern != pattern) continue;
      if (file.path.empty()) return fail(Errc::storage, file.text);
      found.push_back(file);
    }
    return found;
  };
}

Result<std::vector<Line>> expand(Sources& sources, std::string_view node, Findings& findings) {
  const File main = sources.files().front();
  Expander expander{sources, node, findings};
  DUET_TRY(expander.take_file(main, 0));
  return std::move(expander.lines);
}

std::unexpected<Error> fail_at(const Place& place, Errc code, std::string_view what, std::string fix) {
  return fail(code, escape_line(formatted("{}: {}", to_string(place), what), 500), {}, std::move(fix));
}

}  // namespace duet::keepalived
