// SPDX-License-Identifier: Apache-2.0
// See import.hpp.
#include "cli/commands/keepalived/import.hpp"

#include <algorithm>
#include <filesystem>
#include <ranges>

#include "cli/formats/keepalived/conversion.hpp"
#include "cli/formats/other_formats.hpp"
#include "cli/render/import_json.hpp"
#include "cli/shell/config_file.hpp"
#include "cli/shell/files.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/shell_word.hpp"
#include "core/setup/corosync_conf.hpp"
#include "platform/listed/keepalived_files.hpp"

namespace duet::cli {

namespace {

constexpr const char* name_both_nodes = "duet import NODE=FILE NODE=FILE [NEW-FILE]";

struct NodeFile {
  std::string node;
  std::string path;
};

NodeFile node_file(const std::string& argument) {
  if (!names_a_node(argument)) return {{}, argument};
  return {argument.substr(0, argument.find('=')), argument.substr(argument.find('=') + 1)};
}

/// This machine and its peer, as far as the arguments name no nodes.
void add_node_names(Shell& shell, NodeFile& first, NodeFile& second) {
  const auto conf = setup::read_conf(shell.machine().corosync_conf().value_or(""));
  const auto nodes = conf ? setup::nodes_of(*conf) : std::vector<setup::CorosyncNode>{};
  const auto short_name = [](const std::string& name) { return name.substr(0, name.find('.')); };
  const std::string wanted = short_name(first.node.empty() ? shell.machine().host_name : first.node);
  for (std::size_t i = 0; nodes.size() == 2 && i < 2; ++i) {
    if (short_name(nodes[i].name) != wanted) continue;
    if (first.node.empty()) first.node = nodes[i].name;
    if (second.node.empty()) second.node = nodes[1 - i].name;
  }
  if (first.node.empty()) first.node = wanted;
  if (!second.node.empty()) return;
  second.node = "OTHER-NODE";
  shell.warn(formatted("the nodes are called {} and {} for now", first.node, second.node),
             "name them: duet import NODE=FILE NODE=FILE, or NODE=FILE NODE= with one file");
}

/// A file outside /etc/keepalived is a copy, perhaps of another machine's. What it names in that directory is looked
/// for beside it, and an `include` that finds nothing there may have found something where the file came from.
Result<std::vector<keepalived::File>> find_for(const std::string& main, std::string pattern) {
  const std::filesystem::path usual = std::filesystem::path{keepalived::usual_path}.parent_path();
  const std::filesystem::path directory = std::filesystem::path{main}.parent_path();
  if (is_same_file(directory / ".", usual)) return find_keepalived_files(pattern);
  const std::string prefix = usual / "";
  if (pattern.starts_with(prefix)) pattern = directory / pattern.substr(prefix.size());
  auto files = find_keepalived_files(pattern);
  if (!files || !files->empty()) return files;
  return fail(Errc::not_found,
              formatted("no file matches {}. Copy the node's whole directory {}", pattern, usual.string()));
}

Outcome<keepalived::Conf> read_node(const NodeFile& file, const std::string& text) {
  if (!looks_like_keepalived(text)) {
    return in_file(file.path, other_format(text).value_or(
                                  Failure{.code = Exit::data,
                                          .what = "it is no keepalived.conf",
                                          .fix = "name the file that has the vrrp_instance, or includes it"}));
  }
  auto conf = keepalived::read_conf({file.path, text}, file.node, std::bind_front(find_for, file.path));
  if (conf) return std::move(*conf);
  return failure({.code = Exit::data, .what = conf.error().what, .fix = conf.error().fix});
}

Outcome<void> check_new_file(const std::string& path, const keepalived::Conf& first, const keepalived::Conf& second) {
  const auto is_it = [&](const keepalived::File& file) { return is_same_file(file.path, path); };
  std::error_code missing;
  const std::string there = std::filesystem::is_regular_file(path, missing) ? text_of_file(path).value_or("") : "";
  if (std::ranges::none_of(first.files, is_it) && std::ranges::none_of(second.files, is_it) &&
      !looks_like_keepalived(there)) {
    return {};
  }
  return usage_failure(formatted("'{}' belongs to keepalived, and would be overwritten", escape_line(path, 200)),
                       formatted("to import both nodes' files: {}", name_both_nodes));
}

}  // namespace

bool names_a_node(const std::string& argument) {
  const std::string node = argument.substr(0, argument.find('='));
  std::error_code unknown;
  return node != argument && shell_word(node) == node && !node.contains('/') &&
         !std::filesystem::exists(argument, unknown);
}

bool looks_like_keepalived(std::string_view text) {
  if (!text.starts_with("\xFF\xFE") && !text.starts_with("\xFE\xFF")) return keepalived::is_keepalived_conf(text);
  std::string narrow{text.substr(2, keepalived::most_bytes)};
  std::erase(narrow, '\0');
  return keepalived::is_keepalived_conf(narrow);
}

Outcome<Exit> import_keepalived(Shell& shell, const std::vector<std::string>& arguments,
                                const std::string& first_text) {
  const std::size_t inputs = arguments.size() > 1 && names_a_node(arguments[1]) ? 2 : 1;
  if (arguments.size() > inputs + 1 || (arguments.size() > inputs && names_a_node(arguments.back()))) {
    return usage_failure("a pair has two files, each with its node's name", name_both_nodes);
  }
  NodeFile first = node_file(arguments[0]);
  NodeFile second = inputs == 2 ? node_file(arguments[1]) : NodeFile{};
  add_node_names(shell, first, second);
  if (first.node == second.node)
    return usage_failure(formatted("both nodes are called {}", first.node), name_both_nodes);
  const SecondFile second_file = second.path.empty() ? SecondFile::assumed : SecondFile::given;
  if (second.path.empty()) second.path = first.path;

  const auto first_conf = DUET_TRY(read_node(first, first_text));
  const std::string second_text = second.path == first.path ? first_text : DUET_TRY(text_of_file(second.path));
  const auto second_conf = DUET_TRY(read_node(second, second_text));
  const KeepalivedImport imported = convert_keepalived(first_conf, second_conf, second_file);
  const bool writes = arguments.size() > inputs;
  if (writes) {
    DUET_TRY(check_new_file(arguments.back(), first_conf, second_conf));
    if (auto written = write_named_file(arguments.back(), imported.commands); !written) {
      return failure({.what = formatted("the commands cannot be written: {}", written.error().what)});
    }
  }
  shell.out(shell.format == Format::json ? import_json(imported)
                                         : findings_text(imported) + (writes ? "" : "\n" + imported.commands));
  shell.note("The cluster was not changed. To replace a running keepalived: duet cluster take-over\n");
  return imported.loses_something() ? Exit::failed : Exit::ok;
}

}  // namespace duet::cli
