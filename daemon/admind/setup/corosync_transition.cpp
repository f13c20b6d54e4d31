// SPDX-License-Identifier: Apache-2.0
// See corosync_transition.hpp.
#include "daemon/admind/setup/corosync_transition.hpp"

#include <algorithm>
#include <thread>

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/dlm.hpp"
#include "core/setup/corosync_links.hpp"
#include "core/setup/corosync_reload.hpp"
#include "core/setup/node_entries.hpp"
#include "daemon/admind/common/patience.hpp"
#include "daemon/admind/common/time_limits.hpp"
#include "daemon/admind/setup/peer_supply.hpp"
#include "daemon/admind/transport/lookup.hpp"
#include "platform/clock/clock.hpp"
#include "platform/corosync/cmap.hpp"
#include "platform/corosync/control.hpp"
#include "platform/process/dlm_daemon.hpp"

namespace duet::admind {
namespace {

using setup::ConfEntry;
using LinkSet = std::set<unsigned>;

constexpr Duration link_up_limit{15s};  // knet needs up to three pings, by default a quarter of the token apart
constexpr Duration corosync_poll{100ms};

/// The local corosync rereads the file immediately, and makes the other node's corosync do the same.
Result<void> reload_corosync() {
  const Instant deadline = boot_now() + question_limit;
  while (true) {
    const auto done = call_within(question_limit, corosync::reload_configuration);
    if (!done) return fail(Errc::timeout, "corosync does not answer", "", "journalctl -u corosync");
    if (*done || done->error().code != Errc::try_again || boot_now() > deadline) return *done;
    std::this_thread::sleep_for(corosync_poll);
  }
}

/// Refuses a file in which an address was edited while corosync runs. A rollback could come too late for that, because
/// the other node listens only on the addresses of its file.
Result<void> check_running_addresses(const std::vector<setup::CorosyncNode>& nodes) {
  const auto running = corosync::Cmap::connect();
  for (std::size_t i = 0; running && i < nodes.size(); ++i) {
    if ((*running)->number(formatted("nodelist.node.{}.nodeid", i)) != nodes[i].id) continue;
    for (const auto& [link, address] : nodes[i].addresses) {
      const auto used = (*running)->text(formatted("nodelist.node.{}.ring{}_addr", i, link)).value_or(address);
      if (used == address || std::ranges::is_permutation(look_up(used, 1s).addresses, look_up(address, 1s).addresses)) {
        continue;
      }
      return fail(Errc::refused, formatted("corosync.conf has {} where the running corosync uses {}", address, used),
                  "corosync refuses to reload a link with another address",
                  formatted("put {} back into the file, then: duet cluster link update {} {}={}", used, link,
                            nodes[i].name, address));
    }
  }
  return {};
}

/// Refuses a corosync.conf without the running corosync's first link while DLM, GFS2's lock manager, uses that link.
Result<void> check_link_of_dlm(const LinkSet& listed) {
  if (find_dlm_daemon("").lockspace.empty()) return {};
  const auto running = corosync::Cmap::connect();
  for (unsigned link = 0; running && link < setup::links_max; ++link) {
    if (!(*running)->text(formatted("nodelist.node.0.ring{}_addr", link))) continue;
    if (listed.contains(link)) break;
    return fail(Errc::refused, formatted("corosync.conf lacks link {}, which DLM uses", link), dlm_keeps_addresses,
                "put the link back into the file, or disable the DLM resource first");
  }
  return {};
}

/// The links on which the running corosync reaches the other node now. `names` are in the order of the node list.
LinkSet working_links(const Nodes& nodes, const std::vector<std::string>& names, const ConfEntry& conf) {
  const auto peer = std::ranges::find_if_not(names, [&](const auto& name) { return nodes.is_self(name); });
  if (peer == names.end()) return {};
  const std::uint32_t id = nodes_of(conf)[static_cast<std::size_t>(peer - names.begin())].id;
  const auto up = call_within(question_limit, [id] { return corosync::connected_links(id); });
  return up && *up ? **up : LinkSet{};
}

/// Refuses a file that was edited in a way that the running ring would not survive.
Result<void> check_against_ring(const Nodes& nodes, const std::vector<std::string>& names, const ConfEntry& conf) {
  const auto fits = call_within(question_limit, [conf] {
    const auto same = check_running_addresses(nodes_of(conf));
    return same ? check_link_of_dlm(links_of(conf)) : same;
  });
  if (fits && !*fits) return *fits;
  const LinkSet working = working_links(nodes, names, conf);
  if (working.empty() || std::ranges::find_first_of(working, links_of(conf)) != working.end()) return {};
  return fail(Errc::refused, formatted("corosync.conf lacks link {}", join(working, " and ")),
              "no other link works, so one node would fence the other after the reload",
              "put the link back into the file, or first: duet cluster stop --all");
}

struct QuietProgress final : Progress {
  void say(const SetupProgress& /*line*/) override {}
};

class Transition {
 public:
  Transition(const Tools& tools, const std::vector<std::string>& names, ConfEntry before, const ConfEntry& after)
      : tools_{tools}, names_{names}, confs_{std::move(before), after}, moved_{setup::moved_links(confs_[0], after)} {}

