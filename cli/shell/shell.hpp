// SPDX-License-Identifier: Apache-2.0
// Shell: what a command has around it - output streams, settings, the connection to duetd. Tests put their own parts
// in.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "cli/shell/probe.hpp"
#include "cli/shell/screen.hpp"
#include "cli/shell/setup.hpp"
#include "cli/shell/subprocess.hpp"
#include "cli/words/failure.hpp"
#include "core/message/alert.hpp"
#include "core/message/ipc.hpp"

namespace duet::cli {

enum class Format : std::uint8_t { text, json, cmd, xml, classic };

/// How to wait for an answer.
struct CallOptions {
  std::optional<Duration> timeout;  ///< absent: the connection's own
  /// Called with each new view while the answer of a change is awaited.
  std::function<void(const ClusterView&)> progress;
};

/// One connection to duetd.
class Connection {
 public:
  Connection() = default;
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  virtual ~Connection() = default;
  /// Sends and waits for the answer. Errors: not_running (no daemon), not_permitted, disconnected (before the request
  /// was sent), unknown_result (after it), timeout.
  [[nodiscard]] virtual Outcome<IpcReplyBody> call(IpcRequestBody body, const CallOptions& options) = 0;
};

/// Where a stream goes and what it can do.
struct Sink {
  std::function<void(std::string_view)> write;
  bool terminal = false;
  bool color = false;
  int columns = 80;
  /// What was written reaches its reader now; empty: it does so anyway.
  std::function<void()> flush = {};
  /// Nobody reads it any more; empty: somebody does.
  std::function<bool()> gone = {};
};

/// Things of the machine that commands ask for; replaced in tests.
struct Machine {
  /// "active/enabled" of a unit, without asking systemd over the bus; `active` is what the caller knows.
  std::function<bool(std::string_view unit)> unit_enabled;
  /// It runs, as far as its cgroup tells.
  std::function<bool(std::string_view unit)> unit_active;
  /// One line from standard input, without its newline; nullopt at the end. `hidden`: a terminal does not show it.
  std::function<std::optional<std::string>(bool hidden)> read_line;
  /// The environment asks for the classic layout of the status.
  bool classic_status = false;
  std::string host_name = {};  ///< as the kernel says
  /// The corosync.conf of this machine. Error 105: there is none.
  std::function<Outcome<std::string>()> corosync_conf;
  /// What this node keeps of the agents' secrets (core/agentapi/kept_secrets.hpp); empty for who may not read it.
  std::function<std::string()> agent_secrets;
  bool input_is_terminal = false;
  /// May read what the agents read, as keys of fence agents.
  bool root = false;
  /// Sleeps, for polling and countdown lines.
  std::function<void(Duration)> sleep;
  /// Monotonic now.
  std::function<Instant()> now;
  /// Output of a program, by its path (corosync-quorumtool -s); nullopt if it is absent, fails, or takes 5 s.
  std::function<std::optional<std::string>(const std::string& program, const std::vector<std::string>& arguments)> ask;
  /// Runs a program for all of its output.
  std::function<Outcome<ProgramOutput>(const ProgramCall&)> run;
  /// Civil time, for names of files and what is shown.
  std::function<std::int64_t()> unix_ms;
  /// See http_probe().
  std::function<Outcome<std::unique_ptr<Probe>>(const std::string& url)> probe;
  std::string state_directory = {};  ///< of Duet on this machine
  /// The whole terminal; null if there is none.
  std::function<std::unique_ptr<Screen>()> screen = {};
  /// Asks duet-alertd, and waits at most so long.
  std::function<Result<AlertReply>(const AlertRequest&, Duration)> ask_alertd = {};
  bool as_pcs = false;  ///< the program was called by that name
  /// The file of the fingerprints that `cluster auth` accepts without a question; empty if there is none.
  std::function<std::string()> trusted_keys = {};
  /// What precedes /etc and /run for the consent to roll-outs and the covered files. Absent: they are left alone.
  std::optional<std::string> file_root = {};
  std::uint32_t pid = 1;  ///< of this process
};

/// The configuration that the commands of a file build up. While a shell has one, a command sees it in place of the
/// cluster, hands over its edits unchecked, and prints only warnings. `apply` checks the whole afterwards.
struct Draft {
  ClusterView view;
  std::optional<std::vector<ConfigEdit>> edits = {};  ///< of the last command; absent if it only shows something
  bool is_without_cluster = false;  ///< this machine need not be a node: it may lack the agents and the secrets
};

class AgentCatalog;

class Shell {
 public:
  Shell(Sink out, Sink err, Machine machine, std::unique_ptr<Connection> connection, std::unique_ptr<Setup> setup,
        std::unique_ptr<AgentCatalog> agents);
  Shell(const Shell&) = delete;
  Shell& operator=(const Shell&) = delete;
  ~Shell();

