// SPDX-License-Identifier: Apache-2.0
// Random cases of up to six primitives with groups, clones, roles, migrations and every kind of constraint.
#pragma once

#include <string>
#include <vector>

#include "core/base/format.hpp"
#include "tests/unit/core/policy/random.hpp"

namespace duet::test {

/// Writes a case as text (tests/golden/policy/README.md). Some cases fail validation because of a constraint cycle.
class RandomCluster {
 public:
  explicit RandomCluster(std::uint64_t seed) : random_{seed} {
    has_clones_ = random_.chance(2);
    has_trouble_ = random_.chance(3);
    is_cold_ = random_.chance(3);
    if (random_.chance(3)) text_ += "defaults resource-stickiness=100\n";
    for (const std::size_t count = 2 + random_.below(5); primitives_ < count;) {
      add_unit(primitives_ + 1 < count && random_.chance(4) ? 2 : 1);
    }
    for (std::size_t k = 1 + random_.below(7); k > 0; --k) add_constraint(k);
    if (random_.chance(8)) text_ += "node " + server() + " standby=on\n";
    if (has_trouble_ && random_.chance(3)) {
      text_ += one_of({"state server4 present\n", "state server1 absent unclean\n", "node server4 maintenance=on\n"});
    }
  }

  [[nodiscard]] const std::string& text() const { return text_; }
  /// Whether a resource may have to wait for an administrator or for a node.
  [[nodiscard]] bool has_trouble() const { return has_trouble_; }

 private:
  struct Name {
    std::string id;
    bool promotable = false;
  };

  std::string one_of(const std::vector<std::string>& words) { return random_.pick(words); }
  std::string server() { return one_of({"server1", "server4"}); }

  void add_unit(std::size_t size) {
    const bool cloned = has_clones_ && random_.chance(3);
    const bool promotable = cloned && random_.chance(2);
    const std::string node = server();
    std::string id;
    std::string members;
    for (std::size_t k = 0; k < size; ++k) {
      id = formatted("R{}", primitives_++);
      members += " " + id;
      text_ += "primitive " + id;
      if (random_.chance(4)) text_ += one_of({" allow-migrate=true", " critical=false", " priority=5"});
      if (has_trouble_ && random_.chance(5)) text_ += one_of({" is-managed=false", " target-role=Stopped"});
      text_ += "\n";
      for (const char* each : {"server1", "server4"}) {
        if (promotable) text_ += formatted("node {} master-{}={}\n", each, id, one_of({"5", "5", "10", "-1"}));
        if (cloned || each == node) add_state(id, each, promotable && each == node);
      }
      if (!cloned) names_.push_back({id});
    }
    if (size > 1) {
      id = "G" + id;
      text_ += "group " + id + members + "\n";
      if (!cloned) names_.push_back({id});
    }
    if (!cloned) return;
    text_ += formatted("clone C{0} {0} promotable={1} {2}\n", id, promotable,
                       one_of({"", "", "interleave=true", "ordered=true", "notify=true", "clone-max=1"}));
    names_.push_back({"C" + id, promotable});
  }

  void add_state(const std::string& id, const char* node, bool promoted) {
    if (is_cold_ || random_.chance(5)) return;
    std::string state = promoted ? "running promoted" : "running";
    if (random_.chance(6)) state = "failed needs-stop";
    if (has_trouble_ && random_.chance(6)) state = one_of({"unknown unprobed", "stopped pending=start may-run"});
    text_ += formatted("on {} {} {}\n", id, node, state);
  }

  std::string side_of_order(const Name& name) {
    const bool down = random_.chance(6);
    if (name.promotable && random_.chance(2)) return (down ? "demote " : "promote ") + name.id;
    return (down ? "stop " : "") + name.id;
  }

  void add_constraint(std::size_t k) {
    const Name one = random_.pick(names_);
    const Name other = random_.pick(names_);
    if (one.id == other.id || random_.chance(8)) {
      text_ += formatted("location l{} {} {} ", k, one.id, server());
      text_ += one_of({"-INFINITY", "-INFINITY", "50", "200", "-50"});
    } else if (random_.chance(2)) {
      text_ += formatted("colocation c{} {} with {} ", k, one.id, other.id);
      text_ += one_of({"INFINITY", "INFINITY", "INFINITY", "-INFINITY", "-INFINITY", "50", "-50"});
      if (one.promotable && random_.chance(2)) text_ += " role=Promoted";
      if (other.promotable)
        text_ += one_of({"", " with-role=Promoted", " with-role=Promoted", " with-role=Unpromoted"});
    } else {
      text_ += formatted("order o{} {} then ", k, side_of_order(one));
      text_ += side_of_order(other);
      text_ += one_of({"", "", "", " kind=Optional", " kind=Serialize", " symmetrical=false"});
    }
    text_ += "\n";
  }

  Random random_;
  bool has_clones_ = false;
  bool has_trouble_ = false;
  bool is_cold_ = false;  ///< nothing runs yet
  std::size_t primitives_ = 0;
  std::vector<Name> names_;  ///< what a constraint may name
  std::string text_;
};

}  // namespace duet::test
