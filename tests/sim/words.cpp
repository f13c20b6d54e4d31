// SPDX-License-Identifier: Apache-2.0
// F52, what is said to one node in trouble, changes on trial, and the requests in words of plans and stories:
//   move RESOURCE NODE       standby NODE       unstandby NODE      enable RESOURCE      disable RESOURCE
//   unmanage RESOURCE  manage RESOURCE  (is-managed)
//   update RESOURCE NUMBER   trial RESOURCE NUMBER SECONDS          keep                 take-back
//   property NAME [VALUE]    cleanup            try DEVICE          fence NODE           confirm NODE
//   leave-alone NODE         adopt              unclone CLONE       meta RESOURCE NAME [VALUE]
// A node is n1 or n2, a device d1 or d2.

#include <functional>
#include <map>
#include <sstream>

#include "core/base/format.hpp"
#include "tests/sim/request_parts.hpp"

namespace duet::sim {

namespace {

struct Words {
  std::string all;
  std::string object;
  std::string rest;
  std::string last;
  [[nodiscard]] static NodeId node(const std::string& name) { return NodeId{name == "n2" ? 2U : 1U}; }
  [[nodiscard]] std::string target() const { return formatted("{}", node(object).get()); }
};

NamedRequest action(ClusterAction what, const Words& words, const std::string& kind, const std::string& target = "") {
  return {action_request(std::move(what), words.all), kind, target};
}

NamedRequest update(const Words& words) {
  UpdateResource update;
  update.id = words.object;
  update.parameters["fake"] = words.rest;
  return edit(update, words.all);
}

NamedRequest on_trial(const Words& words) {
  NamedRequest request = update(words);
  request.request.confirm_within = std::chrono::seconds{std::stoi(words.last)};
  return request;
}

NamedRequest confirm(const Words& words) {
  NamedRequest request = action(ConfirmFenced{Words::node(words.object)}, words, "confirm", words.target());
  request.request.confirmed = true;
  return request;
}

using Maker = std::function<NamedRequest(const Words&)>;

const std::map<std::string, Maker>& makers() {
  static const std::map<std::string, Maker> all{
      {"move",
       [](const Words& w) {
         return action(MoveResource{w.object, Words::node(w.rest)}, w, "move");
       }},
      {"standby",
       [](const Words& w) {
         return edit(SetNodeAttributes{{Words::node(w.object)}, {{"standby", "on"}}}, w.all);
       }},
      {"unstandby",
       [](const Words& w) {
         return edit(SetNodeAttributes{{Words::node(w.object)}, {{"standby", ""}}}, w.all);
       }},
      {"enable", [](const Words& w) { return edit(meta_update(w.object, "target-role", ""), w.all); }},
      {"disable", [](const Words& w) { return edit(meta_update(w.object, "target-role", "Stopped"), w.all); }},
      {"unmanage", [](const Words& w) { return edit(meta_update(w.object, "is-managed", "false"), w.all); }},
      {"manage", [](const Words& w) { return edit(meta_update(w.object, "is-managed", ""), w.all); }},
      {"meta", [](const Words& w) { return edit(meta_update(w.object, w.rest, w.last), w.all); }},
      {"unclone", [](const Words& w) { return edit(RemoveClone{w.object}, w.all); }},
      {"update", update},
      {"trial", on_trial},
      {"keep",
       [](const Words&) {
         return NamedRequest{verdict_request(Verdict::keep), "edit", ""};
       }},
      {"take-back",
       [](const Words&) {
         return NamedRequest{verdict_request(Verdict::take_back), "edit", ""};
       }},
      {"property",
       [](const Words& w) {
         return edit(SetAttributes{AttributeScope::properties, {{w.object, w.rest}}}, w.all);
       }},
      {"cleanup", [](const Words& w) { return action(CleanupResource{}, w, "cleanup"); }},
      {"try",
       [](const Words& w) { return action(TryDevice{device("tried", w.object, "n1:vm1;n2:vm2")}, w, "cleanup"); }},
      {"fence",
       [](const Words& w) {
         return action(FenceNode{Words::node(w.object), FenceAction::reboot}, w, "fence", w.target());
       }},
      {"confirm", confirm},
      {"leave-alone",
       [](const Words& w) {
         return action(StopFencing{Words::node(w.object), {}}, w, "word");
       }},
      {"adopt", [](const Words& w) { return action(GiveUpBranch{}, w, "adopt"); }}};
  return all;
}

}  // namespace

AdminRequest verdict_request(Verdict verdict) {
  AdminRequest request = edit_request({}, verdict == Verdict::keep ? "confirm" : "rollback");
  request.verdict = verdict;
  return request;
}

std::optional<NamedRequest> word_request(const Plan& plan, const ClusterView& view, Rng& rng) {
  if (!view.fencing.empty() && rng.chance(1, 2)) {
    const NodeId target = view.fencing.front().target;
    return NamedRequest{action_request(StopFencing{target, {}}, formatted("stonith cancel n{}", target.get())), "word",
                        ""};
  }
  if (view.committed.unconfirmed && rng.chance(3, 4)) {
    return NamedRequest{verdict_request(rng.chance(2, 3) ? Verdict::keep : Verdict::take_back), "edit", ""};
  }
  const ClusterConfig& config = view.committed.config;
  auto request = rng.chance(1, 2) ? further_request(plan, config, rng) : random_request(plan, config, {}, rng);
  if (request && std::holds_alternative<std::vector<ConfigEdit>>(request->request.body)) {
    request->request.confirm_within = std::chrono::seconds{rng.range(5, 120)};
  }
  return request;
}

std::optional<NamedRequest> command_request(const std::string& words) {
  std::istringstream in{words};
  std::string verb;
  Words rest;
  rest.all = words;
  in >> verb >> rest.object >> rest.rest >> rest.last;
  const auto maker = makers().find(verb);
  if (maker == makers().end()) return std::nullopt;
  return maker->second(rest);
}

}  // namespace duet::sim
