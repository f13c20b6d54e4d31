// SPDX-License-Identifier: Apache-2.0
// Units (groups, single resources) are placed one after the other: what others depend on first, then by priority, then
// what runs already. A group looks for the node where the longest part of it from the front can run, and among those
// for the highest sum of scores.
#include "tests/unit/core/policy/oracle/placement.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <numeric>

#include "tests/unit/core/policy/oracle/dependence.hpp"
#include "tests/unit/core/policy/oracle/starting.hpp"
#include "tests/unit/core/policy/oracle/verdict.hpp"

namespace duet::oracle {

namespace {

struct Round {
  std::vector<Placed> placed;
  std::vector<std::size_t> in_vain;  ///< others have reckoned with them, and in the end they have no node
};

class Placer {
 public:
  /// Nobody keeps away from those in `down`. They draw their leaders as before: else these might go to and fro.
  Placer(const Picture& picture, const std::vector<std::size_t>& down)
      : picture_{picture},
        placed_(picture.resources.size()),
        company_(picture.resources.size(), std::vector<Score>(picture.nodes.size())),
        bound_(picture.resources.size()),
        load_(picture.nodes.size()) {
    for (std::size_t i = 0; i < picture_.resources.size(); ++i) {
      for (std::size_t n = 0; n < nodes(); ++n) {
        placed_[i].verdicts.push_back(own_verdict(picture_, picture_.resources[i], n));
      }
    }
    cannot_run_ = cannot_run(picture_, placed_);
    stays_down_ = cannot_run_;
    for (const std::size_t i : down) stays_down_[i] = true;
    for (const ColocationEdge& edge : picture_.colocations) {
      if (edge.score.is_infinity()) bind(edge.with, edge.resource);
    }
    for (const Unit& unit : picture_.units) {
      for (std::size_t k = 1; k < unit.members.size(); ++k) bind(unit.members[k - 1], unit.members[k]);
    }
  }

  Round run() {
    std::vector<std::size_t> queue(picture_.units.size());
    std::iota(queue.begin(), queue.end(), std::size_t{0});
    std::vector<std::pair<std::int32_t, bool>> rank;
    for (const Unit& unit : picture_.units) rank.emplace_back(priority(unit), !is_current(unit));
    std::stable_sort(queue.begin(), queue.end(), [&](std::size_t a, std::size_t b) {
      if (rank[a].first != rank[b].first) return rank[a].first > rank[b].first;
      return rank[a].second < rank[b].second;
    });
    state_.assign(picture_.units.size(), State::waiting);
    for (const std::size_t unit : queue) place(unit);
    for (std::size_t i = 0; i < placed_.size(); ++i) {
      for (std::size_t n = 0; n < nodes(); ++n) {
        NodeVerdict& verdict = placed_[i].verdicts[n];
        if (verdict.allowed) verdict.score = verdict.score + company_[i][n];
      }
    }
    std::vector<std::size_t> in_vain = spread_nowhere(picture_, placed_);
    std::erase_if(in_vain, [this](std::size_t i) { return cannot_run_[i] || pinned_node(picture_, resource(i)); });
    return {std::move(placed_), std::move(in_vain)};
  }

 private:
  enum class State : std::uint8_t { waiting, open, done };
  enum class Company : std::uint8_t { counts, ignored };
  using Nodes = std::vector<bool>;

  [[nodiscard]] std::size_t nodes() const { return picture_.nodes.size(); }
  [[nodiscard]] const Resource& resource(std::size_t i) const { return picture_.resources[i]; }
  [[nodiscard]] static bool any(const Nodes& set) { return std::find(set.begin(), set.end(), true) != set.end(); }

  [[nodiscard]] std::int32_t priority(const Unit& unit) const {
    std::int32_t highest = -Score::infinite;
    for (const std::size_t i : unit.members) highest = std::max(highest, resource(i).options.priority);
    return highest;
  }
  [[nodiscard]] bool is_current(const Unit& unit) const {
    for (const std::size_t i : unit.members) {
      for (std::size_t n = 0; n < nodes(); ++n) {
        if (picture_.current(resource(i), n)) return true;
      }
    }
    return false;
  }

