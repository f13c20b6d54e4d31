// SPDX-License-Identifier: Apache-2.0
// One line, one fact. What is not said is the good state: two joined nodes, a fence device for both, everything probed
// and stopped.
#include "tests/unit/core/policy/case_file.hpp"

#include <algorithm>
#include <sstream>
#include <vector>

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/text.hpp"
#include "core/policy/forecast.hpp"
#include "core/policy/plan.hpp"
#include "tests/plancheck/check_plan.hpp"

namespace duet::test {

namespace {

using Words = std::vector<std::string>;

class Reader {
 public:
  Reader() {
    result_.config.name = "case";
    add_node(1, "server1");
    add_node(4, "server4");
    result_.config.devices.push_back({"vmfence", "fence_xvm", {}, {}, {}});
    result_.state.devices["vmfence"].verified = true;
  }

  bool line(const Words& words) {
    const std::string& verb = words[0];
    if (verb == "nodevice") {
      result_.config.devices.clear();
    } else if (verb == "unverified") {
      result_.state.devices.clear();
    } else if (verb == "run") {
      result_.run = true;
    } else if (verb == "quorate") {
      result_.quorate = words.at(1) == "yes";
    } else if (verb == "property" || verb == "defaults" || verb == "opdefaults") {
      Attributes& to = verb == "property"   ? result_.config.properties
                       : verb == "defaults" ? result_.config.resource_defaults
                                            : result_.config.operation_defaults;
      pairs(words, 1, to);
    } else if (verb == "node") {
      pairs(words, 2, node(words.at(1)).attributes);
    } else if (verb == "primitive") {
      primitive(words);
    } else if (verb == "group") {
      group(words);
    } else if (verb == "location") {
      result_.config.locations.push_back({words.at(1), words.at(2), node(words.at(3)).id, score(words.at(4))});
    } else if (verb == "colocation") {
      colocation(words);
    } else if (verb == "clone") {
      result_.config.clones.push_back({words.at(1), words.at(2), {}});
      pairs(words, 3, result_.config.clones.back().meta);
    } else if (verb == "order") {
      order(words);
    } else if (verb == "state") {
      node_state(words);
    } else if (verb == "on") {
      place(words);
    } else if (verb == "check") {
      check(words.at(1), result_.state.nodes[node(words.at(2)).id].fitness, words.at(3));
    } else if (verb == "last") {
      result_.state.resources[words.at(1)].last_node = node(words.at(2)).id;
    } else if (verb == "preferred") {
      result_.state.resources[words.at(1)].preferred = node(words.at(2)).id;
    } else if (verb == "fatal") {
      result_.state.resources[words.at(1)].fatal = true;
    } else if (verb == "fork") {
      result_.state.fork = "the configurations of both nodes have forked at 1.7";
    } else {
      return false;
    }
    return ok_;
  }

  PolicyCase take() { return std::move(result_); }

 private:
  void add_node(std::uint32_t id, const std::string& name) {
    result_.config.nodes.push_back({NodeId{id}, name, {}});
    NodeState& state = result_.state.nodes[NodeId{id}];
    state.membership = Membership::joined;
    state.incarnation = {BootId{"boot-" + name}, 1};
    state.in_corosync = true;
    state.reported = true;
    state.joined_at = id;
  }

  Node& node(const std::string& name) {
    for (Node& item : result_.config.nodes) {
      if (item.name == name) return item;
    }
    ok_ = false;
    return result_.config.nodes.front();
  }

  Score score(const std::string& text) {
    const auto parsed = Score::parse(text);
    ok_ = ok_ && parsed.has_value();
    return parsed ? *parsed : Score{};
  }

  static void pairs(const Words& words, std::size_t from, Attributes& to) {
    for (std::size_t i = from; i < words.size(); ++i) {
      const auto equals = words[i].find('=');
      if (equals != std::string::npos) to[words[i].substr(0, equals)] = words[i].substr(equals + 1);
    }
  }

  Duration duration(const std::string& text) {
    const auto parsed = parse_duration(text);
    ok_ = ok_ && parsed.has_value();
    return parsed ? *parsed : Duration{0};
  }

  void primitive(const Words& words) {
    Primitive item;
    item.id = words.at(1);
    item.agent = {"ocf", "duet", "Dummy"};
    std::size_t i = 2;
    for (; i < words.size() && words[i] != "op"; ++i) pairs({words[i]}, 0, item.meta);
    if (const auto agent = item.meta.extract("agent")) item.agent = AgentRef::parse(agent.mapped()).value();
    while (i < words.size()) {
      Operation operation;
      operation.action = words.at(++i);
      for (++i; i < words.size() && words[i] != "op"; ++i) {
        Attributes options;
        pairs({words[i]}, 0, options);
        for (const auto& [name, value] : options) {
          if (name == "interval") {
            operation.interval = duration(value);
          } else if (name == "timeout") {
            operation.timeout = duration(value);
          } else if (name == "on-fail") {
            operation.on_fail = enum_from_text<OnFail>(value);
            ok_ = ok_ && operation.on_fail;
          } else {
            operation.extra[name] = value;
          }
        }
      }
      item.operations.push_back(std::move(operation));
    }
    for (const Node& at : result_.config.nodes) {
      ResourceOnNode& place = result_.state.resources[item.id].on[at.id];
      place.activity = Activity::stopped;
      place.probed = true;
    }
    result_.config.primitives.push_back(std::move(item));
  }

