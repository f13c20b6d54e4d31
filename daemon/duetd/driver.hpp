// SPDX-License-Identifier: Apache-2.0
// Driver: between NodeCore and the world. Turns callbacks into events, performs the commands in their order, arms the
// one timer. Nothing in here decides about the cluster.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/model/reports/public_text.hpp"
#include "core/node/node_core.hpp"
#include "core/node/services/timeline.hpp"
#include "daemon/duetd/alert_watch.hpp"
#include "daemon/duetd/crash_loop.hpp"
#include "daemon/duetd/disk_watch.hpp"
#include "daemon/duetd/farewell_question.hpp"
#include "daemon/duetd/notice_listener.hpp"
#include "daemon/duetd/options.hpp"
#include "daemon/duetd/own_network.hpp"
#include "daemon/duetd/tracer.hpp"
#include "platform/corosync/health_watch.hpp"
#include "platform/corosync/session.hpp"
#include "platform/ipc/channel.hpp"
#include "platform/loop/loop.hpp"
#include "platform/store/event_file.hpp"
#include "platform/store/store.hpp"

namespace duet {

class Driver {
 public:
  struct Handlers {
    std::function<void(std::uint64_t client, const AdminReply&)> answer;
    std::function<void()> changed;  ///< after a step that raised the generation
    /// The core has left (`reason` empty: cleanly), or this node cannot take part; `status` for the process then.
    std::function<void(const std::string& reason, int status)> ended;
  };

  /// Connects to corosync at once. The core comes into being when corosync has said who this node is: from then on it
  /// connects to duet-execd. `store` has its image still in it; its answers go to persisted().
  Driver(Loop& loop, const DuetdOptions& options, std::optional<Tracer> trace, Handlers handlers);
  Driver(const Driver&) = delete;
  Driver& operator=(const Driver&) = delete;

  void start(std::unique_ptr<Store> store, RunRecord handover, RunRecord attempts);
  void persisted(std::uint64_t token, const std::string& error);
  /// Asks the core for a change; false: there is no core yet.
  [[nodiscard]] bool ask(std::uint64_t client, AdminRequest request);
  [[nodiscard]] bool report(JobList jobs);  ///< likewise
  /// Leaves cleanly; `ended` follows.
  void stop();
  /// An administrator ends this process, so its end is no crash.
  void end_on_request();

  /// What the core knows, and what only the driver sees (crypto, waiting for corosync).
  [[nodiscard]] ClusterView view() const;
  [[nodiscard]] std::uint64_t generation() const;
  [[nodiscard]] HistoryReply history(const GetHistory& wanted) const;
  [[nodiscard]] std::vector<ClusterEvent> events(std::uint64_t newer_than) const;
  [[nodiscard]] const std::string& node_name() const { return node_name_; }
  /// No other node is in the cluster with this one: nobody could take over what runs here.
  [[nodiscard]] bool alone() const;
  /// This process is on its way into the group, and could not leave cleanly yet.
  [[nodiscard]] bool is_entering() const;
  /// How much longer a new process may need to reach corosync. Until then its view has only what is stored.
  [[nodiscard]] Duration time_to_begin() const;
  /// Why the next duetd could not open the store or join; empty if it could.
  [[nodiscard]] std::string obstacle_to_successor() const;
  /// One line for people.
  [[nodiscard]] std::string status() const;
  /// The filter that knows the names of the present configuration.
  [[nodiscard]] PublicText public_text() const;

 private:
  struct Performer;
  void connect();
  void feed(Event event);
  void store_handover();
  void follow_attempt();
  [[nodiscard]] Duration time_to_fence() const;
  void opened(const corosync::ClusterInfo& listed, const corosync::VoteSettings& votes);
  void make_core(const corosync::ClusterInfo& info, StoreImage image);
  [[nodiscard]] bool same_cluster(const corosync::ClusterInfo& info) const;
  void follow_names();
  void view_changed(const corosync::View& view);
  void quorum_changed(const corosync::QuorumState& state);
  void message(NodeId sender, const Bytes& bytes);
  void health_changed(const corosync::Health& health);
  void tell_links(const std::vector<corosync::LinkDown>& down);
  void exec_frame(const Bytes& bytes);
  void exec_lost(const std::string& why);
  void feed_of_exec(Event event);
  [[nodiscard]] std::string waits_for() const;
  void warn(Code code, std::string text);

  Loop& loop_;
  DuetdOptions options_;
  std::optional<Tracer> trace_;
  Handlers handlers_;
  std::unique_ptr<Store> store_;
  StoreImage stored_;       ///< answers questions until the core takes it over
  Timeline stored_events_;  ///< likewise
  std::unique_ptr<NodeCore> core_;
  EventFile event_file_;  ///< after the core, whose last events it writes when it is destroyed
  std::deque<Event> pending_;
  bool busy_ = false;
  Timer wakeup_;
  RunRecord handover_file_;
  std::optional<Handover> handover_;  ///< as stored
  std::unique_ptr<CrashLoop> crashes_;
  Timer connect_{loop_, [this] { connect(); }};
  Instant started_;
  std::optional<Instant> attempt_ends_;  ///< if this process still runs then, it is not in a crash loop
  bool has_joined_ = false;
  corosync::Session session_;
  corosync::HealthWatch health_;
  std::unique_ptr<ipc::Channel> exec_;
  bool exec_welcomed_ = false;
  bool session_started_ = false;
  std::vector<Event> before_core_;  ///< of duet-execd, from its last welcome on
  NoticeListener notices_;
  AlertWatch alerts_;
  DiskWatch disks_;
  FarewellQuestion farewell_;
  OwnNetwork network_{loop_};
  std::vector<std::string> link_addresses_;  ///< this node's, as corosync has last told them
  corosync::VoteSettings votes_;
  corosync::ClusterInfo info_;
  std::size_t machines_ = 0;  ///< in corosync's last membership
  std::string node_name_;
  std::map<NodeId, std::string> configured_names_;  ///< as follow_names() saw them last
  std::string refused_;                             ///< why corosync cannot be reached
  std::vector<LinkFault> links_down_;
  std::map<Code, std::string> warnings_;
  std::uint64_t reported_ = 0;  ///< generation that `changed` was called for
  std::uint64_t refused_messages_ = 0;
};

}  // namespace duet