  /// `follower` runs only where `leader` does. One that is not critical asks for nothing.
  void bind(std::size_t leader, std::size_t follower) {
    bound_[follower].push_back(leader);
    if (resource(follower).options.critical) bound_[leader].push_back(follower);
  }

  // Depth is the length of a chain of colocations, at most the number of units.
  void place(std::size_t unit) {
    if (state_[unit] != State::waiting) return;
    state_[unit] = State::open;
    for (const std::size_t i : picture_.units[unit].members) {
      for (const std::size_t edge : resource(i).colocations) place(resource(picture_.colocations[edge].with).unit);
    }
    for (const std::size_t i : picture_.units[unit].members) follow(i);
    choose(picture_.units[unit]);
    state_[unit] = State::done;
  }

  /// Its place is a wish only: it is not there, and cannot be started there now.
  [[nodiscard]] bool only_wished(std::size_t leader, std::size_t node) const {
    const auto& pending = resource(leader).on[node]->pending;
    if (picture_.to_stop(resource(leader), node) || (pending && pending->action != Action::probe)) return false;
    return stays_down_[leader] || !start_obstacles(picture_, resource(leader), node).empty();
  }

  [[nodiscard]] bool is_up_or_starting(std::size_t i, std::size_t node) const {
    const auto& pending = resource(i).on[node]->pending;
    return picture_.to_stop(resource(i), node) || (pending && pending->action == Action::start);
  }

  /// What runs makes no room for what may be on the node `holder`. What ran here last may come back as long as nobody
  /// can tell what a lost node runs; a join tells in a moment.
  [[nodiscard]] bool stays_in_doubt(std::size_t i, std::size_t node, std::size_t holder) const {
    if (is_up_or_starting(i, node)) return true;
    const bool joining = picture_.nodes[holder].state->membership == Membership::present;
    return !joining && picture_.current(resource(i), node);
  }

  [[nodiscard]] bool is_blocked_by(std::size_t i, Reason rule) const {
    return resource(i).blocked && resource(i).blocked->reason == rule;
  }

  /// It runs here and may run on a node that is not joined, and one that is blocked on both keeps it from stopping.
  [[nodiscard]] bool may_be_held_twice(std::size_t i) const {
    bool away = false;
    for (std::size_t n = 0; n < nodes(); ++n) away = away || (!picture_.nodes[n].joined && resource(i).on[n]->may_run);
    if (!away || !runs_here(i)) return false;
    std::vector<bool> after(picture_.resources.size(), false);
    after[i] = true;
    for (const std::size_t k : picture_.start_order) {
      if (!after[k]) continue;
      if (k != i && (is_blocked_by(k, Reason::second_copy) || is_blocked_by(k, Reason::multiple_active))) return true;
      for (const std::size_t index : resource(k).after) {
        if (picture_.orders[index].pulls_down()) after[picture_.orders[index].then] = true;
      }
    }
    return false;
  }

  /// What the places of the resources that this one follows mean for it.
  void follow(std::size_t i) {
    for (const std::size_t edge : resource(i).colocations) follow(i, picture_.colocations[edge]);
  }

  [[nodiscard]] bool shuns_group(const ColocationEdge& edge) const {
    const Group* group = resource(edge.with).group;
    return group != nullptr && edge.source->with == group->id && edge.score.is_minus_infinity();
  }

  /// Who must not be with a group meets all of it: while its first member is blocked, or may run on a node that is
  /// gone, the others may go on.
  [[nodiscard]] std::size_t met_by(const ColocationEdge& edge) const {
    if (!shuns_group(edge)) return edge.with;
    const Resource& with = resource(edge.with);
    const bool held = picture_.held(with).has_value();
    if (placed_[edge.with].node && !held) return edge.with;
    const auto& members = picture_.units[with.unit].members;
    const auto up = std::find_if(members.begin(), members.end(),
                                 [&](std::size_t m) { return placed_[m].node && (!held || runs_here(m)); });
    return up == members.end() ? edge.with : *up;
  }

