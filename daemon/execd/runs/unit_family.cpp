// SPDX-License-Identifier: Apache-2.0
// See unit_family.hpp.
#include "daemon/execd/runs/unit_family.hpp"

#include <memory>
#include <set>
#include <utility>

#include "daemon/execd/common/settings.hpp"

namespace duet::execd {

namespace {

class FamilyReader : public std::enable_shared_from_this<FamilyReader> {
 public:
  FamilyReader(units::UnitManager& units, std::function<void(const Result<UnitFamily>&)> done)
      : units_{units}, done_{std::move(done)} {}

  void add(Relation relation, const std::vector<std::string>& names) {
    for (const std::string& name : names) {
      if (relation == Relation::self || can_stop_with_resource(name)) ahead_.emplace(relation, name);
    }
  }

  void read_next() {
    while (!ahead_.empty()) {
      const auto next = ahead_.extract(ahead_.begin()).value();
      if (!seen_.insert(next.second).second) continue;
      return units_.query(next.second, [self = shared_from_this(), next](const Result<units::UnitState>& state) {
        if (state) return self->take({state->name.empty() ? next.second : state->name, next.first, *state});
        if (state.error().code == Errc::not_found) return self->read_next();
        self->done_(std::unexpected{state.error()});
      });
    }
    done_(family_);
  }

 private:
  void take(const FamilyMember& member) {
    seen_.insert(member.name);
    family_.push_back(member);
    const units::UnitState& state = member.state;
    const bool is_self = member.relation == Relation::self;
    const bool gets_stop = is_self || (member.relation != Relation::trigger && !state.is_down());
    // systemd passes a stop on through dependents that are down.
    if (gets_stop || member.relation == Relation::dependent) {
      add(Relation::dependent, state.dependents);
      add(Relation::triggered, state.triggers);
    }
    if (gets_stop) add(Relation::trigger, state.triggered_by);
    // systemd marks a unit failed if it cannot kill its processes, so only failed relatives are checked for remains.
    if (is_self ? !state.is_down() : state.phase() != units::Phase::failed) return read_next();
    units_.has_remains(member.name, state.path, [self = shared_from_this()](const Result<bool>& remains) {
      if (!remains && remains.error().code == Errc::try_again) return self->done_(std::unexpected{remains.error()});
      self->family_.back().has_remains = remains.value_or(false);
      self->read_next();
    });
  }

  units::UnitManager& units_;
  std::function<void(const Result<UnitFamily>&)> done_;
  std::set<std::pair<Relation, std::string>> ahead_;  ///< sorted, so that a unit gets its closest relation
  std::set<std::string> seen_;
  UnitFamily family_;
};

}  // namespace

bool can_stop_with_resource(const std::string& name) {
  return !name.ends_with(".device") && name != duetd_unit && name != corosync_unit && name != "duet-execd.service";
}

void read_family(units::UnitManager& units, const std::string& unit, const UnitFamily& earlier,
                 std::function<void(const Result<UnitFamily>&)> done) {
  const auto reader = std::make_shared<FamilyReader>(units, std::move(done));
  reader->add(Relation::self, {unit});
  for (const FamilyMember& member : earlier) {
    if (member.relation != Relation::self) reader->add(member.relation, {member.name});
  }
  reader->read_next();
}

std::string why_not_gone(const FamilyMember& member) {
  if (member.relation == Relation::self) return member.has_remains ? "some of its processes cannot be killed" : "";
  if (member.has_remains) return "some processes of " + member.name + " cannot be killed";
  return (member.relation == Relation::trigger ? "its trigger " : "its part ") + member.name + " has not stopped";
}

}  // namespace duet::execd
