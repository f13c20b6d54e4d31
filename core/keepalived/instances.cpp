// SPDX-License-Identifier: Apache-2.0
// See instances.hpp.
#include "core/keepalived/instances.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/keepalived/keywords.hpp"
#include "core/keepalived/network.hpp"

namespace duet::keepalived {

namespace {

/// Those settings of an instance that global_defs has with "vrrp_" in front. False if `keyword` is none of them.
bool take_timing(std::string_view keyword, const Statement& setting, Instance& instance, Findings& findings) {
  constexpr int day = 24 * 3600;
  const auto say = [&](Fate fate, std::string_view text) { note(findings, fate, setting, text); };
  if (keyword == "garp_master_repeat") {
    instance.announcements = std::max(1, number_in(setting, 1, 0, 1000, findings).value_or(5));
    say(Fate::carried_over, formatted("arp_count={}", instance.announcements));
  } else if (keyword == "garp_master_refresh") {
    instance.refresh_seconds = number_in(setting, 1, 0, day, findings).value_or(0);
    say(Fate::carried_over, formatted("arp_refresh={}", *instance.refresh_seconds));
  } else if (keyword == "garp_master_delay") {
    const int seconds = number_in(setting, 1, 0, day, findings).value_or(5);
    say(seconds > 0 && seconds <= 30 ? Fate::carried_over : Fate::differs,
        "Duet repeats its announcements for up to 30 s");
  } else if (keyword == "garp_master_refresh_repeat") {
    say(setting.word(1) == "1" ? Fate::carried_over : Fate::differs, "each refresh is one announcement");
  } else if (keyword == "garp_extra_if" || keyword == "vmac_garp_intvl") {
    say(Fate::differs, "Duet repeats announcements only with the parameter arp_refresh");
  } else if (keyword == "advert_int" || keyword == "down_timer_adverts") {
    const bool is_usual = seconds_in(setting, findings) == (keyword == "advert_int" ? 1s : 3s);
    say(is_usual ? Fate::carried_over : Fate::differs,
        "corosync's token decides when a node is lost, by default after 3 s");
  } else {
    return false;
  }
  return true;
}

class InstanceReader {
 public:
  InstanceReader(const Statement& block, const Globals& globals, Scripts& scripts, Findings& findings)
      : globals_{globals}, scripts_{scripts}, findings_{findings}, read_{globals.defaults} {
    instance_.place = block.place;
    instance_.name = block.word(1);
    for (const Statement& setting : block.block) {
      if (check_block(findings, setting)) take(setting);
    }
  }

  ReadInstance finish() && {
    // keepalived makes a master without a priority the owner, and an owner without a state the master.
    if (instance_.priority == 0) instance_.priority = instance_.begins_as_master ? owner_priority : 100;
    const bool is_owner = instance_.priority == owner_priority;
    const bool is_strict = strict_ != nullptr && is_on(*strict_);
    if (!has_state_ || is_strict) instance_.begins_as_master = is_owner;
    settle_preemption(is_owner, is_strict);
    const Statement* refusal = accept_ != nullptr ? accept_ : is_strict ? strict_ : nullptr;
    if (refusal != nullptr && refusal->keyword() != "accept" && !is_owner) {
      note(findings_, Fate::lost, *refusal,
           formatted("keepalived drops packets to the addresses of {}, and Duet does not. Use a firewall rule for that",
                     instance_.name));
    }
    read_network();
    if (peers_ != nullptr) note_peers();
    return std::move(read_);
  }