  void follow(std::size_t i, const ColocationEdge& edge) {
    const std::size_t base = met_by(edge);
    follow(i, edge, base);
    follow_front(i, edge);
    if (!shuns_group(edge)) return;
    // A group may be torn where people have one of its members in hand.
    const auto& members = picture_.units[resource(base).unit].members;
    const auto torn = std::find_if(members.begin(), members.end(), [&](std::size_t m) {
      const auto node = placed_[m].node;
      if (!node || stays_down_[m] || !picture_.nodes[*node].joined || !picture_.active(resource(m), *node))
        return false;
      return node != placed_[base].node || only_wished(base, *node);
    });
    if (torn != members.end()) follow(i, edge, *torn);
  }

  /// Who must be with a group has no node if its last member is cut off from one in front.
  void follow_front(std::size_t i, const ColocationEdge& edge) {
    const auto last = placed_[edge.with].node;
    const auto apart = std::ranges::find_if(
        edge.front, [&](std::size_t m) { return !resource(m).people_decide() && placed_[m].node != last; });
    if (last && apart != edge.front.end()) follow(i, edge, *apart);
  }

  void follow(std::size_t i, const ColocationEdge& edge, std::size_t base) {
    const std::optional<std::size_t> leader = placed_[base].node;
    const ObjectId& with = resource(base).id();
    const std::string fix = fmt::format("duet constraint delete {}", edge.source->id);
    const std::optional<std::size_t> holder = picture_.held(resource(base));
    // Of two copies it was the other one, perhaps, that counted as its place.
    const bool either_copy = is_blocked_by(base, Reason::second_copy) || may_be_held_twice(base);
    for (std::size_t n = 0; n < nodes(); ++n) {
      if ((holder && stays_in_doubt(i, n, *holder)) || (either_copy && is_up_or_starting(i, n))) continue;
      const bool wished = edge.score < Score{0} && leader == n && only_wished(base, n);
      if (wished && (stays_down_[base] || picture_.current(resource(i), n))) continue;
      NodeVerdict& verdict = placed_[i].verdicts[n];
      if (edge.score.is_infinity() && leader != n) {
        forbid(verdict,
               {Reason::colocation,
                leader ? fmt::format("it is colocated with {}, which is on {}", with, picture_.nodes[*leader].name)
                       : fmt::format("it is colocated with {}, which is not running", with)},
               fix);
      } else if (edge.score.is_minus_infinity() && leader == n) {
        forbid(verdict, {Reason::colocation, fmt::format("it is anti-colocated with {}, which is on this node", with)},
               fix);
      } else if (!edge.score.is_infinity() && !edge.score.is_minus_infinity() && leader == n) {
        company_[i][n] = company_[i][n] + edge.score;
      }
    }
  }

  /// A group follows others by its first member. If nobody manages that one, the first that is managed takes its place;
  /// so does each that stays behind one that people have in hand.
  void follow_for_group(std::size_t i) {
    for (const std::size_t edge : resource(i).group_colocations) follow(i, picture_.colocations[edge]);
  }

  /// On a node that is in the cluster.
  [[nodiscard]] bool runs_here(std::size_t i) const {
    for (std::size_t n = 0; n < nodes(); ++n) {
      if (picture_.nodes[n].joined && picture_.active(resource(i), n)) return true;
    }
    return false;
  }
  /// The first member that is down and in people's hands.
  [[nodiscard]] auto gap_of(const Unit& unit) const {
    return std::ranges::find_if(unit.members,
                                [this](std::size_t m) { return resource(m).people_decide() && !runs_here(m); });
  }
  /// For a member in front of a gap what runs behind that does not count: it stays where it is, and the move of that
  /// member would stop it for good.
  [[nodiscard]] bool served_here(const Unit& unit, std::size_t member) const {
    const auto gap = gap_of(unit);
    const bool in_front = std::find(unit.members.begin(), gap, member) != gap;
    return std::any_of(unit.members.begin(), in_front ? gap : unit.members.end(),
                       [this](std::size_t i) { return runs_here(i); });
  }

