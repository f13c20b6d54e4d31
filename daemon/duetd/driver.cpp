// SPDX-License-Identifier: Apache-2.0
// One function for each kind of command that the core gives, one for each callback that becomes an event.
#include "daemon/duetd/driver.hpp"

#include <sysexits.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <utility>

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/codec/exec_codec.hpp"
#include "core/codec/handover_codec.hpp"
#include "core/codec/stream_codec.hpp"
#include "core/message/alert.hpp"
#include "core/message/cut_off.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/setup/replacement.hpp"
#include "daemon/duetd/cluster_check.hpp"
#include "daemon/duetd/stored_view.hpp"
#include "daemon/duetd/version.hpp"
#include "platform/clock/clock.hpp"
#include "platform/corosync/control.hpp"
#include "platform/log/log.hpp"
#include "platform/nodename/node_name.hpp"
#include "platform/process/child.hpp"

namespace duet {
namespace {

constexpr const char* group_name = "duet";
/// After its join, a duetd has begun what was due within this time.
constexpr Duration first_orders = 1s;
/// A new duetd usually reaches duet-execd and corosync in a tenth of this.
constexpr Duration first_connections = 2s;

LeaveReason reason_of(corosync::Departure departure) {
  switch (departure) {
    case corosync::Departure::leave:
      return LeaveReason::leave;
    case corosync::Departure::node_down:
      return LeaveReason::node_down;
    case corosync::Departure::process_down:
      return LeaveReason::process_down;
  }
  return LeaveReason::process_down;
}

void log_event_file(const std::string& problem) {
  if (problem.empty()) return log::write(log::Level::notice, "the event history is being stored again");
  log::write(log::Level::warning, "the event history on disk is incomplete: " + problem);
}

/// An enabled duetd meets it at a boot before the set-up, and must not store it as its cluster.
bool is_sample_ring(const corosync::ClusterInfo& info) {
  RingFact ring;
  ring.cluster = info.name;
  for (const auto& node : info.nodes) ring.addresses.push_back(node.address);
  return setup::is_packaged_ring(ring);
}

std::string unstable_links_text(const std::vector<corosync::UnstableLink>& links, const corosync::ClusterInfo& info) {
  using corosync::LinkHistory;
  std::string text;
  for (const corosync::UnstableLink& link : links) {
    const auto* const node = info.node(link.node);
    text += formatted("corosync's link {} to {} is unstable: ", link.link,
                      node == nullptr ? std::to_string(link.node.get()) : node->name);
    text += link.quality == corosync::LinkQuality::flapping
                ? formatted("it failed {} or more times in the last {}; ", LinkHistory::flapping_failures,
                            format_duration(LinkHistory::flapping_within))
                : formatted("it lost {} % or more of its pings in the last {}; ", LinkHistory::lossy_percent,
                            format_duration(LinkHistory::lossy_within));
  }
  return text.empty() ? text : text + "check the cables and switches";
}

}  // namespace

/// One command each. In the order in which the core gives them.
struct Driver::Performer {
  Driver& driver;