  /// Data, on standard output.
  void out(std::string_view text) {
    if (draft == nullptr) out_.write(text);
  }
  /// A line of standard output that somebody waits for.
  void say(std::string_view line);
  /// Nobody reads standard output any more: what would go on for ever ends.
  [[nodiscard]] bool unread() const { return out_.gone && out_.gone(); }
  /// Progress, warnings, hints, on standard error; nothing with --quiet.
  void note(std::string_view text);
  /// "Note: ..." on standard error, and one of `remarks`.
  void remark(std::string text);
  /// "Warning: ..." with an optional fix, on standard error; each text once. `id` (W01) is shown with -v.
  void warn(std::string_view what, std::string_view fix = {}, std::string_view id = {});
  void fail(const Failure& failure);

  /// The view of the cluster, asked for once; `refresh` asks again and waits for something newer than the last one.
  /// While duetd has no configuration at all, view() fails with 69; `refresh` does not, so that a start can be awaited.
  [[nodiscard]] Outcome<const ClusterView*> view();
  [[nodiscard]] Outcome<const ClusterView*> refresh(Duration wait);
  /// Asks duetd for the cluster's configuration and state. Unlike refresh(), keeps references from view() valid.
  [[nodiscard]] Outcome<ClusterView> fetch_view(const GetCluster& request = {});
  /// `brief`: without the configurations.
  [[nodiscard]] Outcome<HistoryReply> history(std::uint32_t count, bool brief = false);
  /// What happened after the event of this number; 0: all that is kept.
  [[nodiscard]] Outcome<std::vector<ClusterEvent>> events(std::uint64_t newer_than);
  [[nodiscard]] Outcome<AdminReply> change(AdminRequest request, const CallOptions& options = {});
  /// Has the nodes keep a secret, and returns its reference. Error 105: see KeepSecret.
  [[nodiscard]] Outcome<std::string> keep_secret(KeepSecret secret);
  /// Asks duet-admind, see Setup::call().
  [[nodiscard]] Outcome<SetupResult> setup(SetupRequestBody body, const SetupWaiting& waiting = {});
  /// What was known of the cluster is no longer true.
  void forget_view() { view_.reset(); }
  /// From now on another one answers, as a configuration file; what was asked before is forgotten.
  void connect_to(std::unique_ptr<Connection> connection);
  [[nodiscard]] bool is_file() const { return is_file_ || draft != nullptr; }
  /// From now on the duetd of that node answers; it is asked through duet-admind, and takes no changes.
  void look_from(const std::string& node);
  [[nodiscard]] Machine& machine() { return machine_; }
  [[nodiscard]] AgentCatalog& agents() { return *agents_; }

  [[nodiscard]] bool out_terminal() const { return out_.terminal; }
  /// 0 if standard output is no terminal.
  [[nodiscard]] std::size_t out_columns() const { return out_.terminal ? static_cast<std::size_t>(out_.columns) : 0; }
  [[nodiscard]] bool err_terminal() const { return err_.terminal; }
  [[nodiscard]] bool color() const { return out_.color; }
  /// What `work` writes to both streams, instead of writing it. It begins with the settings of a plain call.
  [[nodiscard]] std::string record(const std::function<void()>& work);
  /// Writes a line that the next live line replaces; only on a terminal.
  void live(std::string_view line);
  void end_live();

  // settings of this call
  Format format = Format::text;
  bool quiet = false;
  bool verbose = false;
  bool debug = false;
  bool yes = false;
  bool force = false;
  std::optional<Duration> confirm_within;  ///< changes of the configuration are taken back after this
  std::optional<Duration> answer_within;   ///< for duetd's answers; absent: --request-timeout
  std::optional<Failure> held_refusal;     ///< what a dry run ends with, after its preview
  std::vector<std::string> remarks;        ///< for the notes of a result in JSON
  std::set<std::string> forced;            ///< the objects whose lines in a file have --force
  Draft* draft = nullptr;

 private:
  Outcome<IpcReplyBody> call(IpcRequestBody body, const CallOptions& options = {});
  Sink out_;
  Sink err_;
  Machine machine_;
  std::unique_ptr<Connection> connection_;
  std::unique_ptr<Setup> setup_;
  std::unique_ptr<AgentCatalog> agents_;
  std::optional<ClusterView> view_;
  std::vector<std::string> warned_;
  std::size_t live_width_ = 0;
  bool is_file_ = false;  ///< the connection is a configuration file: its secrets stay in it
};

}  // namespace duet::cli