  /// The members that can be placed, from the front. The rest gets its reason here.
  std::vector<std::size_t> chain_of(const Unit& unit, std::optional<std::size_t>& pin) {
    std::vector<std::size_t> chain;
    std::optional<std::size_t> cut;
    bool people_decide = false;
    std::optional<std::size_t> stays;  // where the members behind the cut are
    for (const std::size_t i : unit.members) {
      const Resource& member = resource(i);
      // A member that is only held elsewhere draws nothing away from where the group serves: it waits.
      const auto node = pinned_node(picture_, member);
      const bool only_held =
          node && !picture_.nodes[*node].joined && picture_.held(member) == node && served_here(unit, i);
      if (node && !only_held) {
        pin = pin ? pin : node;
        fix_at(i, *node, pinned_why(member, *node));
        continue;
      }
      if (cut) {
        if (people_decide) follow_for_group(i);
        after_cut(i, *cut, people_decide, stays);
        if (placed_[i].node) stays = placed_[i].node;
        continue;
      }
      if (member.nowhere || member.people_decide()) {
        people_decide = !member.nowhere;
        placed_[i].why = member.nowhere ? *member.nowhere : member.blocked ? *member.blocked : unmanaged_why(member);
        if (member.nowhere) forbid_everywhere(i, *member.nowhere, member.nowhere_fix);
        cut = i;
        continue;
      }
      chain.push_back(i);
    }
    return chain;
  }

  void after_cut(std::size_t i, std::size_t cut, bool people_decide, std::optional<std::size_t> others_on) {
    const Resource& member = resource(i);
    if (member.nowhere) {
      placed_[i].why = *member.nowhere;
      forbid_everywhere(i, *member.nowhere, member.nowhere_fix);
      return;
    }
    const std::string& before = resource(cut).id();
    placed_[i].why = Why{Reason::group, fmt::format("it starts after {}, which is not running", before)};
    if (!people_decide) return;
    // What people have taken out of our hands takes nothing down with it: what runs behind it stays, together.
    for (std::size_t n = 0; n < nodes(); ++n) {
      if (!picture_.active(member, n)) continue;
      if (const NodeVerdict& verdict = placed_[i].verdicts[n]; !verdict.allowed) {
        if (!verdict.why.empty()) placed_[i].why = verdict.why.front();
        continue;
      }
      if (others_on && n != *others_on) {
        placed_[i].why = Why{Reason::group, fmt::format("its group is on {}, and no member can start after {}",
                                                        picture_.nodes[*others_on].name, before)};
        continue;
      }
      fix_at(i, n, {Reason::group, fmt::format("it stays in place while {} is unmanaged", before)});
      return;
    }
  }

  [[nodiscard]] Why unmanaged_why(const Resource& member) const {
    if (picture_.options.maintenance_mode) return {Reason::maintenance, "the cluster is in maintenance"};
    return {Reason::unmanaged, fmt::format("{} is not managed", member.id())};
  }
  [[nodiscard]] Why pinned_why(const Resource& member, std::size_t node) const {
    if (member.blocked) return *member.blocked;
    if (member.unmanaged) return unmanaged_why(member);
    if (picture_.hands_off(member, node)) {
      return {Reason::maintenance, fmt::format("{} is in maintenance", picture_.nodes[node].name)};
    }
    if (!picture_.active(member, node)) return may_run_why(picture_.nodes[node]);
    return {Reason::held, fmt::format("it is on {}, which is joining", picture_.nodes[node].name)};
  }

  void fix_at(std::size_t i, std::size_t node, Why why) {
    placed_[i].node = node;
    placed_[i].why = std::move(why);
    ++load_[node];
  }
  void forbid_everywhere(std::size_t i, const Why& why, const std::string& fix) {
    for (NodeVerdict& verdict : placed_[i].verdicts) forbid(verdict, why, fix);
  }

