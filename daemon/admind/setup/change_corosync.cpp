// SPDX-License-Identifier: Apache-2.0
// `duet cluster link`, `config update`, `rename`, `sync`, `node add|remove`, `authkey`; `duet stonith key distribute`:
// files that must be the same on every node.
#include <algorithm>
#include <sstream>

#include "daemon/admind/commands.hpp"
#include "daemon/admind/common/time_limits.hpp"
#include "daemon/admind/jobs/job_board.hpp"
#include "daemon/admind/setup/corosync_transition.hpp"
#include "daemon/admind/setup/newcomer.hpp"
#include "daemon/admind/setup/peer_supply.hpp"

namespace duet::admind {
namespace {

/// A key of this machine, to be given to the others.
Result<NodeFile> own_key(const Tools& tools, FileKind kind) {
  auto file = DUET_TRY(tools.machine.order(ReadKey{kind}, file_limit));
  if (!file.exists) {
    const bool fence = kind == FileKind::fence_key;
    return fail(Errc::not_found, tools.nodes.self() + (fence ? " has no fence key" : " has no corosync key"), "",
                fence ? "run this command on the other node; only if that has none either: duet stonith key generate"
                      : "duet cluster authkey corosync");
  }
  return NodeFile{kind, std::move(file.content)};
}

/// It has none, or is new to the cluster, so that the one that it has was not made for it.
bool needs_fence_key(Nodes& nodes, const std::string& name) {
  if (nodes.is_self(name)) return false;
  const auto key = digest_on(nodes, name, FileKind::fence_key);
  if (!key || key->empty()) return key.has_value();
  return digest_on(nodes, name, FileKind::corosync_key) == std::string{} &&
         digest_on(nodes, nodes.self(), FileKind::corosync_key) != std::string{};
}

SetupResult change_conf_alone(const Tools& tools, const ChangeCorosync& wanted) {
  tools.changes.catch_up(tools.nodes);  // an interrupted change may not have reached both nodes yet
  const auto file = own_corosync_conf(tools.nodes);
  if (!file) return failed(file.error());
  if (!wanted.based_on.empty() && wanted.based_on != file->sha256) {
    return failed(
        {Errc::refused, "corosync.conf was modified while this command was running", "", "run the command again"});
  }
  const std::string_view conf = wanted.conf.empty() ? file->content.view() : wanted.conf;
  const auto names = names_in(tools.nodes, file->content.view());
  if (!names) return failed(names.error());
  // The key goes along each time: a node that is new, or was installed anew, has none yet.
  auto key =
      wanted.new_key ? Result<NodeFile>{new_key(FileKind::corosync_key)} : own_key(tools, FileKind::corosync_key);
  if (!key && key.error().code != Errc::not_found) return failed(key.error());
  StageChange change;
  if (!wanted.conf.empty()) change.based_on = wanted.based_on;  // a sync is meant to overwrite the other node's file
  if (const auto admitted = admit_newcomer(tools, *names, change); !admitted) return failed(admitted.error());
  change.files.push_back({FileKind::corosync_conf, conf});
  if (key) change.files.push_back(std::move(*key));
  if (std::ranges::any_of(*names, [&](const std::string& name) { return needs_fence_key(tools.nodes, name); })) {
    auto fence_key = own_key(tools, FileKind::fence_key);
    if (!fence_key && fence_key.error().code != Errc::not_found) return failed(fence_key.error());
    if (fence_key) change.files.push_back(std::move(*fence_key));
  }
  std::vector<NodeFile> present{{FileKind::corosync_conf, file->content}};
  if (auto former_key = own_key(tools, FileKind::corosync_key)) present.push_back(std::move(*former_key));
  SetupResult result = change_and_reload(tools, *names, present, change);
  share_secrets(tools, *names);
  return result;
}

}  // namespace

SetupResult change_corosync(const Tools& tools, const ChangeCorosync& wanted) {
  const auto file = own_corosync_conf(tools.nodes);
  if (!file) return failed(file.error());
  expect_addresses(tools, wanted.conf.empty() ? file->content.view() : wanted.conf);
  const auto work = [&] { return change_conf_alone(tools, wanted); };
  if (!wanted.job.empty()) return run_within_job(tools.nodes, wanted.job, work);
  return run_as_job(
      tools.nodes,
      {PlannedJob::Kind::corosync_change, wanted.new_key ? "change of the corosync key" : "change of corosync.conf"},
      work);
}

SetupResult use_fence_key(const Tools& tools, SecretText key) {
  const auto names = names_or_cluster(tools.nodes, {}, true);
  if (!names) return failed(names.error());
  StageChange change;
  change.files.push_back({FileKind::fence_key, std::move(key)});
  return change_files(tools, *names, std::move(change));
}

SetupResult distribute_fence_key(const Tools& tools, const DistributeFenceKey& wanted) {
  auto key = own_key(tools, FileKind::fence_key);
  const bool missing = !key && key.error().code == Errc::not_found;
  if (!key && !missing) return failed(key.error());
  if (wanted.host.empty()) {
    return key ? use_fence_key(tools, std::move(key->content)) : failed(key.error());
  }
  // What would keep the other node from getting the key shows now, not when the host has it.
  const auto names = names_or_cluster(tools.nodes, {}, true);
  if (!names) return failed(names.error());
  if (const auto paired = check_paired(tools, *names); !paired) return failed(paired.error());
  // Several hosts are separated by blanks, and so are their codes.
  std::vector<std::string> hosts;
  std::istringstream words{wanted.host};
  for (std::string host; words >> host;) hosts.push_back(host);
  SecretText offered = missing || wanted.renew ? new_key(FileKind::fence_key).content : std::move(key->content);
  std::string codes;
  for (const std::string& code :
       tools.keys.make_codes(std::move(offered), hosts, wanted.renew && !missing, wanted.domains)) {
    codes += (codes.empty() ? "" : " ") + code;
  }
  return {.error = {}, .more = {}, .text = codes, .nodes = {}, .hosts = {tools.introducer.self()}};
}

}  // namespace duet::admind