  void check(const ObjectId& id, Fitness& fitness, const std::string& word) {
    if (word == "passed") {
      fitness.checks.push_back({id});
    } else if (word == "mute") {
      fitness.checks.push_back({id, "refused"});
      fitness.mute.push_back(id);
    } else if (word == "impossible") {
      fitness.uncheckable.push_back(id);
    } else {
      ok_ = ok_ && word == "awaited";
    }
  }

  void group(const Words& words) {
    Group item;
    item.id = words.at(1);
    for (std::size_t i = 2; i < words.size(); ++i) {
      if (words[i].find('=') == std::string::npos) {
        item.members.push_back(words[i]);
      } else {
        pairs({words[i]}, 0, item.meta);
      }
    }
    result_.config.groups.push_back(std::move(item));
  }

  void colocation(const Words& words) {
    Attributes options{{"role", "Started"}, {"with-role", "Started"}};
    pairs(words, 6, options);
    const auto role = parse_role(options["role"]);
    const auto with_role = parse_role(options["with-role"]);
    ok_ = ok_ && role && with_role;
    if (!ok_) return;
    result_.config.colocations.push_back(
        {words.at(1), words.at(2), words.at(4), score(words.at(5)), *role, *with_role});
  }

  // order ID [ACTION] A then [ACTION] B [kind=K] [symmetrical=no]
  void order(const Words& words) {
    OrderConstraint item;
    item.id = words.at(1);
    std::size_t i = 2;
    const auto side = [&](OrderAction& action, ObjectId& id) {
      if (enum_from_text<OrderAction>(words.at(i))) action = *enum_from_text<OrderAction>(words.at(i++));
      id = words.at(i++);
    };
    side(item.first_action, item.first);
    ++i;  // then
    side(item.then_action, item.then);
    Attributes options;
    pairs(words, i, options);
    if (options.contains("kind")) item.kind = enum_from_text<OrderKind>(options["kind"]).value_or(OrderKind::mandatory);
    if (options.contains("symmetrical")) item.symmetrical = parse_bool(options["symmetrical"]).value_or(true);
    result_.config.orders.push_back(std::move(item));
  }

  void node_state(const Words& words) {
    NodeState& state = result_.state.nodes[node(words.at(1)).id];
    const auto membership = enum_from_text<Membership>(words.at(2));
    ok_ = ok_ && membership;
    state.membership = membership.value_or(Membership::absent);
    state.reported = state.membership != Membership::absent;
    for (std::size_t i = 3; i < words.size(); ++i) {
      if (words[i] == "unclean") {
        state.unclean = true;
      } else if (words[i] == "leaving") {
        state.leaving = true;
      } else if (words[i] == "unreported") {
        state.reported = false;
      } else if (words[i].rfind("evidence=", 0) == 0) {
        const auto kind = enum_from_text<EvidenceKind>(words[i].substr(9));
        ok_ = ok_ && kind;
        state.evidence =
            Evidence{kind.value_or(EvidenceKind::fenced), node(words[1]).id, state.incarnation.boot, "E", "", {}};
      } else {
        ok_ = false;
      }
    }
  }

  // fail=ACTION:INTERVAL:COUNT:CODE[:STATUS]
  void failure(const std::string& text, ResourceOnNode& place) {
    Words parts;
    std::stringstream stream{text};
    for (std::string part; std::getline(stream, part, ':');) parts.push_back(part);
    FailureRecord record;
    const auto action = enum_from_text<Action>(parts.at(0));
    const auto status = parts.size() > 4 ? enum_from_text<OpStatus>(parts[4]) : OpStatus::done;
    ok_ = ok_ && action && status;
    record.action = action.value_or(Action::monitor);
    record.interval = duration(parts.at(1));
    record.count = score(parts.at(2)).value();
    record.last.exit_code = score(parts.at(3)).value();
    record.last.status = status.value_or(OpStatus::done);
    place.failures.push_back(record);
  }