  void choose(const Unit& unit) {
    std::optional<std::size_t> pin;
    const std::vector<std::size_t> chain = chain_of(unit, pin);
    if (chain.empty()) return;
    follow_for_group(chain.front());
    Nodes candidates(nodes(), !pin.has_value());
    if (pin) candidates[*pin] = true;
    const Nodes allowed = narrow(chain, candidates);
    if (!any(allowed)) {
      nobody(chain, pin);
      return;
    }
    const auto [node, why] = pick(chain, allowed);
    put(chain, node, why);
  }

  /// The nodes where the longest part of the chain from the front can run; what must follow it counts too.
  Nodes narrow(const std::vector<std::size_t>& chain, const Nodes& candidates) {
    Fit fit = fitting(chain, candidates, Company::counts);
    if (fit.missing > 0) {
      // A wish about company that keeps a service down counts nothing.
      Fit other = fitting(chain, candidates, Company::ignored);
      if (other.missing < fit.missing) fit = std::move(other);
    }
    outscored_ = fit.outscored;
    drawn_by_ = fit.drawn_by;
    return fit.set;
  }

  struct Fit {
    Nodes set;
    std::size_t missing = 0;              ///< members and company that cannot run there
    bool outscored = false;               ///< a node is left out for its score
    std::optional<std::size_t> drawn_by;  ///< because of whom a node is left out
  };

  Fit fitting(const std::vector<std::size_t>& chain, const Nodes& candidates, Company company) const {
    const auto both = [&](std::size_t i, Nodes set) {
      for (std::size_t n = 0; n < nodes(); ++n) set[n] = set[n] && placed_[i].verdicts[n].allowed;
      return set;
    };
    // Before the others narrow it: a node that nobody may choose must not take away one that serves.
    const Nodes front = both(chain.front(), candidates);
    Fit fit;
    fit.set = without_negative(chain, front, company);
    fit.outscored = fit.set != front;
    if (!any(fit.set)) fit.missing = picture_.resources.size();  // worse than anything else
    for (std::size_t k = 1; k < chain.size() && any(fit.set); ++k) {
      if (!resource(chain[k]).options.critical) continue;
      Nodes less = both(chain[k], fit.set);
      if (any(less)) {
        fit.set = std::move(less);
      } else {
        ++fit.missing;
      }
    }
    if (any(fit.set)) narrow_by_company(chain, fit);
    for (const std::size_t i : chain) {
      for (const std::size_t edge : resource(i).followers) spare_stranded(picture_.colocations[edge], fit);
    }
    return fit;
  }

  /// A member that runs behind one that is down and in people's hands: once stopped it could start nowhere.
  [[nodiscard]] std::optional<std::size_t> stranded(const Unit& unit) const {
    const auto found = std::find_if(gap_of(unit), unit.members.end(), [this](std::size_t m) {
      const Resource& member = resource(m);
      return runs_here(m) && member.options.critical && !member.people_decide() && !cannot_run_[m];
    });
    return found == unit.members.end() ? std::nullopt : std::optional{*found};
  }

  /// If it has the choice, whom a group follows goes where a stranded member of that can stay.
  void spare_stranded(const ColocationEdge& edge, Fit& fit) const {
    const Resource& follower = resource(edge.resource);
    const bool mandatory = edge.score.is_infinity() || edge.score.is_minus_infinity();
    if (!mandatory || follower.group == nullptr || edge.source->resource != follower.group->id) return;
    const auto member = stranded(picture_.units[follower.unit]);
    if (!member) return;
    Nodes set = fit.set;
    for (std::size_t n = 0; n < nodes(); ++n) {
      const bool stays = picture_.active(resource(*member), n) && placed_[*member].verdicts[n].allowed;
      set[n] = set[n] && stays == edge.score.is_infinity();
    }
    if (!any(set) || set == fit.set) return;
    fit.set = std::move(set);
    fit.drawn_by = member;
  }

