// SPDX-License-Identifier: Apache-2.0
// See conf.hpp.
#include "core/keepalived/conf.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/keepalived/instances.hpp"
#include "core/keepalived/keywords.hpp"

namespace duet::keepalived {

namespace {

struct SyncGroup {
  Service service;
  std::vector<const Statement*> members = {};
  std::vector<Tracking> trackings = {};
  bool heeds_members_weights = false;
};

class ConfReader {
 public:
  ConfReader(const std::vector<Statement>& top, Sources& sources, Conf& conf)
      : conf_{conf}, findings_{conf.findings}, scripts_{sources, conf.findings}, globals_{late_globals(top)} {
    for (const Statement& statement : top) {
      if (check_block(findings_, statement)) take(statement);
    }
  }

  void add_services() {
    for (SyncGroup& group : groups_) {
      std::vector<ReadInstance> members;
      for (const Statement* line : group.members) {
        for (const std::string& name : line->words) {
          auto member = instances_.extract(name);
          if (member) members.push_back(std::move(member.mapped()));
          findings_.push_back({member ? Fate::carried_over : Fate::no_effect, line->place,
                               member ? formatted("{}: a member of {}", name, group.service.name)
                                      : formatted("{}: no such instance is left for this group", name)});
        }
      }
      add_service(std::move(group), members);
    }
    for (const std::string& name : order_) {
      auto alone = instances_.extract(name);
      if (!alone) continue;
      std::vector<ReadInstance> members{std::move(alone.mapped())};
      add_service({.service = {members[0].instance.place, name}, .heeds_members_weights = true}, members);
    }
    scripts_.note_unused();
  }

 private:
  void take(const Statement& statement) {
    const std::string& keyword = statement.keyword();
    const std::string name{statement.word(1)};
    if (keyword == "global_defs") {
      read_globals(statement, globals_, scripts_, findings_);
    } else if (keyword != "vrrp_instance" && keyword != "vrrp_sync_group") {
      if (!scripts_.take_definition(statement)) note_other(findings_, Section::top, statement);
    } else if (statement.words.size() != 2 || name.empty() || !names_.emplace(keyword, name).second) {
      note(findings_, Fate::lost, statement, "it needs one name, which no other has; keepalived skips it too");
    } else if (keyword == "vrrp_instance") {
      instances_.emplace(name, read_instance(statement, globals_, scripts_, findings_));
      order_.push_back(name);
    } else {
      take_group(statement);
    }
  }

  void take_group(const Statement& statement) {
    SyncGroup group{{statement.place, std::string{statement.word(1)}, true}};
    for (const Statement& setting : statement.block) {
      const std::string& keyword = setting.keyword();
      if (!check_block(findings_, setting)) continue;
      if (keyword == "group") {
        for (const Statement& line : setting.block) group.members.push_back(&line);
      } else if (keyword == "sync_group_tracking_weight" || keyword == "global_tracking") {
        group.heeds_members_weights = true;
        note(findings_, Fate::differs, setting, "the weights of each member count for the whole group");
      } else if (keyword == "smtp_alert") {
        note_mail(setting, globals_, findings_);
      } else if (!scripts_.take_tracking(setting, group.trackings) &&
                 !scripts_.take_notify(setting, plain_name(group.service.name) + "-group", group.service.notifies)) {
        note_other(findings_, Section::sync_group, setting);
      }
    }
    groups_.push_back(std::move(group));
  }

  void add_service(SyncGroup group, std::vector<ReadInstance>& members) {
    Service& service = group.service;
    const bool has_owner =
        std::ranges::contains(members, owner_priority, [](auto& one) { return one.instance.priority; });
    std::vector<Tracker> trackers;
    const auto track = [&](const Tracking& tracking) {
      const auto tracker = scripts_.use(tracking);
      if (!tracker) return;
      trackers.push_back(*tracker);
      note(findings_, Fate::carried_over, *tracking.line, formatted("tracked by {}", service.name));
    };
    for (Tracking& tracking : group.trackings) {
      if (has_owner) tracking.weight = 0;
      track(tracking);
    }
    for (ReadInstance& member : members) {
      const bool is_owner = member.instance.priority == owner_priority;
      for (Tracking& tracking : member.trackings) {
        // Of the trackers of a sync group's member, an interface only loses its weight.
        if (!group.heeds_members_weights && tracking.list->keyword() == "track_interface") tracking.weight = 0;
        if (tracking.weight == 0 || (group.heeds_members_weights && !is_owner)) {
          track(tracking);
        } else {
          note(findings_, Fate::no_effect, *tracking.line,
               formatted("keepalived skips it too, because it has a weight and {}",
                         is_owner ? "the priority is 255" : "the instance is in a sync group"));
        }
      }
      trackers.append_range(member.links);
      add_instance(service, std::move(member.instance));
    }
    add_trackers(service, trackers);
    if (!service.instances.empty()) {
      conf_.services.push_back(std::move(service));
    } else if (service.is_sync_group) {
      findings_.push_back(
          {Fate::no_effect, service.place, formatted("vrrp_sync_group {}: it has no member", service.name)});
    }
  }