  void place(const Words& words) {
    const Node& at = node(words.at(2));
    ResourceState& resource = result_.state.resources[words.at(1)];
    ResourceOnNode& item = resource.on[at.id];
    const BootId boot = result_.state.nodes[at.id].incarnation.boot;
    const auto activity = enum_from_text<Activity>(words.at(3));
    ok_ = ok_ && activity;
    item.activity = activity.value_or(Activity::unknown);
    if (item.activity == Activity::running || item.activity == Activity::failed) {
      item.may_run = MayRun{boot, {}};
      resource.last_node = at.id;
    }
    for (std::size_t i = 4; i < words.size(); ++i) {
      const std::string& word = words[i];
      if (word == "unprobed") {
        item.probed = false;
      } else if (word == "promoted") {
        item.promotion = Promotion::promoted;
        item.may_be_promoted = true;
        resource.last_promoted = at.id;
      } else if (word == "may-run") {
        item.may_run = MayRun{boot, {}};
      } else if (word == "sibling-ran") {
        item.sibling_ran = true;
      } else if (word == "retried") {
        item.retries = 1;
      } else if (word == "needs-stop") {
        item.needs_stop = true;
      } else if (word == "stop-failed") {
        item.stop_failed = true;
      } else if (word == "unavailable") {
        item.unavailable.emplace().exit_code = 5;
      } else if (word == "caused-fencing") {
        item.caused_fencing = true;
      } else if (word.starts_with("quick=")) {
        item.quick_failures = static_cast<std::uint32_t>(score(word.substr(6)).value());
      } else if (word == "inconclusive") {
        item.inconclusive_probes = 1;
      } else if (word == "unanswered") {
        item.unanswered_starts = 1;
      } else if (word == "hard-ban") {
        item.hard_ban = true;
      } else if (word.rfind("pending=", 0) == 0) {
        item.pending = PendingOp{{1, 1, NodeId{1}}, enum_from_text<Action>(word.substr(8)).value_or(Action::probe), ""};
      } else if (word.rfind("fail=", 0) == 0) {
        failure(word.substr(5), item);
      } else {
        ok_ = false;
      }
    }
  }

  PolicyCase result_;
  bool ok_ = true;
};

std::string name_of(const ClusterConfig& config, std::optional<NodeId> node) {
  return node ? config.node_name(*node) : "nowhere";
}

void print_forecast(const PolicyCase& input, std::string& out) {
  const Forecast result = forecast({input.config, input.state, input.quorate, {}});
  for (std::size_t i = 0; i < result.rounds.size(); ++i) {
    out += formatted("then {}:", i + 1);
    for (const PlannedOp& step : result.rounds[i]) {
      out += formatted(" {} {} {};", to_string(step.action), step.resource, input.config.node_name(step.node));
    }
    out.back() = '\n';
  }
  out += "end:";
  for (const Primitive& primitive : input.config.primitives) {
    for (const Node& node : input.config.nodes) {
      const ResourceOnNode* place = result.end.find(primitive.id, node.id);
      const bool active = place != nullptr && result.end.nodes.at(node.id).membership != Membership::absent &&
                          (place->activity == Activity::running || place->activity == Activity::failed);
      if (active) out += formatted(" {} {} {};", primitive.id, to_string(place->activity), node.name);
    }
  }
  out += result.settled ? "\n" : " NOT SETTLED\n";
}

}  // namespace

PolicyCase read_case(const std::string& text, std::string& error) {
  Reader reader;
  std::stringstream lines{text};
  for (std::string line; std::getline(lines, line);) {
    if (line.empty() || line[0] == '#') continue;
    Words words;
    std::stringstream stream{line};
    for (std::string word; stream >> word;) words.push_back(word);
    if (!words.empty() && !reader.line(words)) error = "cannot read: " + line;
  }
  return reader.take();
}

std::vector<std::string> plan_faults(const PolicyCase& input) {
  constexpr int most_rounds = 100;
  ClusterState state = input.state;
  for (int round = 0; round < most_rounds; ++round) {
    const PolicyInput now{input.config, state, input.quorate, {}};
    Words faults = plancheck::check_plan(policy::Picture{now}, make_plan(now));
    Forecast next = forecast(now, 1);
    // The first round may only end what was pending.
    if (!faults.empty() || (next.settled && round > 0)) return faults;
    state = std::move(next.end);
  }
  return {"it does not come to rest"};
}

std::string print_plan(const PolicyCase& input) {
  const ClusterConfig& config = input.config;
  const Plan plan = make_plan({config, input.state, input.quorate, {}});
  std::string out;
  for (const Primitive& primitive : config.primitives) {
    const PlacementDecision& decision = plan.placement.at(primitive.id);
    out += formatted("place {} {} ({}) {}\n", primitive.id, name_of(config, decision.node),
                     to_string(decision.why.reason), decision.why.text);
    for (const auto& [node, verdict] : decision.verdicts) {
      for (std::size_t i = 0; i < verdict.why.size(); ++i) {
        out += formatted("  not {} ({}) {}\n", config.node_name(node), to_string(verdict.why[i].reason),
                         verdict.why[i].text);
      }
      for (const std::string& fix : verdict.fix) out += formatted("  fix {}\n", fix);
    }
  }
  for (const auto& [id, why] : plan.blocked)
    out += formatted("blocked {} ({}) {}\n", id, to_string(why.reason), why.text);
  for (const FenceDemand& demand : plan.fences) {
    out += formatted("fence {} {} for {}: {}\n", config.node_name(demand.target), to_string(demand.cause),
                     demand.resource, demand.why);
  }
  for (const PlannedOp& step : plan.operations) {
    out += formatted("{} {} {} {} ({}) {}\n", step.ready ? "now " : "wait", to_string(step.action), step.resource,
                     config.node_name(step.node), to_string(step.why.reason), step.why.text);
    for (const Why& why : step.waits_for) out += formatted("  for ({}) {}\n", to_string(why.reason), why.text);
  }
  if (input.run) print_forecast(input, out);
  return out;
}

}  // namespace duet::test