  /// Whoever must be with one of the chain draws it to where he can run, and so does who must be with him, and whom he
  /// must be with besides: all of them share a node, or one does not run. If they cannot agree the nearer decides.
  void narrow_by_company(const std::vector<std::size_t>& chain, Fit& fit) const {
    std::vector<bool> met(picture_.resources.size(), false);
    for (const std::size_t i : picture_.units[resource(chain.front()).unit].members) met[i] = true;
    std::vector<std::size_t> company = chain;
    for (std::size_t k = 0; k < company.size(); ++k) {
      const std::size_t one = company[k];
      if (k >= chain.size()) {
        Nodes both = fit.set;
        for (std::size_t n = 0; n < nodes(); ++n) both[n] = both[n] && may_be(one, n);
        if (!any(both)) {
          ++fit.missing;
          continue;
        }
        if (both != fit.set) fit.drawn_by = one;
        fit.set = both;
      }
      for (const std::size_t other : bound_[one]) {
        const Resource& next = resource(other);
        const bool runs_never = next.nowhere || next.people_decide() || cannot_run_[other];
        if (met[other] || runs_never) continue;
        met[other] = true;
        company.push_back(other);
      }
    }
  }

  [[nodiscard]] bool may_be(std::size_t i, std::size_t node) const {
    const std::size_t unit = resource(i).unit;
    if (state_[unit] == State::done) return placed_[i].node == node;
    Nodes there(nodes(), false);
    there[node] = placed_[i].verdicts[node].allowed;
    return any(without_negative(picture_.units[unit].members, there, Company::ignored));
  }

  Nodes without_negative(const std::vector<std::size_t>& chain, Nodes set, Company company) const {
    const std::vector<Score> totals = sums(chain, set, company);
    for (std::size_t n = 0; n < nodes(); ++n) set[n] = set[n] && !(totals[n] < Score{0});
    return set;
  }

  /// Sum of the scores on each node: of the members that can run there, and of their company: whom they would like to
  /// be with or not, and what follows them in proportion.
  std::vector<Score> sums(const std::vector<std::size_t>& chain, const Nodes& set,
                          Company company = Company::counts) const {
    std::vector<Score> totals(nodes());
    for (std::size_t n = 0; n < nodes(); ++n) {
      if (!set[n]) continue;
      for (const std::size_t i : chain) {
        if (!placed_[i].verdicts[n].allowed) break;
        totals[n] = totals[n] + placed_[i].verdicts[n].score;
        if (company == Company::ignored) continue;
        totals[n] = totals[n] + company_[i][n];
        for (const std::size_t edge_index : resource(i).followers) {
          const ColocationEdge& edge = picture_.colocations[edge_index];
          const Resource& follower = resource(edge.resource);
          if (follower.nowhere || !(edge.score > Score{0})) continue;
          const NodeVerdict& wish = placed_[edge.resource].verdicts[n];
          if (!wish.allowed) continue;
          const std::int64_t part = std::int64_t{wish.score.value()} * edge.score.value() / Score::infinite;
          totals[n] = totals[n] + Score{part};
        }
      }
    }
    return totals;
  }

  /// The target of a move of one of the chain, or of what can only run where the chain does.
  [[nodiscard]] std::optional<std::size_t> preferred(const std::vector<std::size_t>& chain, const Nodes& set) const {
    std::vector<std::size_t> company = chain;
    for (std::size_t k = 0; k < company.size(); ++k) {
      const Resource& one = resource(company[k]);
      const auto node = one.state->preferred ? picture_.node_index(*one.state->preferred) : std::nullopt;
      if (node && set[*node] && (k < chain.size() || placed_[company[k]].verdicts[*node].allowed)) return node;
      for (const std::size_t index : one.followers) {
        const ColocationEdge& edge = picture_.colocations[index];
        if (!edge.score.is_infinity()) continue;
        for (const std::size_t member : picture_.units[resource(edge.resource).unit].members) {
          const bool moves = !resource(member).nowhere && !resource(member).people_decide();
          if (moves && std::ranges::count(company, member) == 0) company.push_back(member);
        }
      }
    }
    return std::nullopt;
  }

  /// Where most of the chain is now; the lower id of equals.
  [[nodiscard]] std::optional<std::size_t> present_node(const std::vector<std::size_t>& chain) const {
    std::vector<std::size_t> count(nodes(), 0);
    for (const std::size_t i : chain) {
      for (std::size_t n = 0; n < nodes(); ++n) count[n] += picture_.current(resource(i), n) ? 1U : 0U;
    }
    const auto most = std::max_element(count.begin(), count.end());
    if (most == count.end() || *most == 0) return std::nullopt;
    return static_cast<std::size_t>(most - count.begin());
  }

