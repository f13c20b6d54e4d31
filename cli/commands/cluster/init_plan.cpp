// SPDX-License-Identifier: Apache-2.0
// See init_plan.hpp.
#include "cli/commands/cluster/init_plan.hpp"

#include <algorithm>
#include <array>

#include "cli/commands/cluster/init_on_both.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/ip_address.hpp"
#include "core/model/config/group_order.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/config/temporary_stop.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/options/tickle.hpp"

namespace duet::cli {

namespace {

constexpr const char* first_group_id = "hagroup";

/// "haproxy" of "haproxy.service"
std::string short_unit_name(const std::string& unit) {
  constexpr std::string_view suffix = ".service";
  return unit.ends_with(suffix) ? unit.substr(0, unit.size() - suffix.size()) : unit;
}

/// "web-80" of "web@80": a unit's name may have characters that a resource's id may not.
std::string unit_id(std::string id) {
  for (char& letter : id) {
    if (letter == '@' || letter == ':' || letter == '\\') letter = '-';
  }
  return id.find_first_of("0123456789.-") == 0 ? "unit-" + id : id;
}

std::string setting_in(const Attributes& settings, const std::string& name) {
  const auto found = settings.find(name);
  return found == settings.end() ? "" : found->second;
}

class InitPlanner {
 public:
  InitPlanner(const Invocation& call, const ClusterView& view) : call_{call}, view_{view}, config_{view.effective} {}

  Outcome<InitPlan> plan() {
    DUET_TRY(find_address());
    DUET_TRY(find_service());
    const bool is_placed = service_ != nullptr && !call_.has("vip") && !call_.has("group") && !call_.has("on-both") &&
                           !call_.has("stateless");
    if (!is_placed && !plan_.named.empty()) {
      DUET_TRY(arrange());
    }
    if (call_.has("on-both") || clone_ != nullptr) {
      DUET_TRY(check_url_of_instance());
    }
    if (call_.has("service")) set_check();
    if (call_.has("stateless")) mark_stateless();
    return std::move(plan_);
  }

 private:
  /// `stem`, or `stem` with the lowest number from 2 on that no resource or device has.
  [[nodiscard]] ObjectId unused_id(const std::string& stem) const {
    ObjectId id = stem;
    for (int number = 2; !primitives_of(config_, id).empty() || config_.device(id) != nullptr; ++number) {
      id = stem + std::to_string(number);
    }
    return id;
  }

  [[nodiscard]] bool is_address(const ObjectId& id) const {
    return config_.primitive(id)->agent.address_parameter() != nullptr;
  }

  [[nodiscard]] bool has_address(const ObjectId& id) const {
    return std::ranges::any_of(primitives_of(config_, id), [&](const ObjectId& member) { return is_address(member); });
  }

  Outcome<void> find_address() {
    const auto typed = call_.value("vip");
    if (!typed) return {};
    const auto slash = typed->find('/');
    if (slash == std::string::npos || slash == 0 || slash + 1 == typed->size()) {
      return usage_failure(formatted("{} has no prefix length", cited(*typed)),
                           "add that of its network, as in ADDRESS/24");
    }
    ip_ = typed->substr(0, slash);
    const auto wanted = net::parse_address(ip_);
    if (!wanted) return usage_failure(formatted("{} is not an IP address", cited(ip_)), "write it as ADDRESS/PREFIX");
    network_["cidr_netmask"] = typed->substr(slash + 1);
    if (const auto nic = call_.value("nic")) network_["nic"] = *nic;
    for (const Primitive& known : config_.primitives) {
      const char* const name = known.agent.address_parameter();
      if (name != nullptr && net::parse_address(setting_in(known.parameters, name)) == wanted) address_ = &known;
    }
    address_id_ = address_ != nullptr ? address_->id : unused_id("VIP");
    plan_.named.push_back(address_id_);
    return address_ != nullptr ? compare_network() : Outcome<void>{};
  }

