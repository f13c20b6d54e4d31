// SPDX-License-Identifier: Apache-2.0
// Reader, writer and look-up of the corosync.conf language.
#include "core/setup/corosync_tree.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::setup {

namespace {

using Kind = ConfEntry::Kind;

/// corosync also takes dots, slashes and colons. A dot would make another path of the name than its place in the tree:
/// "totem.token" outside of the section totem. Nobody needs that, and a check could miss it.
bool is_name(std::string_view text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
  });
}

/// No control characters: a NUL would hide the rest of the line from corosync, a line break would begin another one.
bool is_text(std::string_view text) {
  return std::none_of(text.begin(), text.end(),
                      [](char c) { return (static_cast<unsigned char>(c) < 0x20 && c != '\t') || c == 0x7F; });
}

class Reader {
 public:
  explicit Reader(std::string_view text) : rest_{text} {}

  /// Entries up to the end of the file, or up to and including the closing brace. `path` is that of `into`.
  Result<void> entries(ConfEntry& into, const std::string& path) {
    while (!rest_.empty()) {
      auto line = DUET_TRY(next_line());
      if (line.empty()) continue;
      if (line == "}") {
        if (path.empty()) return error("this closing brace has no matching section");
        return {};
      }
      DUET_TRY(entry(line, into, path));
    }
    if (path.empty()) return {};
    return error(
        formatted("the section '{}', which begins in line {}, is not closed: }} expected", into.name, into.line));
  }

 private:
  Result<std::string_view> next_line() {
    ++number_;
    const std::size_t end = rest_.find('\n');
    std::string_view line = rest_.substr(0, end);
    rest_.remove_prefix(end == std::string_view::npos ? rest_.size() : end + 1);
    if (line.size() > conf_line_max) {
      return error(formatted("the line has {} bytes, at most {}", line.size(), conf_line_max));
    }
    if (!line.empty() && line.back() == '\r') line.remove_suffix(1);
    if (!is_text(line)) return error("it contains a control character");
    return trimmed(line, " \t");
  }

  Result<void> entry(std::string_view line, ConfEntry& into, const std::string& path) {
    if (line.front() == '#') {
      into.entries.push_back(ConfEntry{.kind = Kind::comment, .name = std::string{line}, .line = number_});
      return {};
    }
    const std::size_t brace = line.find('{');
    const std::size_t colon = line.find(':');
    if (brace == std::string_view::npos && colon == std::string_view::npos) {
      return error(formatted("'{}' is neither 'name: value' nor 'name {{' nor '}}'", escape_line(line, 48)));
    }
    const bool opens = brace != std::string_view::npos;
    std::string_view name = trimmed(line.substr(0, opens ? brace : colon), " \t");
    if (opens && !name.empty() && name.back() == ':')
      name = trimmed(name.substr(0, name.size() - 1), " \t");  // "totem: {"
    const std::string_view value = trimmed(line.substr((opens ? brace : colon) + 1), " \t");
    if (!is_name(name)) {
      return error(formatted("'{}' is not a valid name: letters, digits, _ and - are allowed", escape_line(name, 48)));
    }
    if (opens && !value.empty()) return error("{ must be the last character on its line");
    const std::string full = path.empty() ? std::string{name} : formatted("{}.{}", path, name);
    if (full.size() > conf_path_max) return error("the full key name, including its sections, is too long");
    if (std::count(full.begin(), full.end(), '.') >= conf_depth_max) return error("sections are nested too deeply");
    into.entries.push_back(ConfEntry{.kind = opens ? Kind::section : Kind::option,
                                     .name = std::string{name},
                                     .value = std::string{value},
                                     .line = number_});
    return opens ? entries(into.entries.back(), full) : Result<void>{};
  }

  [[nodiscard]] std::unexpected<Error> error(std::string why) const {
    return fail(Errc::malformed, formatted("corosync.conf line {} cannot be read", number_), std::move(why));
  }

  std::string_view rest_;
  std::size_t number_ = 0;
};

/// The roomy form if it fits into a line of corosync, else without what is there for the eye.
void put_line(std::string& out, std::size_t depth, const std::string& roomy, const std::string& tight) {
  const std::string indent(4 * depth, ' ');
  const bool fits = indent.size() + roomy.size() <= conf_line_max;
  out += (fits ? indent + roomy : tight) + "\n";
}