 private:
  void take(const Statement& setting) {
    const std::string& keyword = setting.keyword();
    const auto say = [&](Fate fate, std::string_view text) {
      findings_.push_back({fate, setting.place, formatted("{}: {}", setting.text, text)});
    };
    if (keyword == "virtual_ipaddress" || keyword == "virtual_ipaddress_excluded" || keyword == "virtual_routes") {
      if (setting.block.empty()) note(findings_, Fate::no_effect, setting, "it is empty");
      lists_.push_back(&setting);
    } else if (keyword == "priority") {
      const auto priority = number_in(setting, 1, 1, owner_priority, findings_);
      instance_.priority = priority.value_or(100);
      if (priority) say(Fate::carried_over, formatted("this node's score for {}", instance_.name));
    } else if (keyword == "state") {
      has_state_ = true;
      instance_.begins_as_master = instance_.begins_as_master || setting.word(1) == "MASTER";
      say(Fate::no_effect, "the priorities decide");
    } else if (keyword == "interface") {
      interface_ = &setting;
      is_interface_name(setting.word(1)) ? say(Fate::carried_over, formatted("of {}", instance_.name))
                                         : say(Fate::lost, "that is no name of an interface");
    } else if (keyword == "dont_track_primary") {
      instance_.needs_carrier = false;
      say(Fate::carried_over, "check-carrier=false");
    } else if (keyword == "nopreempt" || keyword == "preempt") {
      preempt_ = &setting;
    } else if (keyword == "preempt_delay") {
      delay_ = &setting;
    } else if (keyword == "unicast_peer") {
      peers_ = &setting;
    } else if (keyword == "smtp_alert") {
      note_mail(setting, globals_, findings_);
    } else if (keyword == "strict_mode" || keyword == "accept" || keyword == "no_accept") {
      (keyword == "strict_mode" ? strict_ : accept_) = &setting;
      if (keyword != "no_accept") say(Fate::no_effect, "Duet's addresses accept packets");
    } else if (!take_timing(keyword, setting, instance_, findings_) &&
               !scripts_.take_tracking(setting, read_.trackings) &&
               !scripts_.take_notify(setting, plain_name(instance_.name), instance_.notifies)) {
      if (keyword == "unicast_src_ip" || keyword == "mcast_src_ip") source_ = setting.word(1);
      note_other(findings_, Section::instance, setting);
    }
  }

  void settle_preemption(bool is_owner, bool is_strict) {
    if (preempt_ != nullptr && preempt_->keyword() == "nopreempt" && (is_owner || instance_.begins_as_master)) {
      note(findings_, Fate::no_effect, *preempt_,
           formatted("keepalived ignores it with {}", is_owner ? "priority 255" : "state MASTER"));
    } else if (preempt_ != nullptr) {
      instance_.preempts = preempt_->keyword() == "preempt";
      note(findings_, Fate::carried_over, *preempt_, formatted("the stickiness of {}", instance_.name));
    }
    if (delay_ == nullptr) return;
    if (instance_.begins_as_master || is_strict || !instance_.preempts) {
      note(findings_, Fate::no_effect, *delay_, "keepalived ignores it with state MASTER, nopreempt or vrrp_strict");
    } else if (const auto delay = seconds_in(*delay_, findings_)) {
      instance_.preempt_delay = *delay;
      note(findings_, Fate::carried_over, *delay_, formatted("the failback-delay of {}", instance_.name));
    }
  }

  void track_link(const Place& place, const std::string& name) {
    if (is_interface_name(name)) read_.links.push_back({place, plain_name(name) + "-link", "interface=" + name});
  }

  void read_network() {
    std::string interface { interface_ != nullptr ? interface_->word(1) : globals_.default_interface };
    if (!is_interface_name(interface)) interface.clear();
    if (interface_ != nullptr && instance_.needs_carrier) track_link(interface_->place, interface);
    std::ranges::stable_partition(lists_, [](const Statement* list) { return list->keyword() != "virtual_routes"; });
    std::optional<net::Family> family;
    for (const Statement* list : lists_) {
      for (const Statement& line : list->block) {
        if (list->keyword() == "virtual_routes") {
          const auto route = read_route(line, instance_.addresses, findings_);
          if (route) instance_.routes.push_back(*route);
          if (route && route->is_tracked && route->device != interface) track_link(line.place, route->device);
          continue;
        }
        const net::Family own = line.keyword().contains(':') ? net::Family::ipv6 : net::Family::ipv4;
        const bool is_advertised = list->keyword() == "virtual_ipaddress";
        if (is_advertised && !family) family = own;
        if (is_advertised && own != family) {
          note(findings_, Fate::differs, line,
               "it is left out, as keepalived 2 does: only virtual_ipaddress_excluded mixes IPv4 and IPv6");
        } else if (const auto address = read_address(line, interface, findings_)) {
          instance_.addresses.push_back(*address);
          if (!instance_.needs_carrier && address->interface != interface) track_link(line.place, address->interface);
        }
      }
    }
  }

