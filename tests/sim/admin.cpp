// SPDX-License-Identifier: Apache-2.0
// Questions to the daemons and their answers.
#include "tests/sim/admin.hpp"

#include <algorithm>
#include <utility>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/node/driver_trace.hpp"
#include "tests/sim/requests.hpp"
#include "tests/sim/versions.hpp"
#include "tests/sim/world.hpp"

namespace duet::sim {

void SimAdmin::random_step(int node, std::uint64_t salt) {
  Driver* duetd = world_.node(node).duetd();
  if (duetd == nullptr || world_.node(node).paused()) return;
  Rng rng{world_.plan.seed + salt, "administrator"};
  std::set<NodeId> off;
  for (int each = 0; each < 2; ++each) {
    // Nor does he confirm the node that was the last to serve to one that has missed its changes: that is how a fork is
    // made (S3d), and no run gets well from it without a choice of people.
    const bool knows =
        world_.plan.option("forks") != 0 || has_all_of(world_.node(node).disk.image(), world_.node(each).disk.image());
    if (!world_.has_power(each) && knows) off.insert(world_.node(each).id());
  }
  auto request = random_request(world_.plan, duetd->core().committed().config, off, rng);
  if (request) send(node, std::move(request->request), request->what, request->target);
}

void SimAdmin::random_change(int node, std::uint64_t salt) {
  Driver* duetd = world_.node(node).duetd();
  if (duetd == nullptr || world_.node(node).paused()) return;
  Rng rng{world_.plan.seed + salt, "changes"};
  auto request = further_request(world_.plan, duetd->core().committed().config, rng);
  if (request) send(node, std::move(request->request), request->what, request->target);
}

void SimAdmin::random_word(int node, std::uint64_t salt) {
  Driver* duetd = world_.node(node).duetd();
  if (duetd == nullptr || world_.node(node).paused()) return;
  Rng rng{world_.plan.seed + salt, "words"};
  const ClusterView view = duetd->core().view(world_.node(node).clock(), WallTime{});
  if (view.state.fork && world_.plan.option("forks") != 0) return adopt(node, rng);
  auto request = word_request(world_.plan, view, rng);
  if (request) send(node, std::move(request->request), request->what, request->target);
}

void SimAdmin::use_newer_feature(int node, std::uint64_t salt) {
  if (world_.node(node).paused()) return;
  const ConfigEdit edit = SetAttributes{AttributeScope::properties, {{made_up_setting, formatted("{}", salt)}}};
  send(node, edit_request({edit}, "newer feature"), "edit", "");
}

void SimAdmin::adopt(int node, Rng& rng) {
  send(node, action_request(GiveUpBranch{}, "config adopt"), "adopt", "");
  if (!rng.chance(1, 3)) return;
  world_.scheduler.after(rng.between(0ms, 5ms), [this, node] { command(1 - node, "adopt"); });
}

void SimAdmin::command(int node, const std::string& words) {
  if (world_.node(node).paused()) return;  // nobody can speak to it, so it owes no answer
  auto request = command_request(words);
  DUET_INVARIANT(request.has_value());
  send(node, std::move(request->request), request->what, request->target);
}

std::uint64_t SimAdmin::send(int node, AdminRequest request, const std::string& what, const std::string& target) {
  Driver* duetd = world_.node(node).duetd();
  if (duetd == nullptr) return 0;
  request.unix_ms = world_.wall(node).unix_ms;
  const std::uint64_t client = ++clients_;
  request.command += formatted(" #{}", client);  // by which S21 knows what became of it
  open_[client] = Open{node, what};
  TraceEvent event{TraceKind::admin_req, 0, {}, 0, {}};
  event.text = {{"client", formatted("{}", client)}, {"what", what}, {"command", request.command}};
  if (!target.empty()) event.text["target"] = target;
  world_.node(node).emit(std::move(event));
  duetd->ask(client, request);
  return client;
}

std::optional<AdminReply> SimAdmin::ask(int node, AdminRequest request, const std::string& what,
                                        const std::string& target, Duration patience) {
  const std::uint64_t client = send(node, std::move(request), what, target);
  if (client == 0) return std::nullopt;
  watched_[client] = std::nullopt;
  const Duration end = world_.scheduler.now() + patience;
  while (!world_.scheduler.stopped() && world_.scheduler.now() < end && open_.contains(client)) {
    world_.scheduler.run_until(world_.scheduler.now() + 5ms);
  }
  std::optional<AdminReply> reply = watched_[client];
  watched_.erase(client);
  return reply;
}

void SimAdmin::answered(int node, std::uint64_t client, const AdminReply& reply) {
  const auto found = open_.find(client);
  if (found == open_.end()) return;
  world_.node(node).emit(answer_event(client, found->second.what, reply));
  if (found->second.what == "dlm") world_.dlm.answered(node, reply);
  if (const auto watched = watched_.find(client); watched != watched_.end()) watched->second = reply;
  open_.erase(client);
}

void SimAdmin::daemon_ended(int node) {
  for (auto it = open_.begin(); it != open_.end();) {
    if (it->second.node != node) {
      ++it;
      continue;
    }
    TraceEvent silence = answer_event(it->first, it->second.what, AdminReply{});
    silence.text["result"] = "unknown";
    world_.node(node).emit(std::move(silence));
    it = open_.erase(it);
  }
}

}  // namespace duet::sim
