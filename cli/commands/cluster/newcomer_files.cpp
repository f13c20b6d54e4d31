// SPDX-License-Identifier: Apache-2.0
// See newcomer_files.hpp.
#include "cli/commands/cluster/newcomer_files.hpp"

#include <algorithm>
#include <set>

#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/cluster/surveys.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/state/readiness.hpp"
#include "core/xvm/request.hpp"
#include "platform/listed/consent.hpp"
#include "platform/listed/list.hpp"
#include "platform/listed/survey.hpp"

namespace duet::cli {

namespace {

/// The files that the fence devices name. The default key travels with corosync.conf.
std::set<std::string> keys_of_devices(const ClusterConfig& config) {
  std::set<std::string> paths;
  for (const FenceDevice& device : config.devices) {
    for (const char* parameter : {"key_file", "identity_file"}) {
      const auto set = device.parameters.find(parameter);
      if (set != device.parameters.end() && !set->second.empty()) paths.insert(normal_path(set->second));
    }
  }
  paths.erase(std::string{xvm::default_key_file});
  return paths;
}

/// Why the node has not got a file.
struct Lack {
  std::string reason;  ///< empty: it has got it
  bool can_roll_out = false;
  std::string consent = {};  ///< the command that root must first run there
  friend auto operator<=>(const Lack&, const Lack&) = default;
};

class NewcomerSupply {
 public:
  NewcomerSupply(Shell& shell, const ClusterView& view, std::string node, NodeSurvey own, NodeSurvey theirs)
      : shell_{shell},
        config_{view.effective},
        rolled_out_{view.state.node(view.self).fitness.readiness.value_or(Readiness{}).rolled_out},
        node_{std::move(node)},
        own_{std::move(own)},
        theirs_{std::move(theirs)} {}

  void run() {
    const std::set<std::string> keys = keys_of_devices(config_);
    for (const std::string& path : keys) {
      if (own_.find(path) == nullptr)
        lacking_[{"this node has no such file in /etc/cluster or in a consent"}].push_back(path);
    }
    const auto supply_all = [&](bool plain) {
      for (const auto& [path, file] : own_.by_path) {
        if ((file.kind == EntryKind::plain) == plain && (keys.contains(path) || is_of_a_service(path)))
          supply(path, file);
      }
    };
    supply_all(true);
    // A link is compared by the content of its target, which may just have been sent.
    if (auto now = survey_of(shell_, node_)) theirs_ = std::move(*now);
    supply_all(false);
    if (!own_.list_digest.empty() && own_.list_digest != theirs_.list_digest)
      lacking_[{"only root on that node writes this list"}].emplace_back(readiness_list_path);
    report();
  }

 private:
  [[nodiscard]] bool is_compared(const std::string& path) const {
    const auto covers = [&](const RolledOutFile& one) { return lies_in(path, path_of_name(own_.places, one.name)); };
    return std::ranges::any_of(rolled_out_, covers) ||
           std::ranges::any_of(config_.primitives, [&](const Primitive& one) {
             return !ready_file_for(own_.places, one.agent, one.meta, path).empty();
           });
  }

  /// The directory of a server that the cluster does not manage is left alone.
  [[nodiscard]] bool is_of_a_service(const std::string& path) const {
    const auto is_at_home = [&](const Primitive& one) {
      const FilePlace* home = home_of(own_.places, one.agent);
      return home != nullptr && lies_in(path, home->path);
    };
    const auto is_typed = [&](const FilePlace& one) { return one.kind == PlaceKind::typed && lies_in(path, one.path); };
    return is_compared(path) || std::ranges::any_of(config_.primitives, is_at_home) ||
           std::ranges::any_of(own_.places, is_typed);
  }

  void supply(const std::string& path, const CoveredFile& file) {
    const CoveredFile* there = theirs_.find(path);
    if (there != nullptr && there->digest == file.digest) return;
    // The files within a directory are sent one by one, unless only a line of readiness.conf covers it.
    const auto next = own_.by_path.lower_bound(path + '/');
    if (file.kind == EntryKind::directory && next != own_.by_path.end() && lies_in(next->first, path)) return;
    if (const Lack lack = send(path, file, there != nullptr); !lack.reason.empty()) {
      lacking_[lack].push_back(path);
    } else if (there == nullptr && file.is_shared) {
      closed_.push_back(path);
    }
  }

