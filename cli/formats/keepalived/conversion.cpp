// SPDX-License-Identifier: Apache-2.0
// See conversion.hpp.
#include "cli/formats/keepalived/conversion.hpp"

#include <algorithm>
#include <set>

#include "cli/formats/keepalived/service_commands.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/keepalived/permits.hpp"

namespace duet::cli {

namespace {

using keepalived::Conf;

/// Calls `visit` with every place of the Conf.
void for_each_place(Conf& conf, const auto& visit) {
  const auto visit_all = [&](auto& items) {
    for (auto& item : items) visit(item.place);
  };
  visit_all(conf.findings);
  visit_all(conf.services);
  for (keepalived::Service& service : conf.services) {
    visit_all(service.trackers);
    visit_all(service.notifies);
    visit_all(service.instances);
    for (keepalived::Instance& instance : service.instances) {
      visit_all(instance.addresses);
      visit_all(instance.routes);
      visit_all(instance.notifies);
    }
  }
}

/// Gives `other` a priority next to that of `own`, so that each weight above 1 moves the address.
void guess_priority(const keepalived::Service& own, keepalived::Service& other, const Conf& first, const Conf& second,
                    bool has_a_master, keepalived::Findings& findings) {
  const keepalived::Instance& instance = own.instances.front();
  if (instance.priority != other.instances.front().priority) return;
  const bool is_preferred = instance.begins_as_master || (!has_a_master && instance.priority > 100);
  for (keepalived::Instance& one : other.instances) one.priority += is_preferred ? -1 : 1;
  findings.push_back(
      {keepalived::Fate::differs, own.place,
       formatted("{}: the priority {} of {} is a guess, so that {} is preferred. Import both nodes' files",
                 title_of(own), other.instances.front().priority, second.node,
                 is_preferred ? first.node : second.node)});
}

void add_services(const Conf& first, Conf& second, SecondFile second_file, ServiceCommands& commands,
                  keepalived::Findings& findings) {
  const NodeNames nodes{first.node, second.node};
  const auto only_on = [&](const keepalived::Service& service, const std::string& node) {
    findings.push_back({keepalived::Fate::lost, service.place,
                        formatted("{}: only {} has its addresses in this form", title_of(service), node)});
  };
  std::multimap<net::IpAddress, keepalived::Service*> by_address;
  std::set<const keepalived::Service*> paired;
  for (keepalived::Service& service : second.services) {
    for (const keepalived::Instance& instance : service.instances) {
      for (const keepalived::Address& address : instance.addresses) by_address.emplace(address.ip, &service);
    }
  }
  const auto partner_of = [&](const keepalived::Service& service) -> keepalived::Service* {
    for (const keepalived::Instance& instance : service.instances) {
      for (const keepalived::Address& address : instance.addresses) {
        const auto found = by_address.lower_bound(address.ip);
        if (found == by_address.end() || found->first != address.ip) continue;
        if (auto* partner = by_address.extract(found).mapped(); paired.insert(partner).second) return partner;
      }
    }
    return nullptr;
  };
  const bool has_a_master =
      std::ranges::any_of(first.services, [](auto& one) { return one.instances[0].begins_as_master; });
  for (const keepalived::Service& service : first.services) {
    keepalived::Service* partner = partner_of(service);
    if (partner == nullptr) {
      only_on(service, first.node);
      continue;
    }
    if (second_file == SecondFile::assumed) guess_priority(service, *partner, first, second, has_a_master, findings);
    const ServiceVersions versions{&service, partner};
    const keepalived::Service shared = shared_service(versions, nodes, findings);
    const std::string id = commands.add(shared, election_of(shared, versions, nodes, findings));
    findings.push_back({keepalived::Fate::carried_over, service.place,
                        formatted("{}: the stateless service {}", title_of(service), id)});
  }
  for (const keepalived::Service& service : second.services) {
    if (!paired.contains(&service)) only_on(service, second.node);
  }
}

std::string permit_comments(const std::map<std::string, std::vector<std::string>>& permits) {
  const bool are_equal = permits.begin()->second == permits.rbegin()->second;
  std::string text;
  for (const auto& [node, lines] : permits) {
    if (lines.empty()) continue;
    text +=
        formatted("\n# First permit the scripts in /etc/duet/readiness.conf on {}:\n", are_equal ? "both nodes" : node);
    for (const std::string& line : lines) text += formatted("#   {}\n", line);
    if (are_equal) break;
  }
  return text;
}

}  // namespace

bool KeepalivedImport::loses_something() const {
  return std::ranges::contains(findings, keepalived::Fate::lost, &keepalived::Finding::fate);
}

std::vector<std::string> KeepalivedImport::texts(keepalived::Fate fate) const {
  std::vector<std::string> lines;
  for (const keepalived::Finding& finding : findings) {
    if (finding.fate == fate) lines.push_back(escape_line(formatted("{}: {}", to_string(finding.place), finding.text)));
  }
  return lines;
}

KeepalivedImport convert_keepalived(const Conf& first_given, const Conf& second_given, SecondFile second_file) {
  std::array confs{first_given, second_given};
  auto& [first, second] = confs;
  std::map<std::string, std::size_t> order;  // of the files
  const bool share_paths = second_file == SecondFile::given && first.files.front().path == second.files.front().path;
  for (Conf& conf : confs) {
    const std::string prefix = share_paths ? conf.node + ":" : "";
    for_each_place(conf, [&](keepalived::Place& place) { place.file.insert(0, prefix); });
    for (keepalived::File& file : conf.files) order.emplace(file.path.insert(0, prefix), order.size());
  }
  KeepalivedImport imported{.commands = {}, .findings = first.findings, .permits = {}};
  std::set<std::pair<keepalived::Fate, std::string_view>> said;
  for (const keepalived::Finding& finding : first.findings) said.emplace(finding.fate, finding.text);
  for (const keepalived::Finding& finding : second.findings) {
    if (!said.contains({finding.fate, finding.text})) imported.findings.push_back(finding);
  }
  ServiceCommands commands{{first.node, second.node}, imported.findings};
  add_services(first, second, second_file, commands, imported.findings);
  const keepalived::Place whole_file{first.files.front().path};
  commands.check_limits(whole_file);
  imported.findings.push_back(
      {keepalived::Fate::differs, whole_file,
       "VRRP: an address does not start while another machine answers for it. If only the heartbeats "
       "are lost, it stays on one node"});
  std::ranges::stable_sort(imported.findings, {}, [&](const keepalived::Finding& one) {
    return std::pair{order[one.place.file], one.place.line};
  });

  imported.permits[first.node] = permit_lines(first, script_names(second));
  imported.permits[second.node] = permit_lines(second, script_names(first));
  imported.commands =
      formatted("# What keepalived did on {} and {}. Load it with: duet apply -f FILE\n", first.node, second.node);
  for (const std::string& lost : imported.texts(keepalived::Fate::lost))
    imported.commands += formatted("# Lost: {}\n", lost);
  imported.commands += permit_comments(imported.permits) + commands.text();
  return imported;
}

std::string findings_text(const KeepalivedImport& imported) {
  using enum keepalived::Fate;
  std::string text;
  for (const auto& [fate, title] :
       {std::pair{carried_over, "Carried over"}, std::pair{no_effect, "No effect"},
        std::pair{differs, "Different, or to be checked"}, std::pair{lost, "Cannot be carried over"}}) {
    const std::vector<std::string> lines = imported.texts(fate);
    text += formatted("{}:{}\n", title, lines.empty() ? " nothing" : "");
    for (const std::string& line : lines) text += formatted("  {}\n", line);
  }
  return text;
}

}  // namespace duet::cli
