// SPDX-License-Identifier: Apache-2.0
// Shell: streams and requests of one call of the program.
#include "cli/shell/shell.hpp"

#include <algorithm>
#include <tuple>
#include <utility>
#include <variant>

#include "cli/agents/catalog.hpp"
#include "cli/shell/failure_json.hpp"
#include "cli/shell/forming.hpp"
#include "cli/shell/remote_connection.hpp"
#include "cli/shell/secret_parameters.hpp"
#include "cli/shell/waiting.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/look_alikes.hpp"
#include "core/message/secret_use.hpp"

namespace duet::cli {

namespace {

/// What is asked of duetd, for --debug. Of a change the typed command, in which parse() has hidden the secrets.
std::string request_text(const IpcRequestBody& body) {
  if (const auto* change = std::get_if<AdminRequest>(&body)) {
    return formatted("{} '{}'", change->dry_run ? "preview of" : "change", escape_line(change->command, 200));
  }
  if (std::holds_alternative<GetHistory>(body)) return "the history";
  if (std::holds_alternative<GetEvents>(body)) return "the events";
  return "the cluster";
}

/// On a machine without a cluster there is nothing to start, so the advice becomes to form one.
Failure with_forming_advice(const Machine& machine, Failure down) {
  const auto lack = why_no_cluster(machine);
  if (!lack && machine.unit_active("duetd-leave.service")) {  // it has a process only while it leaves
    down.what = "this node is leaving the cluster";
    down.why = "duetd was interrupted, and duetd-leave.service is moving or stopping the resources";
    down.fix = "wait for it; root can follow it with: duet status";
  }
  if (!lack) return down;
  down.why = formatted("{}: {}", lack->what, lack->why);
  down.fix = lack->fix;
  return down;
}

/// A new duetd answers before corosync has named the nodes to it.
constexpr Duration first_contact_limit = 2s;

bool is_busy(const Outcome<IpcReplyBody>& reply) {
  const auto* answer = reply ? std::get_if<AdminReply>(&*reply) : nullptr;
  return answer != nullptr && answer->error && answer->error->code == Errc::busy;
}

}  // namespace

Shell::Shell(Sink out, Sink err, Machine machine, std::unique_ptr<Connection> connection, std::unique_ptr<Setup> setup,
             std::unique_ptr<AgentCatalog> agents)
    : out_{std::move(out)},
      err_{std::move(err)},
      machine_{std::move(machine)},
      connection_{std::move(connection)},
      setup_{std::move(setup)},
      agents_{std::move(agents)} {}

Shell::~Shell() = default;

void Shell::connect_to(std::unique_ptr<Connection> connection) {
  connection_ = std::move(connection);
  is_file_ = true;
  view_.reset();
}

void Shell::look_from(const std::string& node) {
  connection_ = remote_connection(*setup_, node);
  view_.reset();
}

void Shell::say(std::string_view line) {
  end_live();
  out_.write(line);
  if (out_.flush) out_.flush();
}

void Shell::note(std::string_view text) {
  if (!quiet && draft == nullptr) err_.write(text);
}

void Shell::remark(std::string text) {
  note(formatted("Note: {}\n", text));
  remarks.push_back(std::move(text));
}

void Shell::warn(std::string_view what, std::string_view fix, std::string_view id) {
  if (quiet || std::ranges::contains(warned_, what)) return;
  warned_.emplace_back(what);
  err_.write(
      formatted("Warning: {}{}\n", name_look_alikes(what), verbose && !id.empty() ? formatted(" [{}]", id) : ""));
  if (!fix.empty()) err_.write(formatted("  Fix:  {}\n", fix));
}

void Shell::fail(const Failure& failure) {
  end_live();
  Failure shown = failure;  // its fix stays as it is, because it may be a command
  shown.what = name_look_alikes(shown.what);
  shown.why = name_look_alikes(shown.why);
  for (std::string& line : shown.detail) line = name_look_alikes(line);
  err_.write(failure_text(shown, verbose));
  if (format == Format::json) out_.write(failure_json(shown));
}

Outcome<IpcReplyBody> Shell::call(IpcRequestBody body, const CallOptions& options) {
  const std::string what = debug ? request_text(body) : "";
  const Instant begin = machine_.now();
  auto reply =
      connection_->call(std::move(body), {options.timeout ? options.timeout : answer_within, options.progress});
  if (debug) {
    err_.write(formatted("debug: {}: {} after {} ms\n", what, reply ? "answered" : reply.error().what,
                         (machine_.now() - begin) / 1ms));
  }
  if (!reply && reply.error().id == "E18") return failure(with_forming_advice(machine_, reply.error()));
  return reply;
}

namespace {

std::unexpected<Failure> cannot_be_taken_back() {
  return usage_failure("--confirm-within applies only to configuration changes",
                       "this command cannot be rolled back automatically");
}

}  // namespace

Outcome<SetupResult> Shell::setup(SetupRequestBody body, const SetupWaiting& waiting) {
  if (confirm_within && !std::holds_alternative<DescribeNodes>(body)) return cannot_be_taken_back();
  const Instant begin = machine_.now();
  auto result = setup_->call(std::move(body), waiting);
  if (debug) {
    err_.write(formatted("debug: duet-admind: {} after {} ms\n", result ? "answered" : result.error().what,
                         (machine_.now() - begin) / 1ms));
  }
  return result;
}

Outcome<const ClusterView*> Shell::view() {
  if (draft != nullptr) return &draft->view;
  if (!view_) {
    for (Waiting wait{*this, first_contact_limit}; wait.again();) {
      DUET_TRY(refresh(wait.left()));
      if (is_file_ || !view_->effective.nodes.empty()) break;
    }
  }
  // A cluster's configuration always has nodes.
  if (is_file_ || !view_->effective.nodes.empty()) return &*view_;
  std::string why = "duetd has no stored configuration";
  for (const Finding& warning : view_->warnings) why += "; " + warning.text_with_fix();
  return failure({.code = Exit::not_running,
                  .what = formatted("the configuration is not available on {}", escape_line(view_->node_name, 80)),
                  .why = escape_line(why, 400),
                  .fix = "duet cluster start; if that fails: journalctl -u corosync -u duetd"});
}

Outcome<const ClusterView*> Shell::refresh(Duration wait) {
  GetCluster request;
  if (view_ && wait.count() > 0) {
    request.newer_than = view_->generation;
    request.wait_ms = static_cast<std::uint32_t>(std::min<std::int64_t>(wait / 1ms, 30'000));
  }
  view_ = DUET_TRY(fetch_view(request));
  return &*view_;
}

Outcome<ClusterView> Shell::fetch_view(const GetCluster& request) {
  auto reply = DUET_TRY(call(request));
  auto* view = std::get_if<ClusterView>(&reply);
  if (view == nullptr) return failure({.code = Exit::internal, .what = "duetd sent an unexpected reply"});
  return std::move(*view);
}

Outcome<HistoryReply> Shell::history(std::uint32_t count, bool brief) {
  HistoryReply all{{}, true};
  while (all.more) {
    auto reply = DUET_TRY(call(GetHistory{count - static_cast<std::uint32_t>(all.items.size()),
                                          all.items.empty() ? 0 : all.items.front().position.index, brief}));
    auto* page = std::get_if<HistoryReply>(&reply);
    if (page == nullptr) return failure({.code = Exit::internal, .what = "duetd sent an unexpected reply"});
    std::ranges::move(all.items, std::back_inserter(page->items));
    all = std::move(*page);
  }
  if (all.items.empty()) {  // a configuration has at least one commit
    DUET_TRY(view());
  }
  return all;
}

Outcome<std::vector<ClusterEvent>> Shell::events(std::uint64_t newer_than) {
  auto reply = DUET_TRY(call(GetEvents{newer_than}));
  if (auto* events = std::get_if<EventsReply>(&reply)) return std::move(events->items);
  return failure({.code = Exit::internal, .what = "duetd sent an unexpected reply"});
}

Outcome<std::string> Shell::keep_secret(KeepSecret secret) {
  const SetupWaiting waiting{
      .progress = [this](const SetupProgress& line) { warn(escape_line(line.node + ": " + line.text, 400)); }};
  auto result = DUET_TRY(setup_->call(std::move(secret), waiting));
  if (result.error) return failure(to_failure(*result.error));
  return std::move(result.text);
}

Outcome<AdminReply> Shell::change(AdminRequest request, const CallOptions& options) {
  const auto* action = std::get_if<ClusterAction>(&request.body);
  if (action == nullptr) {
    request.confirm_within = confirm_within;
  } else if (confirm_within && !std::holds_alternative<TryDevice>(*action) &&
             !std::holds_alternative<AskPowerState>(*action) && !std::holds_alternative<ClaimLeave>(*action) &&
             !std::holds_alternative<RenewReadiness>(*action)) {  // these change nothing
    return cannot_be_taken_back();
  }
  if (!request.dry_run && !is_file_) {  // a preview goes no further than the duetd of this node
    DUET_TRY(replace_secrets(request, view_ ? references_of(view_->effective) : SecretReferences{},
                             [this](KeepSecret secret) { return keep_secret(std::move(secret)); }));
  }
  auto reply = call(request, options);
  // The peer has begun to join since the command looked at the cluster. Nothing was changed.
  if (action == nullptr && is_busy(reply)) {
    if (auto now = fetch_view()) await_forming(*this, std::move(*now));
    reply = call(std::move(request), options);
  }
  if (!reply) return std::unexpected(reply.error());
  if (auto* answer = std::get_if<AdminReply>(&*reply)) return std::move(*answer);
  return failure({.code = Exit::internal, .what = "duetd sent an unexpected reply"});
}

std::string Shell::record(const std::function<void()>& work) {
  std::string text;
  const Sink into{[&text](std::string_view part) { text += part; }};
  const Sink out = std::exchange(out_, into);
  const Sink err = std::exchange(err_, into);
  const auto settings = std::tuple{format, quiet, verbose, debug, yes, force};
  const auto warned = std::exchange(warned_, {});
  format = Format::text;
  work();
  std::tie(format, quiet, verbose, debug, yes, force) = settings;
  warned_ = warned;
  out_ = out;
  err_ = err;
  return text;
}

void Shell::live(std::string_view line) {
  if (quiet || !err_.terminal) return;
  std::string text{line.substr(0, static_cast<std::size_t>(std::max(10, err_.columns - 1)))};
  const std::size_t width = text.size();
  if (width < live_width_) text.append(live_width_ - width, ' ');
  live_width_ = width;
  err_.write("\r" + text);
}

void Shell::end_live() {
  if (live_width_ == 0) return;
  err_.write("\r" + std::string(live_width_, ' ') + "\r");
  live_width_ = 0;
}

}  // namespace duet::cli