  /// Decides on the steps, and refuses what is known to fail. Changes nothing.
  Result<void> plan() {
    const auto name = &setup::CorosyncNode::name;
    const bool renames = !std::ranges::equal(nodes_of(confs_.front()), nodes_of(confs_.back()), {}, name, name);
    const bool deletes = !std::ranges::includes(links_of(confs_.back()), links_of(confs_.front()));
    if (!renames && !deletes && moved_.empty()) return {};
    DUET_TRY(ask_machines());
    live_ = std::ranges::all_of(machines_, &NodeFacts::cluster_runs);
    if (!moved_.empty() && !live_ && std::ranges::any_of(machines_, &NodeFacts::cluster_runs)) {
      return fail(Errc::refused, "the link cannot be changed while the cluster runs on only one node",
                  "the new link could not be tested", "duet cluster start --all, or: duet cluster stop --all");
    }
    DUET_TRY(check_addresses());
    if (live_) {
      const auto steps = DUET_TRY(setup::reload_steps(confs_.front(), confs_.back()));
      confs_.resize(1);
      confs_.append_range(steps);
    }
    return live_ || moved_.empty() ? check_own_entries() : Result<void>{};
  }

  /// `former`: the files that a rollback restores.
  SetupResult run(const std::vector<NodeFile>& former, const StageChange& wanted, const std::string& announcement) {
    trusted_ = wanted.nodes;
    files_ = {former};
    for (std::size_t step = 1; step + 1 < confs_.size(); ++step) {
      const auto text = setup::write_conf(confs_[step]);
      if (!text) return failed(text.error());
      files_.push_back({{FileKind::corosync_conf, *text}});
    }
    files_.push_back(wanted.files);
    SetupResult result;
    for (std::size_t step = 1; step < confs_.size(); ++step) {
      const bool last = step + 1 == confs_.size();
      if (auto up = await_links(step - 1, step); !up) return go_back(step - 1, up.error());
      tools_.progress.say({"", last ? announcement : step_text(step)});
      const std::string base = to_hex(sha256(as_bytes(files_[step - 1].front().content.view())));
      result = install(step, last, step == 1 ? wanted.based_on : base);
      if (result.error && result.error->code == Errc::unknown_result) {  // the files arrive later, without a reload
        warn("corosync has not reloaded the configuration; once all nodes have it: duet cluster reload corosync");
        if (!last) warn("the change is unfinished: repeat the command after that");
        return result;
      }
      if (result.error) return go_back(step - 1, *result.error);
      const auto loaded = reload_corosync();
      if (!loaded && loaded.error().code == Errc::backend) {
        return go_back(step, {Errc::refused, "corosync has refused the new configuration", loaded.error().why,
                              "journalctl -u corosync names the reason"});
      }
      if (!loaded && !last) return go_back(step, loaded.error());
      if (loaded) loaded_ = step;
      if (loaded && last) tools_.progress.say({"", "Corosync configuration reloaded"});
      if (!loaded && loaded.error().code != Errc::not_running) {
        warn("corosync has not reloaded the configuration: duet cluster reload corosync");
      }
    }
    return result;
  }

 private:
  void warn(const std::string& text) const { tools_.progress.say({"", text, true}); }

  Result<void> ask_machines() {
    std::set<std::string> words;
    for (const ConfEntry& conf : confs_) {
      for (const setup::CorosyncNode& node : nodes_of(conf)) {
        words.insert(node.name);
        for (const auto& link : node.addresses) words.insert(link.second);
      }
    }
    const auto answers = ask_all(tools_.nodes, names_, DescribeNode{{words.begin(), words.end()}}, question_limit);
    for (std::size_t i = 0; i < names_.size(); ++i) {
      machines_.push_back(DUET_TRY(part_of<NodeFacts>(answers[i], names_[i])));
    }
    return {};
  }

