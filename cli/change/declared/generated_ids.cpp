// SPDX-License-Identifier: Apache-2.0
// See generated_ids.hpp.
#include "cli/change/declared/generated_ids.hpp"

#include <algorithm>
#include <functional>

#include "cli/change/declared/rivals.hpp"
#include "cli/formats/config_text.hpp"
#include "core/agentapi/kept_secrets.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/model/config/alerts.hpp"
#include "core/model/config/rule.hpp"

namespace duet::cli {

namespace {

std::set<ObjectId> ids_in_use(const ClusterConfig& config) {
  std::set<ObjectId> ids;
  const auto add = [&](const auto&... lists) {
    (std::ranges::for_each(lists, [&](const auto& item) { ids.insert(item.id); }), ...);
  };
  add(config.primitives, config.groups, config.clones, config.devices, config.locations, config.rules,
      config.colocations, config.orders, config.alerts);
  for (const Alert& alert : config.alerts) add(alert.recipients);
  return ids;
}

class IdSettler {
 public:
  IdSettler(const ClusterConfig& now, const ClusterConfig& file, const std::set<ObjectId>& generated,
            std::string_view kept_secrets)
      : generated_{generated}, kept_secrets_{kept_secrets}, in_cluster_{ids_in_use(now)}, in_file_{ids_in_use(file)} {
    std::ranges::set_difference(in_file_, generated, std::inserter(claimed_, claimed_.end()));
  }

  template <class Item>
  void settle(std::vector<Item>& asked, const std::vector<Item>& stored) {
    struct Match {
      std::pair<std::size_t, bool> rank;  ///< the likeness, and whether the ids are equal too
      Item* item;
      const ObjectId* id;
    };
    std::vector<Item*> open;
    std::vector<Match> matches;
    for (Item& item : asked) {
      if (!generated_.contains(item.id)) continue;
      open.push_back(&item);
      for (const Item& old : stored) {
        if (const std::size_t like = likeness(item, old); like > 0)
          matches.push_back({{like, item.id == old.id}, &item, &old.id});
      }
    }
    std::ranges::stable_sort(matches, std::greater{}, &Match::rank);
    for (const Match& match : matches) {
      if (!std::ranges::contains(open, match.item) || !claimed_.insert(*match.id).second) continue;
      std::erase(open, match.item);
      give_id(match.item->id, *match.id);
    }
    for (Item* item : open) {
      if (!in_cluster_.contains(item->id)) continue;
      settled.taken.insert(item->id);
      give_id(item->id, unused_id(item->id));
    }
  }

  SettledIds settled;

 private:
  /// 0 if `old` is another object. A rival under another id is replaced anyway, and its id may name its old score.
  template <class Constraint>
  [[nodiscard]] static std::size_t likeness(const Constraint& item, const Constraint& old) {
    if (!rivals(item, old)) return 0;
    Constraint renamed = item;
    renamed.id = old.id;
    if (renamed == old) return 2;
    return item.id == old.id ? 1 : 0;
  }

  /// Alerts may differ in nothing but their recipients.
  [[nodiscard]] std::size_t likeness(const Alert& item, const Alert& old) const {
    const auto is_stored = [this](const auto& option, const auto& stored) {
      return option.first == stored.first && (is_secret(option.first) ? is_same_secret(option.second, stored.second)
                                                                      : is_same_value(option.second, stored.second));
    };
    if (item.path != old.path || item.description != old.description || item.meta != old.meta ||
        !std::ranges::equal(item.options, old.options, is_stored))
      return 0;
    std::size_t like = 1;
    for (const AlertRecipient& one : item.recipients) {
      for (const AlertRecipient& other : old.recipients) like += likeness(one, other);
    }
    return like;
  }

  /// Within an alert, the value identifies a recipient.
  [[nodiscard]] static std::size_t likeness(const AlertRecipient& item, const AlertRecipient& old) {
    return is_same_value(item.value, old.value) ? 1 : 0;
  }

  [[nodiscard]] static bool is_same_value(const std::string& asked, const std::string& stored) {
    return asked == stored || asked == exported_alert_value(stored);
  }

  [[nodiscard]] bool is_same_secret(const std::string& asked, const std::string& stored) const {
    if (asked == stored || asked == hidden_secret) return true;
    if (!is_secret_reference(stored)) return false;
    const std::string_view value = secret_value(kept_secrets_, stored);
    return value.empty() || value == asked;
  }

  ObjectId unused_id(const ObjectId& base) {
    for (int number = 1;; ++number) {
      const std::string suffix = formatted("-{}", number);
      ObjectId id = base.substr(0, limits::id_length - suffix.size()) + suffix;
      if (!in_cluster_.contains(id) && in_file_.insert(id).second) return id;
    }
  }

  void give_id(ObjectId& id, const ObjectId& to) {
    if (id != to) settled.renamed.emplace(id, to);
    id = to;
  }

  const std::set<ObjectId>& generated_;
  std::string_view kept_secrets_;
  std::set<ObjectId> in_cluster_;
  std::set<ObjectId> in_file_;
  std::set<ObjectId> claimed_;  ///< by a line that names the id, or that has been found to mean its object
};

/// JSON and a CIB store a rule as it was written, and a command respells it.
std::vector<LocationRule> respelt_rules(std::vector<LocationRule> rules) {
  for (LocationRule& rule : rules) {
    if (const auto parsed = parse_rule(rule.expression)) rule.expression = rule_text(*parsed);
    if (!rule.score_attribute.empty()) rule.score = Score::infinity();
  }
  return rules;
}

}  // namespace

SettledIds settle_generated_ids(const ClusterConfig& now, const std::set<ObjectId>& generated,
                                std::string_view kept_secrets, ClusterConfig& file) {
  IdSettler settler{now, file, generated, kept_secrets};
  settler.settle(file.locations, now.locations);
  settler.settle(file.rules, respelt_rules(now.rules));
  settler.settle(file.colocations, now.colocations);
  settler.settle(file.orders, now.orders);
  settler.settle(file.alerts, now.alerts);
  std::ranges::sort(file.alerts, {}, &Alert::id);
  for (Alert& alert : file.alerts) {
    const Alert* old = now.alert(alert.id);
    settler.settle(alert.recipients, old != nullptr ? old->recipients : std::vector<AlertRecipient>{});
  }
  return std::move(settler.settled);
}

void keep_recipients(const ClusterConfig& now, ClusterConfig& file) {
  for (Alert& alert : file.alerts) {
    const Alert* old = now.alert(alert.id);
    if (old == nullptr || old->path.empty() != alert.path.empty()) continue;  // a webhook's recipients are URLs
    const std::vector<AlertRecipient> asked = alert.recipients;
    std::ptrdiff_t place = 0;
    for (const AlertRecipient& one : old->recipients) {
      const auto renames_it = [&](const AlertRecipient& other) {
        return other.value == one.value && alert_of_recipient(now, other.id) == nullptr;
      };
      if (alert_of_recipient(file, one.id) == nullptr && std::ranges::none_of(asked, renames_it))
        alert.recipients.insert(alert.recipients.begin() + std::min(place, std::ssize(alert.recipients)), one);
      ++place;
    }
  }
}

}  // namespace duet::cli