  std::pair<std::size_t, Why> pick(const std::vector<std::size_t>& chain, const Nodes& set) {
    const auto current = present_node(chain);
    auto [node, why] = best(chain, set, current);
    if (!current || *current == node || !set[*current]) return {node, why};
    // A move that nothing forces: only if the start on the other side could begin at once. Better served here than
    // stopped here and waiting there.
    for (const std::size_t i : chain) {
      if (!picture_.to_stop(resource(i), *current) || picture_.active(resource(i), node)) continue;
      const auto obstacles = start_obstacles(picture_, resource(i), node, *current);
      if (obstacles.empty()) continue;
      return {*current,
              {Reason::stays_for_now,
               fmt::format("it would move to {}, but {}", picture_.nodes[node].name, obstacles.front().text)}};
    }
    return {node, why};
  }

  [[nodiscard]] bool is_there(const Unit& unit, std::size_t node) const {
    return std::any_of(unit.members.begin(), unit.members.end(),
                       [&](std::size_t i) { return picture_.to_stop(resource(i), node); });
  }

  /// Of equal nodes the one where those that follow it, together or apart, can stay where they are. Who wishes both has
  /// no say: it would go round in circles with him.
  [[nodiscard]] std::optional<std::size_t> spares_followers(const std::vector<std::size_t>& chain,
                                                            const std::vector<std::size_t>& equals) const {
    std::map<std::size_t, std::pair<Score, Score>> wishes;  // of a unit: to be apart, to be together
    for (const std::size_t i : chain) {
      for (const std::size_t index : resource(i).followers) {
        const ColocationEdge& edge = picture_.colocations[index];
        auto& [apart, together] = wishes[resource(edge.resource).unit];
        apart = std::min(apart, edge.score);
        together = std::max(together, edge.score);
      }
    }
    std::vector<Score> sums(nodes());
    for (const auto& [unit, wish] : wishes) {
      if (wish.first < Score{0} && wish.second > Score{0}) continue;
      for (const std::size_t n : equals) {
        if (is_there(picture_.units[unit], n)) sums[n] = sums[n] + wish.first + wish.second;
      }
    }
    const auto less = [&](std::size_t a, std::size_t b) { return sums[a] < sums[b]; };
    const auto [worst, best] = std::minmax_element(equals.begin(), equals.end(), less);
    return sums[*worst] < sums[*best] ? std::optional{*best} : std::nullopt;
  }

  std::pair<std::size_t, Why> best(const std::vector<std::size_t>& chain, const Nodes& set,
                                   std::optional<std::size_t> current) {
    if (const auto wanted = preferred(chain, set)) {
      return {*wanted, {Reason::moved, fmt::format("it was moved to {}", picture_.nodes[*wanted].name)}};
    }
    const std::vector<Score> totals = sums(chain, set);
    std::vector<std::size_t> top;
    std::size_t usable = 0;
    for (std::size_t n = 0; n < nodes(); ++n) {
      if (!set[n]) continue;
      ++usable;
      if (!top.empty() && totals[n] < totals[top.front()]) continue;
      if (!top.empty() && totals[top.front()] < totals[n]) top.clear();
      top.push_back(n);
    }
    const auto name = [&](std::size_t n) { return picture_.nodes[n].name; };
    if (usable == 1 && !outscored_) {
      const std::string what = drawn_by_ ? fmt::format("it and {}", resource(*drawn_by_).id()) : "it";
      return {top.front(), {Reason::only_node, fmt::format("{} is the only node for {}", name(top.front()), what)}};
    }
    if (top.size() == 1)
      return {top.front(), {Reason::score, fmt::format("{} has the higher score", name(top.front()))}};
    if (current && std::find(top.begin(), top.end(), *current) != top.end()) {
      return {*current, {Reason::active, fmt::format("it is on {}, and no node is better", name(*current))}};
    }
    if (const auto spared = spares_followers(chain, top)) {
      return {*spared,
              {Reason::company, fmt::format("{} was chosen so that no colocated resource has to move", name(*spared))}};
    }
    std::size_t chosen = top.front();
    bool balanced = false;
    for (const std::size_t n : top) {
      if (load_[n] != load_[top.front()]) balanced = true;
      if (load_[n] < load_[chosen]) chosen = n;
    }
    if (balanced) return {chosen, {Reason::balance, fmt::format("{} has fewer resources", name(chosen))}};
    return {chosen, {Reason::lowest_id, fmt::format("the nodes are equal; {} has the lower id", name(chosen))}};
  }

