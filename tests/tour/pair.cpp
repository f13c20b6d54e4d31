// SPDX-License-Identifier: Apache-2.0
// See pair.hpp. The simulator's own host loses and delays its notices at random, so this file sends them instead.
#include "tests/tour/pair.hpp"

#include <utility>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "tests/sim/request_parts.hpp"

namespace duet::tour {

namespace {

/// The timeouts of corosync are those of a new pair. The other durations resemble those of the demo's containers.
constexpr std::string_view tour_plan = R"(seed 1
small
option token_ms 3000
option consensus_ms 300
option fence_ms 30
option serial_host 1
)";
constexpr Duration host_notices_after = 300ms;

CreateResource group_member(const ObjectId& id, AgentRef agent, Attributes parameters, Duration monitor_interval) {
  Primitive primitive;
  primitive.id = id;
  primitive.agent = std::move(agent);
  primitive.parameters = std::move(parameters);
  primitive.operations = {sim::operation("monitor", monitor_interval, 20s)};
  return {std::move(primitive), GroupPlace{"hagroup", std::nullopt, std::nullopt}};
}

std::string plan_name(int node) {
  return formatted("n{}", node + 1);
}

}  // namespace

Pair::Pair() : plan_{sim::parse_plan(tour_plan).value()} {
  world_.naming = {"TestCluster", {"server1", "server4"}, DUET_VERSION};
  world_.fence.said_on = [this](int listener, int about) {
    notify(listener, about, {.running_in_lane = 1, .cut_off = !world_.fence.network(about)});
  };
  recorder_.on_event([this](Duration, const TraceEvent& event) {
    const int node = static_cast<int>(event.node) - 1;
    if (event.kind == TraceKind::power_off && !world_.fence.network(node))
      world_.scheduler.after(0ms, [this, node] { set_cable(node, true); });
  });
}

void Pair::set_up() {
  for (const int node : {server1, server4}) world_.power_up(node, plan_.ms("boot_ms"));
  report_readiness();
  run_for(20s);
  FenceDevice vmfence = sim::device("vmfence", "d1", "server1:vm1;server4:vm2");
  vmfence.parameters["notice"] = "yes";
  std::vector<ConfigEdit> edits{
      CreateDevice{std::move(vmfence)},
      group_member("VIP", {"ocf", "heartbeat", "IPaddr2"}, {{"ip", "10.77.0.100"}, {"cidr_netmask", "24"}}, 30s),
      group_member("haproxy", {"systemd", "", "haproxy"}, {}, 60s)};
  submit(server1, sim::edit_request(std::move(edits), "cluster.sh"), "edit", "");
}

void Pair::command(int node, const std::string& words, const std::string& typed) {
  sim::NamedRequest named = sim::command_request(words).value();
  named.request.command = typed;
  submit(node, std::move(named.request), named.what, named.target);
}

void Pair::submit(int node, AdminRequest request, const std::string& what, const std::string& target) {
  const std::string typed = request.command;
  request.author = "root@" + view(node).node_name;
  const auto reply = world_.admin.ask(node, std::move(request), what, target, 30s);
  if (!failure_ && (!reply || reply->error))
    failure_ = formatted("'{}' failed: {}", typed, reply ? reply->error->what : "no answer");
}

void Pair::break_resource(int node, const ObjectId& resource, const std::string& symptom) {
  announce("resource-dies", plan_name(node));
  world_.node(node).exec()->stop_behind_the_back(resource);
  sim::ExecClient& duetd = *world_.node(node).duetd();
  duetd.exec_reply(ResourceHint{resource, vouched(symptom)}, 5ms);
}

void Pair::cut_power(int node) {
  announce("power-loss", plan_name(node));
  world_.node(node).power_off("power loss");
  world_.scheduler.after(host_notices_after,
                         [this, node] { notify(1 - node, node, {.how = xvm::MachineEnd::shut_down}); });
}

void Pair::unplug(int node) {
  announce("cut-link", "link");
  set_cable(node, false);
}

void Pair::stop_fence_host() {
  announce("fence-host-down", "d1");
  world_.fence.set_fault("d1", sim::DeviceFault::host_down);
  fence_host_runs_ = false;
}

void Pair::repair() {
  world_.heal();
  fence_host_runs_ = true;
}

/// The checkers allow a fencing only after a fault that they were told of.
void Pair::announce(const std::string& fault, const std::string& target) {
  world_.record(TraceEvent{TraceKind::fault, 0, {}, 0, {{"fault", fault}, {"target", target}}});
}

void Pair::set_cable(int node, bool plugged) {
  world_.fence.set_network(node, plugged);
  for (const int sender : {server1, server4}) world_.corosync.set_path(sender, plugged);
}

void Pair::notify(int listener, int about, xvm::Notice notice) {
  notice.domain = formatted("vm{}", about + 1);
  notice.sender = notice.sequence = 1;
  sim::Driver* const duetd = world_.node(listener).duetd();
  if (duetd != nullptr && fence_host_runs_ && world_.fence.network(listener)) duetd->notice(notice);
}

/// The simulated executor examines no readiness. Its machine lacks nothing, and duet-execd would keep saying so.
void Pair::report_readiness() {
  Fitness fitness;
  fitness.readiness.emplace().round = 1;
  for (const int node : {server1, server4}) {
    if (sim::SimExec* const exec = world_.node(node).exec(); exec != nullptr) exec->report(fitness);
  }
  world_.scheduler.after(1s, [this] { report_readiness(); });
}

void Pair::expect_group_on(std::optional<int> node) {
  for (const int each : {server1, server4}) {
    const sim::SimExec* const exec = world_.node(each).exec();
    for (const char* resource : {"VIP", "haproxy"}) {
      const bool runs = exec != nullptr && exec->is_up(resource);
      if (failure_ || runs == (node == each)) continue;
      failure_ = formatted("{} {} on {}", resource, runs ? "runs" : "does not run",
                           world_.naming.nodes.at(static_cast<std::size_t>(each)));
    }
  }
}

std::optional<std::string> Pair::failure() const {
  const auto& violation = suite_.violation();
  if (violation) return formatted("invariant {} is violated: {}", violation->invariant, violation->text);
  return failure_;
}

const NodeCore& Pair::core(int node) {
  sim::Driver* const duetd = world_.node(node).duetd();
  DUET_INVARIANT(duetd != nullptr);
  return duetd->core();
}

ClusterView Pair::view(int node) {
  return core(node).view(world_.node(node).clock(), world_.wall(node));
}

}  // namespace duet::tour