  Lack send(const std::string& path, const CoveredFile& file, bool has_another) {
    if (file.kind == EntryKind::directory) return {"only single files are sent"};
    if (file.kind == EntryKind::other) return {"links, programs and files with odd names are never sent"};
    const bool is_read =
        !readers_of(own_.places, file.name, path, config_.primitives, &Primitive::id, &Primitive::meta).empty();
    const std::string consent = consent_needed(path);
    if (has_another && !is_compared(path))
      return {"it has another version, which may differ on purpose", is_read, consent};
    const std::string name = name_of_path(theirs_.places, path);
    if (name.empty()) return {"the service is not installed there, or no consent there covers it", is_read, consent};
    if (!consent.empty()) return {"root has given no consent there", is_read, consent};
    if (!shell_.machine().root) return {"only root can send files", is_read};
    // The survey has passed through a daemon that reads from the network, so root looks at its own lists.
    const auto list = read_list_and_places(shell_.machine().file_root.value_or("") + readiness_list_path);
    if (!list) return {list.error().what};
    if (path_of_name(list->places, file.name) != path) return {"this node does not cover it"};
    auto content = read_plain_file(path);
    if (!content) return {content.error().what};
    if (content->size() > transfer_size_max) return {"it is larger than 512 KiB"};
    const auto sent = order(shell_, SupplyFile{node_, name, std::move(*content)});
    return {sent ? "" : sent.error().what};
  }

  /// Empty if the node already allows the path to be written.
  [[nodiscard]] std::string consent_needed(const std::string& path) const {
    const auto allows = [&](const FilePlace& one) { return one.writable && lies_in(path, one.path); };
    if (std::ranges::any_of(theirs_.places, allows)) return {};
    for (const FilePlace& place : own_.places) {
      if (place.kind == PlaceKind::typed && lies_in(path, place.path))
        return "duet consent give " + shell_word(place.path);
    }
    return "duet consent give";
  }

  /// One roll-out takes the files together, because a configuration fails its test without the files that it names.
  [[nodiscard]] std::string remedy(const Lack& lack, const std::vector<std::string>& paths) const {
    if (!lack.can_roll_out) return "copy that to the same path on " + node_;
    std::string arguments;
    for (const std::string& path : paths) arguments += formatted(" {0} {0}", shell_word(path));
    if (paths.size() > ListedContent::files_max) arguments = " PATH PATH [PATH PATH]...";
    return formatted("{}once {} has joined, on this node: duet rollout{}",
                     lack.consent.empty() ? "" : formatted("as root on {}: {}; ", node_, lack.consent), node_,
                     arguments);
  }

  void report() {
    const auto listed = [](const std::vector<std::string>& paths) { return escape_line(join(paths, ", "), 2000); };
    for (const auto& [lack, paths] : lacking_)
      shell_.warn(formatted("{} still lacks {}: {}", node_, listed(paths), lack.reason), remedy(lack, paths));
    std::vector<std::string> extra;
    for (const auto& [path, file] : theirs_.by_path) {
      if (own_.find(path) == nullptr && is_compared(path) && !own_.is_cut) extra.push_back(path);
    }
    if (!extra.empty())
      shell_.warn(formatted("only {} has {}, so the nodes differ", node_, listed(extra)), "remove that there");
    if (own_.is_cut || theirs_.is_cut)
      shell_.warn("not all files were compared: there are more than 1,000, or 64 MiB, or a name is too long",
                  "copy the services' directories to " + node_);
    if (!closed_.empty()) {
      shell_.note(formatted("On {}, only root can read {}. Change that if the service reads one as another user.\n",
                            node_, listed(closed_)));
    }
  }

  Shell& shell_;
  const ClusterConfig& config_;
  std::vector<RolledOutFile> rolled_out_;
  std::string node_;
  NodeSurvey own_;
  NodeSurvey theirs_;
  std::map<Lack, std::vector<std::string>> lacking_;  ///< the paths by their reason
  std::vector<std::string> closed_;                   ///< added with mode 0600, but readable here
};

}  // namespace

void supply_newcomer(Shell& shell, const std::string& node) {
  const auto view = shell.view();
  if (!view || !shell.machine().file_root) return;
  const ClusterView now = **view;
  const ClusterConfig& config = now.effective;
  auto own = survey_of(shell, config.node_name(now.self));
  auto theirs = own ? survey_of(shell, node) : own;
  if (theirs) return NewcomerSupply{shell, now, node, std::move(*own), std::move(*theirs)}.run();
  std::string files = "the services' files";
  for (const std::string& path : keys_of_devices(config)) files += ", " + escape_line(path, 200);
  shell.warn(formatted("{} has got no further files: {}", node, theirs.error().what),
             formatted("copy {} to {}", files, node));
}

}  // namespace duet::cli