  [[nodiscard]] Outcome<void> compare_network() const {
    for (const auto& [name, value] : network_) {
      const std::string now = setting_in(address_->parameters, name);
      if (now == value) continue;
      return conflict(formatted("{} has {} with {} {}, not {}", address_id_, ip_, name,
                                now.empty() ? "unset" : cited(now), cited(value)),
                      formatted("to change that, which restarts the address: duet resource update {} {}={}",
                                address_id_, name, shell_word(value)));
    }
    return {};
  }

  Outcome<void> find_service() {
    const auto typed = call_.value("service");
    if (!typed) return {};
    if (const auto url = call_.value("check-url")) {
      const auto check = parse_check({{check_url_name, *url}});
      if (!check) return usage_failure(check.error().what, check.error().fix);
    }
    unit_ = short_unit_name(*typed);
    for (const Primitive& known : config_.primitives) {
      if (known.agent.may_be_unit() && short_unit_name(known.agent.type) == unit_) service_ = &known;
    }
    service_id_ = service_ != nullptr ? service_->id : unit_id(unit_);
    if (service_ == nullptr && unused_id(service_id_) != service_id_) {
      // It may run the same program through another agent, so another id would be no remedy.
      return conflict(formatted("{} exists, and is not the unit {}", service_id_, unit_),
                      "look at it with 'duet config'; 'duet resource create' takes any other id");
    }
    clone_ = config_.clone_around(service_id_);
    plan_.named.push_back(service_id_);
    return check_id(service_id_, "resource");
  }

  static std::unexpected<Failure> conflict(const std::string& what, const std::string& fix) {
    return failure({.code = Exit::exists, .id = "E07", .what = what, .fix = fix});
  }

  /// Whether the constraint keeps its resource with the service's clone.
  [[nodiscard]] bool follows_clone(const ColocationConstraint& tie) const {
    return clone_ != nullptr && outermost(config_, tie.with) == clone_->id && tie.score.is_infinity();
  }

  [[nodiscard]] ObjectId choose_group() const {
    if (const auto typed = call_.value("group")) return *typed;
    if (const Group* group = config_.group_of(address_id_)) return group->id;
    if (const Group* group = config_.group_of(service_id_)) return group->id;
    if (address_ != nullptr && clone_ != nullptr) return address_id_;
    for (const ColocationConstraint& tie : config_.colocations) {
      if (follows_clone(tie) && has_address(tie.resource)) return outermost(config_, tie.resource);
    }
    const bool is_second = call_.has("vip") && call_.has("service") && config_.group(first_group_id) != nullptr;
    return is_second ? unused_id(service_id_ + "-group") : first_group_id;
  }

  /// init does not regroup a resource, because that could part it from what it needs.
  [[nodiscard]] Outcome<void> check_membership(const Primitive* known) const {
    if (known == nullptr || outermost(config_, known->id) == group_) return {};
    if (const Group* group = config_.group_of(known->id)) {
      return conflict(formatted("{} is in group {}, not in {}", known->id, group->id, group_),
                      "a second group needs an address and a service of its own");
    }
    if (related_primitives(config_, {known->id}).size() > 1) {
      return conflict(
          formatted("{} is in no group, and init does not rearrange what constraints tie together", known->id),
          "change the resources themselves; see: duet help resource");
    }
    return conflict(formatted("{} exists, but is in no group", known->id),
                    formatted("first: duet resource group add {} {}", group_, known->id));
  }

  [[nodiscard]] Outcome<void> check_arrangement() const {
    DUET_TRY(check_id(group_, "group"));
    for (const ObjectId& id : {group_, address_id_, service_id_}) {
      const Clone* clone = config_.clone_around(id);
      if (clone == nullptr || (id != group_ && clone->child == service_id_)) continue;
      return conflict(formatted("{} belongs to the clone {}, which init cannot extend", id, clone->id),
                      "use 'duet resource create' and 'duet constraint'");
    }
    DUET_TRY(check_membership(address_));
    DUET_TRY(check_membership(clone_ == nullptr ? service_ : nullptr));
    // The address may be a typing error, or be meant to replace the present one.
    if (call_.has("vip") && address_ == nullptr && has_address(group_) && !call_.has("group")) {
      return conflict(formatted("{} has another address than {}", group_, ip_),
                      "to add this one, name an existing or a new group for it: --group=NAME");
    }
    const bool is_on_both = call_.has("on-both") || clone_ != nullptr;
    if ((is_on_both || call_.has("stateless")) && !call_.has("vip") && !has_address(group_)) {
      const char* const kind = is_on_both ? "service on both nodes" : "stateless service";
      return usage_failure(formatted("a {} needs '--vip': {} has no address", kind, group_));
    }
    return {};
  }