  void add_instance(Service& service, Instance instance) {
    std::erase_if(instance.addresses, [&](const Address& address) {
      if (taken_.emplace(address.ip, address.ip.needs_zone() ? address.interface : "").second) return false;
      findings_.push_back(
          {Fate::lost, address.place, formatted("{}: an earlier line has it too", address.ip.to_string())});
      return true;
    });
    if (!instance.addresses.empty()) {
      service.instances.push_back(std::move(instance));
      return;
    }
    findings_.push_back({Fate::lost, instance.place,
                         formatted("vrrp_instance {}: a stateless service needs an address", instance.name)});
  }

  /// Each once; one without a weight wins. An address watches its own interface.
  static void add_trackers(Service& service, std::vector<Tracker>& trackers) {
    std::set<std::string> names;
    for (const Instance& instance : service.instances) {
      for (const Address& address : instance.addresses) {
        if (instance.needs_carrier) names.insert(plain_name(address.interface) + "-link");
      }
    }
    std::ranges::stable_partition(trackers, [](const Tracker& tracker) { return tracker.weight == 0; });
    for (Tracker& tracker : trackers) {
      if (names.insert(tracker.name).second) service.trackers.push_back(std::move(tracker));
    }
  }

  Conf& conf_;
  Findings& findings_;
  Scripts scripts_;
  Globals globals_;
  std::set<std::pair<std::string, std::string>> names_;  ///< with their keywords
  std::map<std::string, ReadInstance> instances_;        ///< until a service has them
  std::vector<std::string> order_;                       ///< of the instances in the file
  std::vector<SyncGroup> groups_;
  std::set<std::pair<net::IpAddress, std::string>> taken_;
};

}  // namespace

std::vector<Address> Conf::addresses() const {
  std::vector<Address> all;
  for (const Service& service : services) {
    for (const Instance& instance : service.instances) all.append_range(instance.addresses);
  }
  return all;
}

Result<Conf> read_conf(const File& main, std::string_view node, const FindFiles& find) {
  Conf conf{std::string{node}, {}, {}, {}};
  Sources sources{main, find};
  auto lines = DUET_TRY(expand(sources, node, conf.findings));
  const auto top = DUET_TRY(statements_of(std::move(lines), conf.findings));
  ConfReader{top, sources, conf}.add_services();
  if (conf.services.empty())
    conf.findings.push_back({Fate::lost, {main.path}, "vrrp_instance: there is none with an address"});
  for (Finding& finding : conf.findings) finding.text = abridge_line(finding.text, 400);
  conf.files = sources.files();
  return conf;
}

Result<Conf> read_conf(const std::vector<File>& files, std::string_view node) {
  if (files.empty()) return fail(Errc::invalid_argument, "there is no keepalived.conf");
  return read_conf(files.front(), node, among(files));
}

bool is_keepalived_conf(std::string_view text) {
  if (text.starts_with("\uFEFF")) text.remove_prefix(3);
  if (trimmed_front(text).starts_with('<')) return false;
  for (std::size_t end = 0; !text.empty(); text.remove_prefix(std::min(end + 1, text.size()))) {
    end = std::min(text.find_first_of("\r\n"), text.size());
    std::string_view line = trimmed_front(text.substr(0, end));
    if (line.starts_with('@')) line = trimmed_front(line.substr(std::min(line.size(), line.find_first_of(" \t"))));
    for (const std::string_view keyword : {"vrrp_", "global_defs", "virtual_server", "include"}) {
      if (line.starts_with(keyword)) return true;
    }
  }
  return false;
}

}  // namespace duet::keepalived
