// SPDX-License-Identifier: Apache-2.0
// Checks of the two machines, then the file. An error of one check does not keep the others from being made.
#include "core/setup/setup_check.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "core/base/digest.hpp"
#include "core/base/escape.hpp"
#include "core/base/firewall_ports.hpp"
#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/base/limits.hpp"
#include "core/base/text.hpp"
#include "core/setup/corosync_links.hpp"
#include "core/setup/detection.hpp"
#include "core/setup/set_up_addresses.hpp"

namespace duet::setup {

namespace {

std::string version_of(const NodeFacts& facts) {
  return facts.version.empty() ? "an unknown version" : facts.version;
}

class Checks {
 public:
  Checks(const SetUpCluster& wanted, const std::vector<AskedNode>& nodes) : wanted_{wanted}, nodes_{nodes} {}

  /// What can be said without any machine.
  void request(SetUpPlan& plan) const {
    note(plan, check_cluster_name(wanted_.name));
    if (wanted_.nodes.size() != 2) {
      plan.errors.push_back(
          {Errc::invalid_argument, formatted("a cluster has exactly two nodes; {} given", wanted_.nodes.size())});
    }
    std::set<std::string> names;
    for (const SetUpNode& node : wanted_.nodes) {
      note(plan, check_node_name(node.name));
      if (!names.insert(node.name).second) {
        plan.errors.push_back({Errc::invalid_argument, formatted("{} is named twice", escape_line(node.name, 64))});
      }
    }
    if (!wanted_.transport.empty() && wanted_.transport != "knet") {
      const bool known = wanted_.transport == "udpu" || wanted_.transport == "udp";
      if (known) plan.warnings.push_back(formatted("knet is used: {} has no encryption", wanted_.transport));
      if (!known) {
        plan.errors.push_back({Errc::invalid_argument,
                               formatted("there is no transport '{}'", escape_line(wanted_.transport, 64)), "",
                               "leave it out: it is knet"});
      }
    }
  }

  /// One machine by itself. False if it said nothing.
  bool machine(SetUpPlan& plan, const AskedNode& node) const {
    if (!node.facts) {
      plan.errors.push_back(node.facts.error());
      return false;
    }
    const NodeFacts& facts = *node.facts;
    if (facts.free_bytes < free_bytes_min) {
      plan.errors.push_back(
          {Errc::storage, formatted("{} has no space left for its state", node.name),
           formatted("{} MiB are free, {} are needed", facts.free_bytes >> 20U, free_bytes_min >> 20U),
           formatted("on {}: df -h /var/lib /etc", node.name)});
    }
    if (!facts.cluster.empty() && !wanted_.overwrite) {
      plan.errors.push_back({Errc::dangerous, formatted("{} is in cluster '{}' already", node.name, facts.cluster),
                             "the setup would destroy that cluster", "add --overwrite to proceed"});
    }
    plan.overwrite = plan.overwrite || !facts.cluster.empty() || facts.cluster_runs;
    if (!facts.cluster.empty()) plan.destroyed.push_back(node.name);
    return true;
  }

  /// Both beside each other.
  void pair(SetUpPlan& plan) const {
    const NodeFacts& one = *nodes_[0].facts;
    const NodeFacts& two = *nodes_[1].facts;
    if (one.version != two.version) {
      plan.errors.push_back(
          {Errc::refused,
           formatted("{} has duet {}, {} has {}", nodes_[0].name, version_of(one), nodes_[1].name, version_of(two)),
           "both nodes of a new cluster must run the same version", "install the newer version on both"});
    }
    const std::int64_t apart = (std::max(one.unix_ms, two.unix_ms) - std::min(one.unix_ms, two.unix_ms)) / 1000;
    if (std::chrono::seconds{apart} > clock_difference_max) {
      plan.errors.push_back(
          {Errc::refused, formatted("the clocks of {} and {} are {} s apart", nodes_[0].name, nodes_[1].name, apart),
           "the timestamps in their logs and history would not be comparable", "on both: timedatectl set-ntp true"});
    }
  }

 private:
  static void note(SetUpPlan& plan, const Result<void>& checked) {
    if (!checked) plan.errors.push_back(checked.error());
  }