  void operator()(const Multicast& command) const { driver.session_.multicast(encode(command.message)); }
  void operator()(const DiscardUnsent&) const { driver.session_.discard_unsent(); }
  void operator()(Persist& command) const { driver.store_->persist(command.token, std::move(command.records)); }
  void operator()(const Execute& command) const {
    // A failure is a lost connection: the channel reports it, and at the next welcome the executor sees what was lost.
    static_cast<void>(driver.exec_->send(encode(command.request)));
  }
  void operator()(const FollowNotices& command) const { driver.notices_.follow(command.devices); }
  void operator()(const CancelWaitForAll&) const { corosync::cancel_wait_for_all_in_background(); }
  void operator()(const LookForProcess& command) const {
    if (has_ended(static_cast<pid_t>(command.pid))) driver.feed(ProcessEnded{command.pid});
  }
  void operator()(AskForFarewell& command) const { driver.farewell_.ask(std::move(command)); }
  void operator()(Answer& command) const {
    // The core does not know the interfaces, and would suggest confirming that a peer is off which may be healthy.
    if (std::optional<Error>& error = command.reply.error; error && error->code == Errc::no_quorum) {
      const ClusterView view = driver.view();
      if (const Finding* own = cut_off(view)) error->fix = own->text_with_fix();
    }
    driver.handlers_.answer(command.client, command.reply);
  }
  void operator()(const LogLine& command) const {
    const std::size_t own = command.text.size() - command.rest.size();
    if (command.rest.empty()) return log::write(command.level, command.text);
    const std::string rest =
        command.rest.is_attributed() ? command.rest.for_readers(hidden_text) : driver.public_text().shown(command.rest);
    log::write_quoting(command.level, {command.text.substr(0, own) + rest, command.text});
  }
  void operator()(const Trace&) const {}  // the tracer has it
  void operator()(const Stopped& command) const {
    if (command.stays_out) driver.crashes_->stay_out_until(boot_now() + driver.time_to_fence());
    driver.attempt_ends_.reset();
    driver.handlers_.ended(command.reason, EXIT_SUCCESS);
  }
};

Driver::Driver(Loop& loop, const DuetdOptions& options, std::optional<Tracer> trace, Handlers handlers)
    : loop_{loop},
      options_{options},
      trace_{std::move(trace)},
      handlers_{std::move(handlers)},
      event_file_{
          loop, options.state_directory, {[this](std::uint64_t number) { return events(number); }, log_event_file}, {}},
      wakeup_{loop, [this] { feed(TimePassed{}); }},
      session_{loop,
               group_name,
               {[this](const auto& info, const auto& votes) { opened(info, votes); },
                [this](const std::string& why) {
                  log::write(log::Level::warning, "lost the connection to corosync: " + why);
                  health_.stop();
                  feed(StreamClosed{});
                },
                [this](const std::string& why) {
                  if (why == refused_) return;
                  refused_ = why;
                  log::write(log::Level::warning, "waiting for corosync: " + why);
                  handlers_.changed();
                },
                [this](const corosync::View& view) { view_changed(view); },
                [this](const corosync::QuorumState& state) { quorum_changed(state); },
                [this](NodeId sender, const Bytes& bytes) { message(sender, bytes); }}},
      health_{loop, [this](const corosync::Health& health) { health_changed(health); }},
      notices_{loop,
               {[this](const DeriveNoticeKey& order) { static_cast<void>(exec_->send(encode(ExecRequest{order}))); },
                [this](const xvm::Notice& notice) { feed(HostNoticed{notice}); },
                [this](const std::string& why) {
                  warn(Code::fence_notices_lost,
                       why.empty() ? why : "cannot receive notices from the fence host: " + why);
                },
                [](const std::string& text) { log::write(log::Level::info, text); }}},
      alerts_{loop, alertd_socket_path,
              [this](std::vector<Sentence> problems) { feed(AlertsReported{std::move(problems)}); }},
      disks_{loop, options.state_directory, [this](const Fitness& fitness) { feed(DisksChecked{fitness}); }},
      farewell_{loop, std::filesystem::path{options.exec_socket}.replace_filename("admind.sock"),
                [this](FarewellAnswered answer) { feed(std::move(answer)); }},
      node_name_{local_node_name()} {}

void Driver::start(std::unique_ptr<Store> store, RunRecord handover, RunRecord attempts) {
  started_ = boot_now();
  network_.start();
  store_ = std::move(store);
  stored_ = store_->take_image();
  stored_events_ = Timeline{event_file_.load()};
  handover_file_ = std::move(handover);
  handover_ = decode_handover(handover_file_.load());
  // Neither a farewell nor a handover of a later version may outlast the start of this process.
  if (!handover_) handover_file_.store({});
  crashes_ = std::make_unique<CrashLoop>(std::move(attempts));
  const Duration wait = crashes_->wait(boot_now());
  if (wait == Duration{0}) return connect();
  log::write(log::Level::error, formatted("{} ({}s)", waits_for(), wait / 1s));
  connect_.arm_in(wait);
}

void Driver::connect() {
  crashes_->begin_attempt(boot_now());
  attempt_ends_ = boot_now() + limits::peer_silence;
  exec_ = std::make_unique<ipc::Channel>(
      loop_, ipc::ChannelOptions{.path = options_.exec_socket},
      ipc::ChannelHandlers{[this] {
                             const ExecHello hello{1, static_cast<std::uint32_t>(getpid())};
                             static_cast<void>(exec_->send(encode(ExecRequest{hello})));
                           },
                           [this](const Bytes& frame) { exec_frame(frame); },
                           [this](const std::string& why) { exec_lost(why); }});
}

void Driver::feed(Event event) {
  if (!core_) return;
  // A command may lead to the next event (an answer lets the server read on): that one waits for its turn.
  pending_.push_back(std::move(event));
  if (busy_) return;
  busy_ = true;
  while (!pending_.empty()) {
    const Event next = std::move(pending_.front());
    pending_.pop_front();
    const Instant now = boot_now();
    if (trace_) trace_->input(now, next);
    std::vector<Command> commands = core_->step(now, wall_now(), next);
    store_handover();
    for (Command& command : commands) {
      if (trace_) trace_->output(command);
      std::visit(Performer{*this}, command);
    }
    if (trace_) trace_->taken(next, *core_);
  }
  busy_ = false;
  follow_attempt();
  const auto wakeup = core_->next_wakeup();
  if (wakeup) {
    wakeup_.arm(*wakeup);
  } else {
    wakeup_.cancel();
  }
  if (core_->generation() == reported_) return;
  reported_ = core_->generation();
  event_file_.changed();
  follow_names();
  alerts_.follow(!core_->committed().config.alerts.empty(), node_name_);
  handlers_.changed();
}

void Driver::store_handover() {
  if (const auto leaver = core_->farewell()) return handover_file_.store(encode_farewell(*leaver));
  std::optional<Handover> next = core_->handover();
  if (next == handover_) return;
  handover_ = std::move(next);
  handover_file_.store(handover_ ? encode(*handover_) : Bytes{});
}

void Driver::follow_attempt() {
  if (!attempt_ends_) return;
  const Instant now = boot_now();
  if (core_->state().node(info_.self).membership == Membership::joined && !std::exchange(has_joined_, true)) {
    attempt_ends_ = core_->is_idle() ? now : now + first_orders;
  }
  if (now < *attempt_ends_) return;
  attempt_ends_.reset();
  crashes_->clear();
}

/// How long the peer may need to fence this node: its wait for a silent duetd, three slots, and time for the device.
Duration Driver::time_to_fence() const {
  return 2 * limits::peer_silence + 3 * core_->fencing_delay();
}

void Driver::opened(const corosync::ClusterInfo& listed, const corosync::VoteSettings& votes) {
  std::vector<Node> known = stored_nodes(stored_);
  for (const auto& node : info_.nodes) known.push_back({node.id, node.name, {}});  // when corosync has restarted
  const corosync::ClusterInfo info = with_node_names(listed, known, corosync::host_name_at);
  votes_ = votes;
  refused_.clear();
  if (!core_) {
    if (const std::string why = cluster_mismatch(info, stored_); !why.empty()) return handlers_.ended(why, EX_CONFIG);
    if (is_sample_ring(info)) {
      refused_ = "it runs the sample ring of its package, which is no cluster; set one up, or restart corosync";
      log::write(log::Level::warning, waits_for());
      return handlers_.changed();
    }
    make_core(info, std::exchange(stored_, {}));
  } else if (!same_cluster(info)) {
    return handlers_.ended("corosync restarted with a different node id, cluster name or node list", EXIT_FAILURE);
  }
  info_ = info;
  log::write(log::Level::notice,
             formatted("connected to corosync: cluster {}, node {} {}, token {} ms, consensus {} ms", info.name,
                       info.self.get(), node_name_, info.token / 1ms, info.consensus / 1ms));
  warn(Code::corosync_no_two_node,
       votes.two_node || info.quorum_device
           ? ""
           : "two_node: 1 is not set in corosync.conf: if one node fails, the other loses quorum");
  std::vector<NodeId> others;
  for (const auto& node : info.nodes) {
    if (node.id != info.self) others.push_back(node.id);
  }
  health_.start(std::move(others));
  // Without two_node a node alone is not quorate, or only with the one vote that a quorum device has for both.
  feed(StreamOpened{{.encrypted = info.encrypted(),
                     .waits_for_all = votes.wait_for_all || !votes.two_node,
                     .gives_up_after = info.token + info.consensus,
                     .vote_wait = votes.two_node ? Duration{0} : info.vote_wait}});
}

void Driver::make_core(const corosync::ClusterInfo& info, StoreImage image) {
  NodeIdentity identity;
  identity.id = info.self;
  identity.cluster_name = info.name;
  identity.version = version_text;
  for (const auto& node : info.nodes) identity.nodes.push_back({node.id, node.name, {}});
  identity.name = node_name_ = info.node(info.self)->name;
  if (!image.damaged.empty()) log::write(log::Level::error, "the store was corrupt: " + image.damaged);
  if (trace_) trace_->begin(boot_now(), info.self, image);
  core_ = std::make_unique<NodeCore>(std::move(identity), std::move(image), std::exchange(stored_events_, {}).after(0));
  if (handover_) core_->inherit(*handover_);
  for (Event& event : std::exchange(before_core_, {})) feed(std::move(event));
  disks_.start();
}

bool Driver::same_cluster(const corosync::ClusterInfo& info) const {
  const auto id = &corosync::ClusterInfo::Node::id;
  return info.self == info_.self && info.name == info_.name && std::ranges::equal(info.nodes, info_.nodes, {}, id, id);
}

/// A rename changes corosync.conf before the configuration, so a new name there need not wait for the health watch.
void Driver::follow_names() {
  const ClusterConfig& config = core_->committed().config;
  for (auto& node : info_.nodes) {
    const std::string name = config.node_name(node.id);
    const std::string before = std::exchange(configured_names_[node.id], name);
    if (!before.empty() && before != name && before == node.name) node.name = name;
  }
  if (const Node* own = config.node(info_.self)) node_name_ = own->name;
  warn(Code::corosync_node_names, names_differ(info_, config.nodes));
}

void Driver::view_changed(const corosync::View& view) {
  if (core_ && attempt_ends_ && view.members.size() > 1) crashes_->met_peer(boot_now(), time_to_fence());
  ViewChanged event;
  event.ring = view.ring;
  event.members = view.members;
  event.joined = view.joined;
  for (const auto& left : view.left) event.left.push_back({left.node, reason_of(left.reason)});
  feed(event);
}

void Driver::quorum_changed(const corosync::QuorumState& state) {
  if (std::exchange(machines_, state.members.size()) != state.members.size()) health_.members_changed();
  feed(QuorumChanged{state.quorate, votes_.wait_for_all && !state.quorate, state.members, state.ring});
}

void Driver::message(NodeId sender, const Bytes& bytes) {
  auto decoded = decode_stream(bytes);
  if (decoded && decoded->sender == sender) return feed(Delivered{std::move(*decoded)});
  ++refused_messages_;
  const std::string why = decoded ? "it names another sender" : decoded.error().why;
  log::write(log::Level::warning, formatted("message from node {} refused: {}", sender.get(), why));
  if (sender == info_.self) return;
  warn(Code::messages_refused, formatted("{} cluster messages were refused, the last one from node {}: {}",
                                         refused_messages_, sender.get(), why));
  feed(MessageRefused{sender, why});
}

/// Links and stalls are for people: nothing is decided from them.
void Driver::health_changed(const corosync::Health& health) {
  if (health.gives_up_after != Duration{0}) feed(DetectionChanged{health.gives_up_after});
  if (health.token != Duration{0}) info_.token = health.token;
  for (auto& node : info_.nodes) {
    if (health.node_names.contains(node.id)) node.name = health.node_names.at(node.id);
  }
  if (core_) follow_names();
  warn(Code::corosync_node_list,
       health.lists_other_nodes
           ? formatted("corosync on {} has read another node list, so a new duetd could not join; restore "
                       "corosync.conf, then: duet cluster reload corosync",
                       node_name_)
           : "");
  if (!health.own_addresses.empty()) link_addresses_ = health.own_addresses;
  tell_links(health.links_down);
  warn(Code::link_unstable, unstable_links_text(health.unstable_links, info_));
  const std::string stall = formatted(
      "corosync on {} was not scheduled for {:.1f}s within the last {}, its token is {}: a node that stalls for longer "
      "is fenced; check the load of this machine and of its host",
      node_name_, std::chrono::duration<double>{health.stalled}.count(), format_duration(corosync::stall_told_for),
      format_duration(info_.token));
  warn(Code::quorum_device_silent,
       health.quorum_device_silent
           ? formatted("the quorum device does not vote for {}: without the other node it has no "
                       "quorum; check: corosync-qdevice-tool -s",
                       node_name_)
           : "");
  warn(Code::corosync_not_scheduled, health.stalled == Duration{0} ? "" : stall);
  handlers_.changed();
}

/// The ring goes on over the other link. But it is the last one.
void Driver::tell_links(const std::vector<corosync::LinkDown>& down) {
  std::string text;
  links_down_.clear();
  for (const corosync::LinkDown& link : down) {
    links_down_.push_back({link.node, link.link, link.from, link.to});
    const auto* const node = info_.node(link.node);
    text += formatted("{}link {} to {} is down ({} to {})", text.empty() ? "" : ", ", link.link,
                      node == nullptr ? std::to_string(link.node.get()) : node->name, link.from, link.to);
  }
  const bool mended = text.empty() && warnings_.contains(Code::link_down);
  warn(Code::link_down, text.empty() ? text : "corosync's " + text);
  if (mended) log::write(log::Level::notice, "all corosync links are up again");
}

void Driver::exec_frame(const Bytes& bytes) {
  auto reply = decode_exec_reply(bytes);
  if (!reply) return exec_->reset("malformed frame: " + reply.error().why);
  if (auto* const welcome = std::get_if<ExecWelcome>(&*reply)) {
    exec_welcomed_ = true;
    log::write(log::Level::info, formatted("connected to duet-execd: boot {:.12}, start {}, {} operations kept",
                                           welcome->boot.get(), welcome->duetd_start, welcome->runs.size()));
    notices_.ask_for_keys();
    // Not before: in the group without a boot this node could say no hello, and the other one would wait for it.
    if (!std::exchange(session_started_, true)) session_.start();
    before_core_.clear();
    return feed_of_exec(ExecConnected{std::move(*welcome)});
  }
  const auto* const ended = std::get_if<RunEnded>(&*reply);
  if (ended != nullptr && notices_.take(*ended)) return;
  if (exec_welcomed_) feed_of_exec(ExecReplied{std::move(*reply)});
}

void Driver::exec_lost(const std::string& why) {
  log::write(log::Level::warning, "duet-execd is not reachable: " + why);
  if (std::exchange(exec_welcomed_, false)) feed_of_exec(ExecLost{});
}

/// Before there is a core it has only the ends of what the last duetd had begun to tell.
void Driver::feed_of_exec(Event event) {
  if (core_) return feed(std::move(event));
  before_core_.push_back(std::move(event));
}

std::string Driver::waits_for() const {
  if (!exec_) {
    return "staying out of the cluster after repeated crashes; see journalctl -u duetd -u duet-execd; to join now: "
           "systemctl reload duetd";
  }
  return session_started_ ? "waiting for corosync: " + refused_ : "waiting for duet-execd: systemctl status duet-execd";
}

void Driver::persisted(std::uint64_t token, const std::string& error) {
  if (!error.empty()) log::write(log::Level::error, "cannot write to the store: " + error);
  feed(Persisted{token, error.empty(), error});
}

bool Driver::ask(std::uint64_t client, AdminRequest request) {
  if (!core_) return false;
  feed(AdminAsked{client, std::move(request)});
  return true;
}

bool Driver::report(JobList jobs) {
  if (core_) feed(std::move(jobs));
  return core_ != nullptr;
}

void Driver::stop() {
  if (core_) return feed(StopWanted{});
  handover_file_.store({});  // a stopped node may be confirmed as down
  handlers_.ended("", EXIT_SUCCESS);
}

void Driver::end_on_request() {
  connect_.cancel();
  if (!exec_) connect();  // the node can leave cleanly only from within the group
  attempt_ends_.reset();
  crashes_->clear();
}

bool Driver::alone() const {
  return core_ && std::ranges::none_of(core_->state().nodes, [this](const auto& item) {
           const NodeState& node = item.second;
           return item.first != info_.self && node.membership != Membership::absent &&
                  !node.fitness.lacks(Ability::join);
         });
}

std::string Driver::obstacle_to_successor() const {
  if (const auto found = warnings_.find(Code::corosync_node_list); found != warnings_.end()) return found->second;
  const ClusterView known = view();
  const Impairment* lack = known.state.node(known.self).fitness.lack_of(Ability::store);
  return lack == nullptr ? "" : lack->why;
}

Duration Driver::time_to_begin() const {
  return core_ || !refused_.empty() ? Duration{0} : std::max(started_ + first_connections - boot_now(), Duration{0});
}

bool Driver::is_entering() const {
  if (!core_) return refused_.empty();
  return session_.connected() && core_->state().node(info_.self).membership == Membership::absent;
}

void Driver::warn(Code code, std::string text) {
  if (text.empty()) {
    warnings_.erase(code);
    return;
  }
  std::string& kept = warnings_[code];
  if (kept == text) return;
  kept = std::move(text);
  log::write(log::Level::warning, kept);
}

ClusterView Driver::view() const {
  ClusterView view;
  if (core_) {
    view = core_->view(boot_now(), wall_now());
    if (auto wait = core_->startup_wait(boot_now())) view.fencing.push_back(std::move(*wait));
  } else {
    view = stored_view(stored_, node_name_);
    view.version = version_text;
    view.now_unix_ms = wall_now().unix_ms;
    view.executor_connected = exec_welcomed_;
    view.warnings.insert(view.warnings.begin(),
                         Finding{.code = Code::duetd_waiting, .node = node_name_, .text = vouched(waits_for())});
  }
  for (const auto& [code, text] : warnings_)
    view.warnings.push_back({.code = code, .node = node_name_, .text = vouched(text)});
  std::ranges::move(own_network_findings(network_.network(), link_addresses_, view), std::back_inserter(view.warnings));
  view.links_down = links_down_;
  view.generation = generation();
  return view;
}

/// Above 0, which asks for an answer at once, and above 1, which stands for the time without a core.
std::uint64_t Driver::generation() const {
  return core_ ? core_->generation() + 2 : 1;
}

HistoryReply Driver::history(const GetHistory& wanted) const {
  return core_ ? core_->history(wanted) : stored_history(stored_, wanted);
}

std::vector<ClusterEvent> Driver::events(std::uint64_t newer_than) const {
  return core_ ? core_->events(newer_than) : stored_events_.after(newer_than);
}

PublicText Driver::public_text() const {
  return core_ ? PublicText{core_->committed().config} : PublicText{view().effective};
}

std::string Driver::status() const {
  if (!core_) return waits_for();
  const ClusterState& state = core_->state();
  const auto joined = state.joined();
  return formatted("{}: {} of {} nodes joined{}{}", node_name_, joined.size(), info_.nodes.size(),
                   session_.connected() ? "" : ", without corosync", exec_welcomed_ ? "" : ", without duet-execd");
}

}  // namespace duet