  Outcome<void> arrange() {
    group_ = choose_group();
    DUET_TRY(check_arrangement());
    const bool on_both = call_.has("on-both") || clone_ != nullptr;
    if (call_.has("vip") && address_ == nullptr) create_address(on_both);
    if (call_.has("service") && service_ == nullptr) create_service(on_both);
    if (!call_.has("vip") && !has_address(group_) && service_ == nullptr) {
      plan_.notes.push_back(formatted("Group {} has no floating address; --vip adds one.", group_));
    }
    if (!on_both) return {};
    if (service_ != nullptr && clone_ == nullptr) {
      DUET_TRY(convert());
    }
    if (!call_.has("on-both")) plan_.notes.push_back(service_id_ + " keeps running on both nodes.");
    return tie_to_clone();
  }

  /// Through the floating address, the checks of both instances would ask the one that serves.
  Outcome<void> check_url_of_instance() {
    const std::string url = call_.value("check-url").value_or(configured_url());
    std::vector<std::string> addresses{ip_};
    for (const Primitive& known : config_.primitives) {
      if (const char* name = known.agent.address_parameter()) addresses.push_back(setting_in(known.parameters, name));
    }
    const auto is_host = [&](const std::string& ip) {
      return std::ranges::any_of(std::array{"://" + ip + ":", "://" + ip + "/", "://[" + ip + "]"},
                                 [&](const std::string& host) { return (url + "/").contains(host); });
    };
    if (std::ranges::none_of(addresses, is_host)) return {};
    const std::string what =
        formatted("{} is checked at a floating address, so one hang would fail both instances", service_id_);
    constexpr const char* fix = "repeat the command with a --check-url whose host is 127.0.0.1";
    if (!plan_.converted.empty()) return failure({.what = what, .fix = fix, .subject = service_id_});
    plan_.notes.push_back(formatted("{}: {}.", what, fix));  // scripts rely on that for a new clone
    return {};
  }

  [[nodiscard]] std::string configured_url() const {
    return service_ != nullptr ? setting_in(service_->meta, check_url_name) : "";
  }

  void create_address(bool on_both) {
    std::vector<std::string> words{"resource", "create", address_id_, "ocf:duet:IPaddr2", "ip=" + ip_};
    for (const auto& [name, value] : network_) words.push_back(formatted("{}={}", name, value));
    if (on_both) words.emplace_back("drain_ms=200");
    words.insert(words.end(), {"op", "monitor", "interval=30s", "meta", formatted("{}=true", tickle_name)});
    words.push_back("--group=" + group_);
    // A service may bind to the address, so that starts first.
    const std::vector<ObjectId> members = primitives_of(config_, group_);
    const auto user = std::ranges::find_if(members, [&](const ObjectId& id) { return !is_address(id); });
    if (user != members.end()) words.push_back("--before=" + *user);
    plan_.steps.push_back({std::move(words)});
  }

  void create_service(bool on_both) {
    std::vector<std::string> words{"resource", "create", service_id_, "systemd:" + unit_};
    words.insert(words.end(), {"op", "monitor", "interval=60s"});
    if (const auto url = call_.value("check-url")) words.insert(words.end(), {"meta", "check-url=" + *url});
    words.push_back(on_both ? "clone" : "--group=" + group_);
    // For those who run the commands one by one: an address without its clone would refuse connections.
    plan_.steps.insert(on_both ? plan_.steps.begin() : plan_.steps.end(), InitStep{std::move(words)});
  }