  /// A stopped pair may get its addresses later, as when the machines are carried to another site.
  [[nodiscard]] Result<void> check_addresses() const {
    const auto nodes = nodes_of(confs_.back());
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      for (const auto& [link, address] : nodes[i].addresses) {
        if (!moved_.contains(link) || setup::has_address(machines_[i], address)) continue;
        const std::string what = formatted("{} does not have the address {}", names_[i], address);
        if (live_) {
          return fail(Errc::refused, what, "a running pair needs its old and its new addresses during the move",
                      "add the address there, or first: duet cluster stop --all");
        }
        warn(what + " yet; add it before the cluster starts");
      }
    }
    return {};
  }

  /// Each file must let corosync start, because a node may reboot at any step.
  [[nodiscard]] Result<void> check_own_entries() const {
    for (std::size_t i = 0; i < machines_.size(); ++i) {
      const auto fits = [&](const ConfEntry& conf) { return entry_for_corosync(nodes_of(conf), machines_[i]) == i; };
      if (!fits(confs_.front()) || std::ranges::all_of(confs_, fits)) continue;
      return fail(Errc::refused, formatted("corosync on {} would not find its own entry in corosync.conf", names_[i]),
                  formatted("it goes by the host name ({}), then by the address of the node's name or of link 0",
                            machines_[i].name),
                  formatted("on {}: hostnamectl hostname {}", names_[i], nodes_of(confs_.back())[i].name));
    }
    return {};
  }

  [[nodiscard]] LinkSet links_added(std::size_t from, std::size_t to) const {
    LinkSet added = links_of(confs_[to]);
    for (const unsigned link : links_of(confs_[from])) added.erase(link);
    return added;
  }

  [[nodiscard]] std::string step_text(std::size_t step) const {
    const LinkSet added = links_added(step - 1, step);
    if (added.empty()) return formatted("Deleting the old link {}...", join(links_added(step, step - 1), ", "));
    return formatted("Adding the {} link {}...", links_of(confs_.back()).contains(*added.begin()) ? "new" : "spare",
                     *added.begin());
  }

  /// A step that deletes a link waits until the link that was just added works, or else any link that remains.
  [[nodiscard]] Result<void> await_links(std::size_t from, std::size_t to) const {
    const auto peer = std::ranges::find_if_not(names_, [&](const auto& name) { return tools_.nodes.is_self(name); });
    if (!live_ || peer == names_.end() || links_added(to, from).empty()) return {};
    LinkSet needed = from > 0 && to > from ? links_added(from - 1, from) : LinkSet{};
    if (needed.empty()) needed = links_of(confs_[to]);
    const Instant began = boot_now();
    for (Instant down = began; down - began < link_up_limit; std::this_thread::sleep_for(corosync_poll)) {
      const LinkSet up = working_links(tools_.nodes, names_, confs_[from]);
      if (std::ranges::find_first_of(needed, up) == needed.end()) down = boot_now();
      // The other node tests the link with its own pings, so wait as long again as this node has needed.
      if (boot_now() - down > std::max<Duration>(down - began, 500ms)) return {};
    }
    return fail(Errc::refused, formatted("{} does not answer on link {}", *peer, join(needed, " or ")),
                "without a working link, one node would fence the other",
                "check the addresses, and that the firewalls allow UDP 5405 to 5412 between them");
  }

  [[nodiscard]] SetupResult install(std::size_t step, bool with_lines, const std::string& based_on = {}) const {
    QuietProgress quiet;
    StageChange change;
    change.files = files_[step];
    change.nodes = trusted_;
    change.based_on = based_on;
    return change_files({tools_.nodes, with_lines ? tools_.progress : quiet, tools_.introducer, tools_.machine,
                         tools_.memory, tools_.changes, tools_.keys, tools_.secrets},
                        names_, std::move(change));
  }

  /// Rolls back the steps up to `installed`, in reverse order.
  [[nodiscard]] SetupResult go_back(std::size_t installed, Error cause) const {
    for (std::size_t step = installed; step > 0; --step) {
      const bool safe = step > loaded_ || await_links(step, step - 1);
      if (safe && !install(step - 1, false).error && reload_corosync()) continue;
      warn("the change could not be rolled back: see 'duet cluster config', remove the cause and repeat the command");
      return failed(std::move(cause));
    }
    if (installed > 0) cause.what += "; the change was rolled back";
    return failed(std::move(cause));
  }

