// SPDX-License-Identifier: Apache-2.0
// Emergency changes (S3b): valid on this node while the peer is in doubt, one commit as soon as that is possible.
#include <fmt/core.h>

#include <algorithm>

#include "core/admin/admin.hpp"
#include "core/base/limits.hpp"
#include "core/codec/stream_codec.hpp"
#include "core/node/impl.hpp"
#include "core/replica/membership.hpp"

namespace duet {

namespace {

/// Commands that only stop something here, or repair fencing: possible while the peer is in doubt (S3b, protocol.md 4,
/// 5).
bool is_emergency(const ConfigEdit& edit, const ClusterConfig& config, NodeId self) {
  if (const auto* update = std::get_if<UpdateResource>(&edit); update != nullptr) {
    if (config.device(update->id) != nullptr) return true;
    const bool only_role = update->parameters.empty() && update->operations.empty() && update->meta.size() == 1;
    const auto role = update->meta.find("target-role");
    return only_role && role != update->meta.end() && role->second == "Stopped";
  }
  if (const auto* node = std::get_if<SetNodeAttributes>(&edit); node != nullptr) {
    if (node->nodes != std::vector<NodeId>{self}) return false;
    return std::all_of(node->values.begin(), node->values.end(),
                       [](const auto& value) { return value.first == "standby" || value.first == "maintenance"; });
  }
  return std::holds_alternative<CreateDevice>(edit);
}

/// The edits of all of them, under their own words. One commit: what was ordered and taken back must move nothing.
AdminRequest as_one(const std::vector<AdminRequest>& requests, const std::string& node) {
  std::vector<ConfigEdit> edits;
  std::string words;
  for (const AdminRequest& request : requests) {
    const auto* more = std::get_if<std::vector<ConfigEdit>>(&request.body);
    if (more == nullptr) continue;
    edits.insert(edits.end(), more->begin(), more->end());
    words += (words.empty() ? "" : "; ") + request.command;
  }
  AdminRequest all = requests.empty() ? AdminRequest{} : requests.back();
  all.body = std::move(edits);
  all.command = fmt::format("{} (given on {} while the other node was lost)", words, node);
  all.confirmed = true;  // each had what it needed
  return all;
}

/// Half of each limit is left for those that are on their way to the disk.
bool fits_one_commit(const AdminRequest& all) {
  return std::get<std::vector<ConfigEdit>>(all.body).size() <= limits::edits_per_request / 2 &&
         all.command.size() <= limits::command_length / 2 &&
         encode(StreamMessage{{}, {}, 1, 1, 1, Propose{1, all}}).size() <= stream_message_max / 2;
}

}  // namespace

bool NodeCore::Impl::try_override(std::uint64_t client, const AdminRequest& request, const ClusterConfig& edited) {
  const auto& edits = std::get<std::vector<ConfigEdit>>(request.body);
  const bool emergency = std::all_of(
      edits.begin(), edits.end(), [&](const ConfigEdit& edit) { return is_emergency(edit, effective_, identity_.id); });
  if (!emergency || edits.empty() || !damaged_.empty() || state_.fork) return false;
  if (request.confirm_within || request.verdict != Verdict::none) return false;  // only a commit can be taken back
  if (request.based_on) return false;  // one of several steps, and the next would be refused: it would stay stopped
  // Probes have to follow the end of a maintenance, and beside another node only the stream can ask for them (S11).
  const auto maintained = [&](const ClusterConfig& in) { return node_options(*in.node(identity_.id)).maintenance; };
  if (maintained(effective_) && !maintained(edited) && present_nodes(state_).size() > 1) return false;
  if (request.dry_run) {
    dry_run(client, edits);
    return true;
  }
  // The one that it is laid upon: by the time it is stored a join may have brought a newer one that is not on disk yet.
  AdminReply reply;
  reply.position = chain_.committed().position;
  reply.emergency = true;
  reply.notes.emplace_back("applied on this node only; it will be committed once the other node is fenced or back");
  // What changes nothing here is kept, too, but once: the other node may bring a configuration in which it does.
  if (edited == effective_ && std::ranges::count(overrides_, request.command, &AdminRequest::command) > 0) {
    reply.error = Error{Errc::unchanged, "unchanged"};
    answer(client, std::move(reply));
    return true;
  }
  std::vector<AdminRequest> then = overrides_;
  then.push_back(request);
  if (!fits_one_commit(as_one(then, identity_.name))) {
    answer_error(client, {Errc::limit, "too many emergency changes are pending on this node, nothing was changed",
                          "all of them must fit into one commit", "bring the other node back, or restore fencing"});
    return true;
  }
  persist({StoreOverride{request}}, [this, client, request, reply](bool ok, const std::string& error) {
    if (!ok) return answer_error(client, {Errc::storage, "the change was not stored, nothing was changed", error, {}});
    overrides_.push_back(request);
    if (!owed_.empty()) store_overrides();  // perhaps after what is on its way: that earlier ones are gone
    tell_request(identity_.id, request);
    const ClusterConfig before = effective_;
    refresh_effective();
    if (present_nodes(state_).size() <= 1) look_after_maintenance(state_, before, effective_);
    configuration_changed();
    answer(client, reply);
  });
  return true;
}

void NodeCore::Impl::store_overrides() {
  std::vector<StoreRecord> records{StoreClearOverrides{}};
  for (const AdminRequest& left : overrides_) records.emplace_back(StoreOverride{left});
  owe(std::move(records));
}

void NodeCore::Impl::maintain_overrides() {
  if (overrides_.empty() || overrides_in_flight_ > 0 || state_.prepared || commit_obstacle() || !can_send()) return;
  resume_fencing();  // the other node is back, or known to be down
  if (overrides_.empty()) return;
  std::vector<AdminRequest> fitting;
  ClusterConfig config = chain_.committed().config;
  for (const AdminRequest& request : overrides_) {
    if (auto edited = changed_by(request, config, std::nullopt); edited) {
      config = std::move(*edited);
    } else if (edited.error().code != Errc::unchanged) {  // a commit is all or nothing: the others would fail with it
      log(Level::error, fmt::format("the emergency change '{}' is dropped: {}", request.command, edited.error().what));
      continue;
    }
    fitting.push_back(request);
  }
  // An earlier proposal of them that was prepared, and then overtaken by a join, gets no answer any more.
  std::erase_if(clients_, [](const auto& item) { return item.second.overrides > 0; });
  Client client;
  client.request = as_one(fitting, identity_.name);
  client.deadline = now_ + 1h;
  client.overrides = overrides_.size();
  client.in_flight = send(Propose{++request_number_, client.request});
  overrides_in_flight_ = client.in_flight ? overrides_.size() : 0;
  clients_.emplace(request_number_, std::move(client));
}

}  // namespace duet