  void put(const std::vector<std::size_t>& chain, std::size_t node, const Why& why) {
    std::optional<std::size_t> missing;
    for (const std::size_t i : chain) {
      if (missing) {
        placed_[i].why = Why{Reason::group, fmt::format("it starts after {}, which cannot run on {}",
                                                        resource(*missing).id(), picture_.nodes[node].name)};
      } else if (placed_[i].verdicts[node].allowed) {
        fix_at(i, node, why);
      } else {
        placed_[i].why = Why{Reason::no_node, fmt::format("its group is on {}: {}", picture_.nodes[node].name,
                                                          placed_[i].verdicts[node].why.front().text)};
        missing = i;
      }
    }
  }

  void nobody(const std::vector<std::size_t>& chain, std::optional<std::size_t> pin) {
    for (std::size_t k = 0; k < chain.size(); ++k) {
      placed_[chain[k]].why =
          k > 0 ? Why{Reason::group, fmt::format("it starts after {}, which is not running", resource(chain[0]).id())}
          : pin ? Why{Reason::no_node, held_text(chain[k], *pin)}
                : Why{Reason::no_node, obstacles_of(chain[k])};
    }
  }

  [[nodiscard]] std::string held_text(std::size_t i, std::size_t pin) const {
    const NodeVerdict& verdict = placed_[i].verdicts[pin];
    return fmt::format("its group is pinned to {}{}{}", picture_.nodes[pin].name, verdict.why.empty() ? "" : ": ",
                       verdict.why.empty() ? "" : verdict.why.front().text);
  }

  [[nodiscard]] std::string obstacles_of(std::size_t i) const {
    std::string text;
    for (std::size_t n = 0; n < nodes(); ++n) {
      const NodeVerdict& verdict = placed_[i].verdicts[n];
      if (!text.empty()) text += "; ";
      text += verdict.why.empty() ? fmt::format("the score for {} is negative", picture_.nodes[n].name)
                                  : verdict.why.front().text;
    }
    return text.empty() ? "there is no node" : text;
  }

  const Picture& picture_;
  std::vector<Placed> placed_;
  std::vector<std::vector<Score>> company_;  ///< per resource and node: finite colocations with those that are there
  std::vector<bool> cannot_run_;
  std::vector<bool> stays_down_;                 ///< those, and who had no node in the end when all were placed before
  std::vector<std::vector<std::size_t>> bound_;  ///< per resource: those that pull it to where they can run
  std::vector<std::size_t> load_;                ///< per node: resources placed there so far
  std::vector<State> state_;
  bool outscored_ = false;               ///< Fit::outscored of the unit that is being placed
  std::optional<std::size_t> drawn_by_;  ///< and Fit::drawn_by
};

}  // namespace

// What comes after a resource that scores or colocations leave without a node is known to be down only when all are
// placed. It must not keep others from a node, so they are placed again without regard to it: if it stays down then.
std::vector<Placed> place_all(const Picture& picture) {
  Round first = Placer{picture, {}}.run();
  std::vector<std::size_t>& down = first.in_vain;
  while (!down.empty()) {
    std::vector<Placed> placed = Placer{picture, down}.run().placed;
    if (std::erase_if(down, [&](std::size_t i) { return placed[i].node.has_value(); }) == 0) return placed;
  }
  return std::move(first.placed);
}

}  // namespace duet::oracle