  const Tools& tools_;
  const std::vector<std::string>& names_;     ///< in the order of the node list
  std::vector<ConfEntry> confs_;              ///< the present file, then one for each step
  std::vector<std::vector<NodeFile>> files_;  ///< for each of `confs_`
  std::vector<KnownNode> trusted_;            ///< see StageChange::nodes
  LinkSet moved_;
  std::vector<NodeFacts> machines_;  ///< for each of `names_`, if names or links change
  bool live_ = false;                ///< names or links change while both nodes run
  std::size_t loaded_ = 0;           ///< the last step that corosync has loaded
};

/// `cluster sync` distributes a file that was edited here, so only the other node has the version for a rollback.
std::vector<NodeFile> files_before_sync(Nodes& nodes, const std::vector<std::string>& names, const ConfEntry& own,
                                        std::vector<NodeFile> files) {
  for (const std::string& name : names) {
    if (nodes.is_self(name)) continue;
    const auto file = part_of<FileState>(nodes.ask(name, ReadFile{FileKind::corosync_conf}, question_limit), name);
    if (!file) continue;
    const auto conf = setup::read_conf(file->content.view());
    if (conf && cluster_of(*conf) == cluster_of(own)) files.front().content = file->content;
  }
  return files;
}

}  // namespace

void expect_addresses(const Tools& tools, std::string_view conf) {
  std::vector<KnownNode> entries;
  for (const setup::CorosyncNode& node : nodes_of(setup::read_conf(conf).value_or(ConfEntry{}))) {
    auto known = tools.memory.find(node.named ? node.name : tools.nodes.name_at(node.name));
    if (!known) continue;
    known->addresses = setup::merged_addresses(known->addresses, link_addresses(node));
    entries.push_back(std::move(*known));
  }
  tools.memory.follow(entries);
}

Result<void> check_reloadable(Nodes& nodes) {
  if (call_within(question_limit, corosync::is_running) != true) return {};  // the reload reports this error
  const auto file = DUET_TRY(own_corosync_conf(nodes));
  const auto conf = DUET_TRY(setup::read_conf(file.content.view()));
  DUET_TRY(setup::check_startable(conf));
  const auto names = DUET_TRY(names_in(nodes, file.content.view()));
  return check_against_ring(nodes, names, conf);
}

void reload_shared_files(Nodes& nodes) {
  const auto is_shared = [&](FileKind kind) {
    const auto own = digest_on(nodes, nodes.self(), kind);
    return own && digest_on(nodes, nodes.peer(), kind) == *own;
  };
  if (is_shared(FileKind::corosync_conf) && is_shared(FileKind::corosync_key) && check_reloadable(nodes)) {
    static_cast<void>(reload_corosync());
  }
}

SetupResult change_and_reload(const Tools& tools, const std::vector<std::string>& names,
                              const std::vector<NodeFile>& present, const StageChange& wanted) {
  const auto before = setup::read_conf(present.front().content.view());
  const auto after = setup::read_conf(wanted.files.front().content.view());
  if (!before || !after) return failed(before ? after.error() : before.error());
  const auto id = &setup::CorosyncNode::id;
  if (!std::ranges::equal(nodes_of(*before), nodes_of(*after), {}, id, id)) {
    return failed({Errc::refused, "the node ids of a cluster cannot be changed", "", "duet cluster setup --overwrite"});
  }
  if (const auto good = setup::check_startable(*after); !good) return failed(good.error());
  if (const auto good = check_against_ring(tools.nodes, names, *before); !good) return failed(good.error());
  // A move of a link may have been interrupted between a file and its reload. The next steps build on that file.
  ConfEntry without_spare = *before;
  setup::drop_spare_link(without_spare);
  if (without_spare != *before) reload_shared_files(tools.nodes);
  Transition transition{tools, names, *before, *after};
  if (const auto planned = transition.plan(); !planned) return failed(planned.error());
  // Do not roll back to the file of a node outside the ring: that file may be the reason why the node is outside.
  const bool syncs_members = *before == *after && !working_links(tools.nodes, names, *before).empty();
  const auto key_among = [](const std::vector<NodeFile>& files) {
    const auto key = std::ranges::find(files, FileKind::corosync_key, &NodeFile::kind);
    return key == files.end() ? std::string_view{} : key->content.view();
  };
  const bool is_new_key = *before == *after && key_among(present) != key_among(wanted.files);
  return transition.run(
      syncs_members ? files_before_sync(tools.nodes, names, *before, present) : present, wanted,
      is_new_key ? "Sending a new corosync key to nodes..." : "Sending updated corosync.conf to nodes...");
}

}  // namespace duet::admind
