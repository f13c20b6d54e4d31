// SPDX-License-Identifier: Apache-2.0
// See drill_faults.hpp.
#include "daemon/execd/machine/drill_faults.hpp"

#include <fcntl.h>
#include <sys/reboot.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

#include "core/base/format.hpp"
#include "daemon/execd/common/boot.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/process/agent_file.hpp"
#include "platform/process/cgroup.hpp"
#include "platform/process/child.hpp"
#include "platform/process/own_kernel.hpp"
#include "platform/process/read_file.hpp"
#include "platform/process/run.hpp"

namespace duet::execd {

namespace {

constexpr Duration undo_again{100ms};

/// For what blocks: disks that are synced, programs. Never taken down.
WorkerPool& drill_worker() {
  static WorkerPool* const worker = new WorkerPool{1, 4};
  return *worker;
}

/// Every packet but those of the machine to itself. The kernel forgets the elements after their time-out, and with them
/// ends the cut: it needs nobody who lifts it.
std::string cut_rules() {
  const auto seconds = fault_limit / 1s;
  return formatted(
      "table inet duet_drill {{\n"
      "  set cut {{ typeof meta nfproto; flags timeout; elements = {{ ipv4 timeout {0}s, ipv6 timeout {0}s }} }}\n"
      "  chain in {{ type filter hook input priority -300; iifname != \"lo\" meta nfproto @cut drop; }}\n"
      "  chain through {{ type filter hook forward priority -300; meta nfproto @cut drop; }}\n"
      "  chain out {{ type filter hook output priority -300; oifname != \"lo\" meta nfproto @cut drop; }}\n"
      "}}\n",
      seconds);
}

constexpr const char* forget_cut = "table inet duet_drill\ndelete table inet duet_drill\n";

Result<AgentFile> find_nft(const std::string& directory) {
  auto program = open_agent(directory, "nft");
  if (program) return program;
  return fail(Errc::not_found, "the network of this machine cannot be cut", program.error().what,
              "install the package nftables");
}

void run_nft(const std::string& directory, const std::string& rules) {
  const auto program = find_nft(directory);
  const auto ran =
      program ? run_to_end({.command = {program->path, "-f", "-"}, .input = rules}) : std::unexpected{program.error()};
  if (!ran) return log::write(log::Level::error, "drill: " + ran.error().what);
  if (!ran->end.succeeded()) log::write(log::Level::error, "crash test: nft " + ending_text(ran->end));
}

void log_failure(const Result<void>& result) {
  if (!result) log::write(log::Level::error, "drill: " + result.error().what + ": " + result.error().why);
}

/// Nobody else's machine ends with this one.
Result<void> check_end(DrillFault fault, const KernelSigns& signs) {
  return fault == DrillFault::panic ? check_own_kernel(signs) : check_own_power(signs);
}

/// In the worker: it may wait for a disk first.
void end_machine(const CauseFault& order, const std::string& trigger) {
  if (order.sync) sync();
  const KernelSigns signs = read_kernel_signs();
  if (order.fault == DrillFault::panic) return log_failure(crash_kernel(signs, trigger));
  if (auto own = check_end(order.fault, signs); !own) return log_failure(own);
  if (reboot(RB_POWER_OFF) != 0) log_failure(fail(Errc::backend, "power off", std::strerror(errno)));
}

void remove_everywhere(const net::IpAddress& address) {
  auto netlink = net::NetlinkSocket::open();
  if (!netlink) return log_failure(fail(Errc::backend, netlink.error().what));
  const auto network = net::read_network(*netlink);
  if (!network) return log_failure(fail(Errc::backend, network.error().what));
  for (const net::Address& found : network->addresses) {
    if (found.address == address) log_failure(net::remove_address(*netlink, found));
  }
}

bool ends_machine(DrillFault fault) {
  return fault == DrillFault::panic || fault == DrillFault::power_off;
}

}  // namespace

const char* fault_name(DrillFault fault) {
  switch (fault) {
    case DrillFault::panic:
      return "kernel panic";
    case DrillFault::power_off:
      return "power off";
    case DrillFault::network:
      return "network cut";
    case DrillFault::freeze:
      return "corosync and duetd frozen";
    case DrillFault::corosync:
      return "corosync killed";
    case DrillFault::duetd:
      return "duetd killed";
    case DrillFault::resource:
      return "resource killed";
  }
  return "?";
}

DrillFaults::DrillFaults(Loop& loop, const Settings& settings, units::UnitManager& units, const Watches& watches,
                         ClusterControl& control)
    : loop_{loop},
      settings_{settings},
      units_{units},
      watches_{watches},
      control_{control},
      note_{settings.run_directory + "/drill"},
      begin_{loop, [this] { begin(); }},
      undo_{loop, [this] { undo(); }} {}

void DrillFaults::carry_out(const CauseFault& order, Done done) {
  if (auto good = check(order); !good || !ends_machine(order.fault)) return answer(order, good, done);
  const bool taken = drill_worker().run([this, order, done] {
    auto own = check_end(order.fault, read_kernel_signs());
    // Checked once more: another drill may have begun meanwhile.
    loop_.post([this, order, done, own = std::move(own)] { answer(order, own ? check(order) : own, done); });
  });
  if (!taken) done(fail(Errc::busy, "another crash test is still running", "", "try again in a minute"));
}

Result<void> DrillFaults::check(const CauseFault& order) const {
  if (settings_.sysrq_trigger.empty()) {
    return fail(Errc::refused, "this duet-execd does not run crash tests", "it was not started by systemd");
  }
  if (const auto boot = read_boot_id(); !boot || *boot != order.boot) {
    return fail(Errc::refused, "the request is for another machine or an earlier boot of this one",
                "this machine's boot id differs from the one the cluster has for that node",
                "duet status; duet pcsd status");
  }
  if (order_) {
    return fail(Errc::busy, "a crash test is already running on this node", fault_name(order_->fault),
                "try again in a minute");
  }
  if (order.fault == DrillFault::resource && !watches_.lifeline(order.resource)) {
    return fail(Errc::not_found, order.resource + " has nothing to kill on this node",
                "it does not run on this machine, or it has neither a unit, an address nor a process",
                "another --resource");
  }
  if (order.fault != DrillFault::network) return {};
  const auto program = find_nft(settings_.fence_directory);
  return program ? Result<void>{} : Result<void>{std::unexpected{program.error()}};
}

void DrillFaults::answer(const CauseFault& order, const Result<void>& result, const Done& done) {
  if (result && !order.only_check) {
    order_ = order;
    // Durable enough: what a restart of the machine takes away needs no undoing.
    log_failure(replace_file(AT_FDCWD, note_, std::to_string(static_cast<int>(order.fault))));
    begin_.arm_in(fault_pause);
  }
  done(result);
}

void DrillFaults::begin() {
  const CauseFault order = *order_;
  log::write(log::Level::warning, formatted("crash test: {} {}", fault_name(order.fault), order.resource));
  undo_.arm_in(order.fault == DrillFault::duetd || order.fault == DrillFault::resource ? Duration{1s} : fault_limit);
  if (ends_machine(order.fault)) {
    static_cast<void>(drill_worker().run([order, trigger = settings_.sysrq_trigger] { end_machine(order, trigger); }));
  } else if (order.fault == DrillFault::network) {
    static_cast<void>(
        drill_worker().run([directory = settings_.fence_directory] { run_nft(directory, forget_cut + cut_rules()); }));
  } else if (order.fault == DrillFault::freeze) {
    signal(corosync_unit, SIGSTOP);
    signal(duetd_unit, SIGSTOP);
  } else if (order.fault == DrillFault::resource) {
    if (const auto life = watches_.lifeline(order.resource)) hit(*life);
  } else {
    signal(order.fault == DrillFault::corosync ? corosync_unit : duetd_unit, SIGKILL);
  }
}

void DrillFaults::hit(const Watches::Lifeline& life) {
  if (life.address) return remove_everywhere(*life.address);
  if (!life.cgroup.empty()) return CgroupTree::kill(life.cgroup);
  units_.kill(life.unit, log_failure);
}

void DrillFaults::signal(const char* unit, int number) {
  units_.kill(unit, log_failure, number);
}

void DrillFaults::undo() {
  // systemd is asked for most of it, and a process that has just begun has not reached it yet.
  if (!units_.connected()) return undo_.arm_in(undo_again);
  const DrillFault fault = std::exchange(order_, std::nullopt)->fault;
  unlink(note_.c_str());
  if (fault == DrillFault::freeze) {
    signal(corosync_unit, SIGCONT);
    signal(duetd_unit, SIGCONT);
  } else if (fault == DrillFault::corosync) {
    start_corosync_again();
  } else if (fault == DrillFault::network) {
    static_cast<void>(drill_worker().run([directory = settings_.fence_directory] { run_nft(directory, forget_cut); }));
  }
}

/// Unless somebody has stopped it on purpose meanwhile.
void DrillFaults::start_corosync_again() {
  units_.query(corosync_unit, [this](const Result<units::UnitState>& state) {
    if (state && state->active_state == "failed") control_.carry_out(ClusterVerb::start, log_failure);
  });
}

void DrillFaults::undo_left_over() {
  const auto note = read_file(note_, 16);
  const int number = note && note->size() == 1 ? note->front() - '0' : -1;
  if (number < 0 || number > static_cast<int>(DrillFault::resource)) return;
  order_ = CauseFault{static_cast<DrillFault>(number), {}};
  log::write(log::Level::warning, formatted("crash test: {}: undone after a restart", fault_name(order_->fault)));
  undo();
}

}  // namespace duet::execd