  const SetUpCluster& wanted_;
  const std::vector<AskedNode>& nodes_;
};

/// Options of the links by number: the n-th `link` that was typed is link n, unless it says otherwise.
std::map<unsigned, OptionPairs> options_by_link(const std::vector<OptionPairs>& typed) {
  std::map<unsigned, OptionPairs> links;
  for (const OptionPairs& options : typed) {
    auto number = static_cast<unsigned>(links.size());
    for (const auto& [name, value] : options) {
      const bool digit = value.size() == 1 && value[0] >= '0' && value[0] <= '7';
      if (name == "linknumber" && digit) number = static_cast<unsigned>(value[0] - '0');
    }
    links[number].append_range(options);
  }
  return links;
}

void warn_of_short_token(const OptionPairs& totem, std::vector<std::string>& warnings) {
  for (const auto& [name, value] : totem) {
    if (name != "token" || value.empty() || value.size() > 3) continue;
    warnings.push_back(formatted("token={}: a node that is unresponsive for that long will be fenced", value));
  }
}

/// The parts that every cluster of ours has. Logging as in the file that corosync's package brings.
ConfEntry basic_conf(const SetUpCluster& wanted, const SetUpPlace& place) {
  ConfEntry conf;
  set_option(conf, "totem.version", "2");
  set_option(conf, "totem.cluster_name", wanted.name);
  set_option(conf, "totem.cluster_uuid", place.uuid);
  set_option(conf, "totem.transport", "knet");
  set_option(conf, "totem.crypto_cipher", "aes256");
  set_option(conf, "totem.crypto_hash", "sha256");
  conf.entries.push_back(ConfEntry{.name = "nodelist"});
  for (std::size_t i = 0; i < wanted.nodes.size(); ++i) {
    ConfEntry node{.name = "node"};
    set_option(node, "name", wanted.nodes[i].name);
    set_option(node, "nodeid", std::to_string(i + 1));
    conf.entries.back().entries.push_back(std::move(node));
  }
  set_option(conf, "quorum.provider", "corosync_votequorum");
  set_option(conf, "quorum.two_node", "1");
  set_option(conf, "quorum.wait_for_all", "1");
  set_option(conf, "logging.to_logfile", "yes");
  set_option(conf, "logging.logfile", formatted("/var/log/{}/corosync.log", place.log_directory));
  set_option(conf, "logging.to_syslog", "yes");
  set_option(conf, "logging.timestamp", "on");
  return conf;
}

/// With links and options, not yet tuned. What is not valid goes to the errors; an option that changes nothing is none.
ConfEntry make_conf(const SetUpCluster& wanted, const SetUpPlace& place, const LinkPlan& links, SetUpPlan& plan) {
  ConfEntry conf = basic_conf(wanted, place);
  const auto note = [&](const auto& done) {
    if (!done && done.error().code != Errc::unchanged) plan.errors.push_back(done.error());
  };
  auto options = options_by_link(wanted.links);
  for (std::size_t link = 0; link < links.addresses[0].size(); ++link) {
    LinkAddresses addresses;
    for (std::size_t i = 0; i < wanted.nodes.size(); ++i) {
      addresses.emplace_back(wanted.nodes[i].name, links.addresses[i][link]);
    }
    note(add_link(conf, addresses, options[static_cast<unsigned>(link)]));
  }
  if (options.rbegin()->first >= links.addresses[0].size()) {
    plan.errors.push_back({Errc::invalid_argument, "there are options for more links than the nodes have addresses",
                           formatted("links: {}", links.addresses[0].size())});
  }
  note(update_options(conf, OptionGroup::transport, wanted.transport_options));
  note(update_options(conf, OptionGroup::compression, wanted.compression));
  note(update_options(conf, OptionGroup::crypto, wanted.crypto));
  const OptionPairs totem = with_token_profile(wanted.totem);
  note(update_options(conf, OptionGroup::totem, totem));
  warn_of_short_token(totem, plan.warnings);
  note(update_options(conf, OptionGroup::quorum, wanted.quorum));
  return conf;
}

/// Path and value of everything in the file but what the command does not choose.
std::multimap<std::string, std::string> flattened(const ConfEntry& conf) {
  std::multimap<std::string, std::string> flat;
  visit(conf, [&](std::string_view path, const ConfEntry& entry) {
    const bool chosen = path != "totem.cluster_uuid" && path != "logging.logfile";
    if (entry.kind == ConfEntry::Kind::option && chosen) flat.emplace(path, entry.value);
  });
  return flat;
}

/// Both machines are in a cluster of this name and these nodes: the same command again, or one that asks for something
/// else. nullopt: they are not.
std::optional<Error> compare(const SetUpCluster& wanted, const std::vector<AskedNode>& nodes, const ConfEntry& conf,
                             const std::string& there) {
  const auto now = read_conf(there);
  if (!now || cluster_of(*now) != wanted.name) return std::nullopt;
  for (const AskedNode& node : nodes) {
    if (node.facts->corosync_conf_sha256 != to_hex(sha256(as_bytes(there)))) return std::nullopt;
  }
  std::set<std::string> members;
  for (const CorosyncNode& node : nodes_of(*now)) members.insert(node.name);
  if (members != std::set<std::string>{nodes[0].name, nodes[1].name}) return std::nullopt;
  ConfEntry tuned = conf;
  const auto found = flattened(*now);
  // Version 0.2.0 set no link mode, and the shortest consensus whatever the links.
  if (find_option(conf, "totem.consensus") == nullptr && effective_consensus(*now) == shortest_consensus(conf)) {
    set_option(tuned, "totem.consensus", std::to_string(shortest_consensus(conf)));
  }
  tune_new_pair(tuned);
  if (find_option(conf, "totem.link_mode") == nullptr && !found.contains("totem.link_mode")) {
    remove_option(tuned, "totem.link_mode");
  }
  // The first release did not tune a pair, and the command that made its cluster must still find it unchanged.
  const bool untuned = flattened(conf) == found || !found.contains("totem.consensus");
  const auto asked = flattened(untuned ? conf : tuned);
  std::vector<std::pair<std::string, std::string>> more;
  std::vector<std::pair<std::string, std::string>> less;
  std::set_difference(asked.begin(), asked.end(), found.begin(), found.end(), std::back_inserter(more));
  std::set_difference(found.begin(), found.end(), asked.begin(), asked.end(), std::back_inserter(less));
  if (more.empty() && less.empty()) return Error{Errc::unchanged, formatted("cluster '{}' exists", wanted.name)};
  std::string difference;
  for (const auto& [path, value] : less)
    difference += formatted("{}{}: {} (now)", difference.empty() ? "" : ", ", path, value);
  for (const auto& [path, value] : more)
    difference += formatted("{}{}: {} (asked)", difference.empty() ? "" : ", ", path, value);
  return Error{Errc::exists, formatted("cluster '{}' exists with other settings", wanted.name), difference,
               "use 'duet cluster config update' or 'duet cluster link update'; or --overwrite for a new cluster"};
}

}  // namespace

std::vector<std::string> names_to_look_up(const SetUpCluster& wanted) {
  std::vector<std::string> names;
  for (const SetUpNode& node : wanted.nodes) {
    names.push_back(node.name);
    names.append_range(node.addresses);
  }
  return names;
}

SetUpPlan plan_set_up(const SetUpCluster& wanted, const std::vector<AskedNode>& nodes, const SetUpPlace& place) {
  SetUpPlan plan;
  const Checks checks{wanted, nodes};
  checks.request(plan);
  bool all_told = nodes.size() == 2 && wanted.nodes.size() == 2;
  for (const AskedNode& node : nodes) all_told = checks.machine(plan, node) && all_told;
  if (!all_told) return plan;
  checks.pair(plan);
  const LinkPlan numeric = plan_links(wanted, nodes);
  const LinkPlan named = with_names(numeric, wanted, nodes);
  const LinkPlan& links = wanted.keep_names ? named : numeric;
  plan.notes = links.notes;
  plan.errors.append_range(links.errors);
  if (!links.errors.empty()) return plan;
  ConfEntry conf = make_conf(wanted, place, links, plan);
  if (!wanted.overwrite) {
    if (auto same = compare(wanted, nodes, conf, place.corosync_conf)) {
      const ConfEntry respelled = make_conf(wanted, place, wanted.keep_names ? numeric : named, plan);
      const auto other = compare(wanted, nodes, respelled, place.corosync_conf);
      plan.errors = {other && other->code == Errc::unchanged ? *other : *same};
      return plan;
    }
  }
  tune_new_pair(conf);
  auto text = write_conf(conf);
  if (text) plan.corosync_conf = *std::move(text);
  if (!text && plan.errors.empty()) plan.errors.push_back(text.error());
  return plan;
}

Error no_answer(std::string_view node, std::string_view address, std::uint16_t port, NoAnswer reason) {
  const std::string place = formatted("{} does not answer on {}:{}", node, address, port);
  switch (reason) {
    case NoAnswer::refused:
      return {Errc::disconnected, place + " (connection refused)", "duet-admind is not running there",
              formatted("on {}: systemctl enable --now duet-admind", node), MessageId::connection_refused};
    case NoAnswer::timed_out:
      return {Errc::timeout, place + " (time-out)",
              formatted("{} is off or cut off, or a firewall drops tcp {}", node, port),
              formatted("on {}: {}", node, firewall::open_command(firewall::node_service, "tcp", port)),
              MessageId::connection_timed_out};
    case NoAnswer::unreachable:
      return {Errc::disconnected, place + " (no route)", "it is off, or on a network that this machine cannot reach",
              formatted("ping {}", address)};
    case NoAnswer::unknown_name:
      return {Errc::not_found, formatted("cannot resolve '{}'", node), "it is in neither /etc/hosts nor DNS",
              formatted("duet host auth {} addr=ADDRESS", node)};
  }
  invariant_failed("NoAnswer out of range", __FILE__, __LINE__);
}

Result<void> check_node_name(std::string_view name) {
  const bool good = std::all_of(name.begin(), name.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '-' ||
           c == '_';
  });
  if (good && !name.empty() && name.find_first_of("._-") != 0 && name.size() <= limits::node_name_length &&
      name != "localhost")
    return {};
  return fail(
      Errc::invalid_argument, formatted("'{}' cannot be the name of a node", escape_line(name, 80)),
      "letters, digits, '.', '-' and '_' are allowed after a first letter or digit, and it must not be localhost");
}

}  // namespace duet::setup