Result<void> write_entries(const ConfEntry& section, std::size_t depth, std::string& out) {
  for (const ConfEntry& entry : section.entries) {
    const bool comment = entry.kind == Kind::comment;
    const bool good_name = comment ? entry.name.substr(0, 1) == "#" && is_text(entry.name) : is_name(entry.name);
    const bool good_value = is_text(entry.value) && entry.value.find('{') == std::string::npos;
    if (!good_name || !good_value || trimmed(entry.value, " \t") != entry.value ||
        trimmed(entry.name, " \t") != entry.name) {
      return fail(Errc::malformed,
                  formatted("'{}: {}' cannot be written into corosync.conf", escape_line(entry.name, 64),
                            escape_line(entry.value, 64)),
                  "a value cannot contain an opening brace or a line break, or begin or end with a blank");
    }
    if (comment) {
      put_line(out, depth, entry.name, entry.name);
    } else if (entry.kind == Kind::option) {
      const std::string tight = entry.name + ":" + entry.value;
      put_line(out, depth, entry.value.empty() ? tight : entry.name + ": " + entry.value, tight);
    } else {
      put_line(out, depth, entry.name + " {", entry.name + "{");
      DUET_TRY(write_entries(entry, depth + 1, out));
      put_line(out, depth, "}", "}");
      if (depth == 0) out += "\n";
    }
  }
  return {};
}

Result<void> check_size(std::string_view text) {
  if (text.size() <= conf_bytes_max) return {};
  return fail(Errc::limit, "corosync.conf is too large",
              formatted("{} bytes, at most {}", text.size(), conf_bytes_max));
}

void visit_below(const ConfEntry& section, const std::string& path,
                 const std::function<void(std::string_view, const ConfEntry&)>& see) {
  for (const ConfEntry& entry : section.entries) {
    if (entry.kind == Kind::comment) continue;
    const std::string full = path.empty() ? entry.name : path + "." + entry.name;
    see(full, entry);
    visit_below(entry, full, see);
  }
}

/// The path without its last name, and that name.
std::pair<std::string_view, std::string_view> split_path(std::string_view path) {
  const std::size_t dot = path.rfind('.');
  if (dot == std::string_view::npos) return {{}, path};
  return {path.substr(0, dot), path.substr(dot + 1)};
}

bool is_option(const ConfEntry& entry, std::string_view name) {
  return entry.kind == Kind::option && entry.name == name;
}

/// `Entry` is const or not, as the root.
template <class Entry>
std::vector<Entry*> sections_at(Entry& root, std::string_view path) {
  if (path.empty()) return {&root};
  const auto [above, name] = split_path(path);
  std::vector<Entry*> found;
  for (Entry* parent : sections_at(root, above)) {
    for (Entry& entry : parent->entries) {
      if (entry.kind == Kind::section && entry.name == name) found.push_back(&entry);
    }
  }
  return found;
}

ConfEntry& first_section(ConfEntry& root, std::string_view path) {
  if (path.empty()) return root;
  if (const auto found = find_sections(root, path); !found.empty()) return *found.front();
  const auto [above, name] = split_path(path);
  ConfEntry& parent = first_section(root, above);
  parent.entries.push_back(ConfEntry{.name = std::string{name}});
  return parent.entries.back();
}

}  // namespace

Result<ConfEntry> read_conf(std::string_view text) {
  DUET_TRY(check_size(text));
  ConfEntry root;
  DUET_TRY(Reader{text}.entries(root, ""));
  return root;
}

Result<std::string> write_conf(const ConfEntry& root) {
  std::string out;
  DUET_TRY(write_entries(root, 0, out));
  DUET_TRY(check_size(out));
  return out;
}

void visit(const ConfEntry& root, const std::function<void(std::string_view, const ConfEntry&)>& see) {
  visit_below(root, "", see);
}

const std::string* find_option(const ConfEntry& root, std::string_view path) {
  const auto [above, name] = split_path(path);
  const std::string* last = nullptr;
  for (const ConfEntry* section : find_sections(root, above)) {
    for (const ConfEntry& entry : section->entries) {
      if (is_option(entry, name)) last = &entry.value;
    }
  }
  return last;
}

std::vector<const ConfEntry*> find_sections(const ConfEntry& root, std::string_view path) {
  return sections_at(root, path);
}

std::vector<ConfEntry*> find_sections(ConfEntry& root, std::string_view path) {
  return sections_at(root, path);
}

void set_option(ConfEntry& root, std::string_view path, std::string_view value) {
  const auto [above, name] = split_path(path);
  ConfEntry* last = nullptr;
  for (ConfEntry* section : find_sections(root, above)) {
    for (ConfEntry& entry : section->entries) {
      if (is_option(entry, name)) last = &entry;
    }
  }
  if (last != nullptr) {
    last->value = std::string{value};
    return;
  }
  first_section(root, above)
      .entries.push_back(ConfEntry{.kind = Kind::option, .name = std::string{name}, .value = std::string{value}});
}

bool remove_option(ConfEntry& root, std::string_view path) {
  const auto [above, name] = split_path(path);
  std::size_t removed = 0;
  for (ConfEntry* section : find_sections(root, above)) {
    removed += std::erase_if(section->entries,
                             [&, wanted = name](const ConfEntry& entry) { return is_option(entry, wanted); });
  }
  return removed > 0;
}

}  // namespace duet::setup