  /// A list may name its own node too. Without the node's address, one of two entries is taken for that.
  void note_peers() {
    const auto others =
        std::ranges::count_if(peers_->block, [&](const Statement& peer) { return peer.keyword() != source_; });
    others > (source_.empty() ? 2 : 1)
        ? note(findings_, Fate::lost, *peers_, "a cluster of Duet has two nodes, and this has more")
        : note(findings_, Fate::no_effect, *peers_, "corosync carries the heartbeats");
  }

  const Globals& globals_;
  Scripts& scripts_;
  Findings& findings_;
  ReadInstance read_;
  Instance& instance_ = read_.instance;
  bool has_state_ = false;
  std::string_view source_;
  std::vector<const Statement*> lists_;  ///< of addresses and routes, which need the interface
  const Statement* interface_ = nullptr;
  const Statement* preempt_ = nullptr;
  const Statement* delay_ = nullptr;
  const Statement* peers_ = nullptr;
  const Statement* accept_ = nullptr;
  const Statement* strict_ = globals_.strict;
};

}  // namespace

void read_globals(const Statement& block, Globals& globals, Scripts& scripts, Findings& findings) {
  if (block.block.empty()) note(findings, Fate::no_effect, block, "it is empty");
  for (const Statement& setting : block.block) {
    const std::string_view keyword = setting.keyword();
    if (!check_block(findings, setting) || scripts.take_global(setting)) continue;
    if (keyword == "default_interface") {
      globals.default_interface = setting.word(1);
      note(findings, Fate::carried_over, setting, "for instances without an interface");
    } else if (keyword == "vrrp_strict" || keyword == "smtp_server" || keyword == "notification_email") {
      note(findings, Fate::no_effect, setting,
           keyword == "vrrp_strict" ? "Duet does not use VRRP" : "it only serves smtp_alert");
    } else if (keyword == "smtp_alert" || keyword == "smtp_alert_vrrp") {
      note_mail(setting, globals, findings);
    } else if (!keyword.starts_with("vrrp_") || !take_timing(keyword.substr(5), setting, globals.defaults, findings)) {
      note_other(findings, Section::global, setting);
    }
  }
}

Globals late_globals(const std::vector<Statement>& top) {
  Globals globals;
  for (const Statement& block : top) {
    if (block.keyword() != "global_defs") continue;
    for (const Statement& setting : block.block) {
      if (setting.keyword() == "vrrp_strict") globals.strict = &setting;
      if (setting.keyword() == "smtp_server") globals.has_mail_server = true;
      if (setting.keyword() == "notification_email" && !setting.block.empty()) globals.has_recipient = true;
    }
  }
  return globals;
}

void note_mail(const Statement& alert, const Globals& globals, Findings& findings) {
  if (is_on(alert) && globals.has_mail_server && globals.has_recipient) {
    note(findings, Fate::lost, alert, "Duet sends mail through an alert agent; see 'duet alert create --help'");
  } else {
    note(findings, Fate::no_effect, alert, "it is off, or lacks smtp_server or notification_email");
  }
}

ReadInstance read_instance(const Statement& block, const Globals& globals, Scripts& scripts, Findings& findings) {
  return InstanceReader{block, globals, scripts, findings}.finish();
}

}  // namespace duet::keepalived
