// SPDX-License-Identifier: Apache-2.0
// What is changed in corosync.conf: options, links, name, key. The edit is made here on this node's file; duet-admind
// puts the result into force on both nodes, or on none.

#include <array>

#include "cli/change/change.hpp"
#include "cli/change/checks/device_trial.hpp"
#include "cli/change/checks/host_groups.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/cluster/corosync_change.hpp"
#include "cli/commands/cluster/setup_words.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/corosync_text.hpp"
#include "cli/words/words.hpp"
#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/setup/corosync_links.hpp"
#include "core/setup/detection.hpp"
#include "core/setup/setup_check.hpp"
#include "platform/clock/random.hpp"

namespace duet::cli {

namespace {

using setup::ConfEntry;
using setup::OptionGroup;

struct LinkWords {
  setup::LinkAddresses addresses;
  setup::OptionPairs options;
};

/// NODE=ADDRESS... [options name=value...]
Outcome<LinkWords> parse_link(const std::vector<std::string>& words) {
  LinkWords link;
  bool options = false;
  for (const auto& word : words) {
    if (word == "options" || word == "link") {
      options = true;
      continue;
    }
    auto pair = name_value(word);
    if (!pair) {
      return usage_failure(formatted("{} is not name=value", cited(word)),
                           "server1=10.1.0.11 server4=10.1.0.14 options link_priority=2");
    }
    (options ? link.options : link.addresses).push_back(std::move(*pair));
  }
  return link;
}

Outcome<unsigned> link_number(const std::string& word) {
  if (const auto number = parse_number<unsigned>(word); number && *number < setup::links_max) return *number;
  return usage_failure(formatted("{} is not a link number", cited(word)), "0 to 7; duet cluster config shows them");
}

/// 32 hexadecimal digits, as pcs makes them.
std::string new_uuid() {
  std::array<std::uint8_t, 16> bytes{};
  fill_random(bytes);
  return to_hex(bytes);
}

std::string link_mode_of(const ConfEntry& conf) {
  const std::string* mode = setup::find_option(conf, "totem.link_mode");
  return mode == nullptr ? "passive" : *mode;
}

/// Lets the timeouts follow a change of the links, and says what that change does not do.
Result<void> links_changed(Shell& shell, const ConfEntry& before, ConfEntry& conf) {
  const bool active = link_mode_of(conf) == "active";
  if (link_mode_of(before) != link_mode_of(conf)) {
    shell.note("Note: link_mode takes effect when corosync is restarted; do not shorten the consensus before that\n");
  }
  if (active && setup::has_link_priorities(conf) && !setup::has_link_priorities(before)) {
    shell.note(
        "Note: link_priority has no effect with link_mode=active, which uses all links at once; to change that: duet "
        "cluster config update transport link_mode=passive\n");
  }
  const std::uint32_t consensus = setup::effective_consensus(conf);
  auto done = setup::follow_links(before, conf);
  if (setup::effective_consensus(conf) > consensus) {
    shell.note(
        formatted("Note: the consensus timeout becomes {} ms, so that a link that flaps fences nobody; "
                  "link_mode=active allows a shorter one after a restart of corosync\n",
                  setup::effective_consensus(conf)));
  }
  return done;
}

}  // namespace

Outcome<Exit> corosync_config(Shell& shell, const Invocation& call) {
  auto conf = DUET_TRY(load_conf(shell, call));
  const CorosyncModel model = corosync_model(conf.tree);
  if (shell.format == Format::json) {
    shell.out(corosync_json(model));
  } else if (shell.format == Format::cmd) {
    shell.out(formatted("duet {}\n", corosync_command(model)));
  } else {
    shell.out(corosync_text(model));
  }
  return Exit::ok;
}

Outcome<Exit> corosync_config_update(Shell& shell, const Invocation& call) {
  SetUpCluster wanted;
  DUET_TRY(parse_corosync_words(call.args, false, wanted));
  if (!wanted.transport.empty()) {
    return usage_failure("the transport of a cluster cannot be changed", "duet cluster setup --overwrite");
  }
  return change_conf(shell, call, [&](ConfEntry& conf) {
    const std::array<std::pair<OptionGroup, const setup::OptionPairs*>, 5> groups{
        {{OptionGroup::transport, &wanted.transport_options},
         {OptionGroup::compression, &wanted.compression},
         {OptionGroup::crypto, &wanted.crypto},
         {OptionGroup::totem, &wanted.totem},
         {OptionGroup::quorum, &wanted.quorum}}};
    const ConfEntry loaded = conf;
    for (const auto& [group, pairs] : groups) {
      const ConfEntry before = conf;
      auto done =
          group == OptionGroup::totem ? setup::update_totem(conf, *pairs) : setup::update_options(conf, group, *pairs);
      if (done && group == OptionGroup::transport) done = links_changed(shell, before, conf);
      if (!done && done.error().code != Errc::unchanged) return done;
    }
    setup::record_link_mode(loaded, conf);  // a consensus in the same command confirms no restart
    return Result<void>{};
  });
}

Outcome<Exit> cluster_rename(Shell& shell, const Invocation& call) {
  bool changed = false;
  auto done = change_conf(shell, call, [&](ConfEntry& conf) {
    auto renamed = setup::rename_cluster(conf, call.args[0]);
    changed = renamed.has_value() && !call.has("dry-run");
    return renamed;
  });
  // corosync does not take another name while it runs.
  if (done && changed && shell.view()) shell.note("The new name takes effect when the cluster is restarted\n");
  return done;
}

Outcome<Exit> corosync_uuid(Shell& shell, const Invocation& call) {
  if (const auto now = load_conf(shell, call); now && setup::find_option(now->tree, "totem.cluster_uuid") != nullptr) {
    const Failure risk{.what = "the cluster already has a UUID",
                       .why = "monitoring systems may identify the cluster by it"};
    DUET_TRY(judge(shell, call, {{Check::confirmation, Weight::question, risk, "replace"}}));
  }
  return change_conf(shell, call, [&](ConfEntry& conf) -> Result<void> {
    setup::set_option(conf, "totem.cluster_uuid", new_uuid());
    return {};
  });
}

Outcome<Exit> link_add(Shell& shell, const Invocation& call) {
  auto words = DUET_TRY(parse_link(call.args));
  return change_conf(shell, call, [&](ConfEntry& conf) -> Result<void> {
    const ConfEntry before = conf;
    DUET_TRY(setup::add_link(conf, words.addresses, words.options));
    setup::add_missing_pings(conf);
    return links_changed(shell, before, conf);
  });
}

Outcome<Exit> link_delete(Shell& shell, const Invocation& call) {
  std::vector<unsigned> numbers;
  for (const auto& word : call.args) {
    numbers.push_back(DUET_TRY(link_number(word)));
  }
  return change_conf(shell, call, [&](ConfEntry& conf) {
    const ConfEntry before = conf;
    auto done = setup::remove_links(conf, numbers);
    return done ? links_changed(shell, before, conf) : done;
  });
}

Outcome<Exit> link_update(Shell& shell, const Invocation& call) {
  auto number = DUET_TRY(link_number(call.args[0]));
  auto words = DUET_TRY(parse_link(call.args_from(1)));
  ConfEntry before;
  ConfEntry after;
  auto updated = change_conf(shell, call, [&](ConfEntry& conf) {
    before = conf;
    auto done = setup::update_link(conf, number, words.addresses, words.options);
    after = conf;
    return done ? links_changed(shell, before, conf) : done;
  });
  // A fence host or a controller may answer only the addresses that it knows.
  if (updated && !words.addresses.empty() && after != before && !call.has("dry-run") && !call.has("corosync_conf")) {
    warn_unless_fencing_works(shell, call, former_addresses(shell, before, after));
  }
  return updated;
}

Outcome<Exit> corosync_show(Shell& shell, const Invocation& call) {
  if (shell.format != Format::text) return corosync_config(shell, call);
  auto conf = DUET_TRY(load_conf(shell, call));
  if (!call.args.empty()) {  // both nodes have the same file, or that is what has to be known
    auto result = DUET_TRY(order(shell, DescribeNodes{{call.args[0]}}));
    const auto same = [&](const NodeOutcome& node) {
      return node.facts && node.facts->corosync_conf_sha256 == conf.digest;
    };
    if (result.nodes.empty() || !same(result.nodes.front())) {
      return failure({.what = formatted("corosync.conf on {} differs from the one on this node", call.args[0]),
                      .fix = "'duet cluster sync' copies this node's file to the other node"});
    }
  }
  shell.out(conf.text);
  return Exit::ok;
}

Outcome<Exit> corosync_sync(Shell& shell, const Invocation& call) {
  auto conf = DUET_TRY(load_conf(shell, call));
  if (call.has("dry-run")) return only_shown(shell, "Copy this node's corosync.conf to the other node\n");
  return carry_out(shell, ChangeCorosync{.conf = {}, .based_on = conf.digest});
}

Outcome<Exit> corosync_key(Shell& shell, const Invocation& call) {
  if (!call.args.empty()) {
    return failure({.code = Exit::usage,
                    .id = "E25",
                    .what = "a key from a file is not available in this version yet",
                    .why = "duet-admind generates the key and sends it only to the cluster's nodes",
                    .fix = "duet cluster authkey corosync"});
  }
  if (call.has("dry-run")) return only_shown(shell, "Give corosync a new key on both nodes\n");
  return carry_out(shell, ChangeCorosync{.conf = {}, .based_on = {}, .new_key = true});
}

Outcome<Exit> corosync_reload(Shell& shell, const Invocation& call) {
  if (call.has("dry-run")) return only_shown(shell, "Reload the corosync configuration\n");
  auto result = DUET_TRY(order(shell, ReloadCorosync{}));
  if (shell.format == Format::text) shell.out("Corosync reloaded\n");
  return ordered(shell, result);
}

}  // namespace duet::cli