  Outcome<void> convert() {
    const Group* group = config_.group_of(service_id_);
    if (group == nullptr) return usage_failure(formatted("{} is not a group", group_));
    DUET_TRY(check_conversion(view_, *group, service_id_));
    plan_.steps.push_back({{"resource", "group", "remove", group_, service_id_}, GroupRemove{group_, {service_id_}}});
    // The service has inherited the group's meta attributes so far.
    Attributes meta = group->meta;
    for (const char* not_inherited : {"ordered", members_ordered_name, "requires", stateless_mark_name})
      meta.erase(not_inherited);
    std::vector<std::string> words{"resource", "clone", service_id_};
    for (const auto& [name, value] : meta) words.push_back(formatted("{}={}", name, value));
    plan_.steps.push_back({std::move(words), CreateClone{Clone{service_id_ + "-clone", service_id_, meta}}});
    plan_.converted = service_id_;
    for (const ObjectId& id : group->members) {
      if (!is_address(id) || config_.primitive(id)->parameters.contains("drain_ms")) continue;
      plan_.notes.push_back(id +
                            " has no drain_ms, so a switchover resets requests in progress: see "
                            "/usr/share/doc/duet/reference/network.md");
    }
    return {};
  }

  Outcome<void> tie_to_clone() {
    const ObjectId clone = clone_ != nullptr ? clone_->id : service_id_ + "-clone";
    const bool colocated = std::ranges::any_of(config_.colocations, [&](const ColocationConstraint& tie) {
      return follows_clone(tie) && outermost(config_, tie.resource) == group_;
    });
    const bool ordered = std::ranges::any_of(config_.orders, [&](const OrderConstraint& tie) {
      return outermost(config_, tie.first) == clone && outermost(config_, tie.then) == group_;
    });
    if (!colocated) {
      const ObjectId id = formatted("colocation-{}-{}-INFINITY", group_, clone);
      plan_.steps.push_back({{"constraint", "colocation", "add", group_, "with", clone},
                             AddColocation{ColocationConstraint{id, group_, clone, Score::infinity()}}});
    }
    if (!ordered) {
      const ObjectId id = formatted("order-{}-{}-mandatory", clone, group_);
      plan_.steps.push_back(
          {{"constraint", "order", clone, "then", group_}, AddOrder{OrderConstraint{id, clone, group_}}});
    }
    const Group* group = config_.group(group_);
    if (group == nullptr || (colocated && ordered)) return {};
    return check_only_addresses(config_, *group, service_id_);
  }

  void mark_stateless() {
    // An address of no group keeps its place, and no group is made for it.
    const bool is_alone = address_ != nullptr && config_.group_of(address_->id) == nullptr;
    const ObjectId& id = is_alone ? address_->id : group_;
    if (const Attributes* meta = own_meta(config_, id); meta != nullptr && is_marked_stateless(*meta)) return;
    plan_.steps.push_back({{"resource", "meta", id, "requires=nothing"},
                           UpdateResource{id, {}, with_stateless_mark(config_, {{"requires", "nothing"}}), {}}});
  }

  void set_check() {
    const std::string now = configured_url();
    const auto url = call_.value("check-url");
    if (!url && now.empty()) {
      plan_.notes.push_back(
          formatted("To have the answers of {0} checked too, repeat this command with --check-url=URL", service_id_));
    }
    if (!url || service_ == nullptr || *url == now) return;
    plan_.steps.push_back({{"resource", "meta", service_id_, "check-url=" + *url},
                           UpdateResource{service_id_, {}, {{check_url_name, *url}}, {}}});
  }

  const Invocation& call_;
  const ClusterView& view_;
  const ClusterConfig& config_;
  std::string ip_;
  Attributes network_;  ///< the other parameters of the address that were asked for
  std::string unit_;
  ObjectId address_id_;
  ObjectId service_id_;
  ObjectId group_;  ///< beside a clone, this can be an address that is in no group
  // What the cluster has already; otherwise null.
  const Primitive* address_ = nullptr;
  const Primitive* service_ = nullptr;
  const Clone* clone_ = nullptr;  ///< around the service
  InitPlan plan_;
};

}  // namespace

Outcome<InitPlan> plan_init(const Invocation& call, const ClusterView& view) {
  return InitPlanner{call, view}.plan();
}

}  // namespace duet::cli
