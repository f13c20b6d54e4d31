// SPDX-License-Identifier: Apache-2.0
// See overrides.hpp.
#include "core/node/config/overrides.hpp"

#include <algorithm>

#include "core/admin/admin.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/codec/stream_codec.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/reports/public_text.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

namespace {

/// Commands that only stop something here, or repair fencing: possible while the peer is in doubt (S3b, replication.md
/// 4, 5).
bool is_emergency(const ConfigEdit& edit, const ClusterConfig& config, NodeId self) {
  if (const auto* update = std::get_if<UpdateResource>(&edit); update != nullptr) {
    if (config.device(update->id) != nullptr) return true;
    const bool only_role = update->parameters.empty() && update->operations.empty() && update->meta.size() == 1;
    const auto role = update->meta.find(target_role_name);
    return only_role && role != update->meta.end() && role->second == "Stopped";
  }
  if (const auto* node = std::get_if<SetNodeAttributes>(&edit); node != nullptr) {
    if (node->nodes != std::vector<NodeId>{self}) return false;
    return std::all_of(node->values.begin(), node->values.end(),
                       [](const auto& value) { return value.first == standby_name || value.first == "maintenance"; });
  }
  return std::holds_alternative<CreateDevice>(edit) || std::holds_alternative<AddLevel>(edit) ||
         std::holds_alternative<DeleteLevels>(edit);
}

std::string given_alone_on(const std::string& node) {
  return formatted(" (given on {} while the other node was lost)", node);
}

/// The edits of all of them, under their own words. One commit: what was ordered and taken back must move nothing.
AdminRequest as_one(const std::vector<AdminRequest>& requests, const std::string& node) {
  std::vector<ConfigEdit> edits;
  std::string words;
  for (const AdminRequest& request : requests) {
    const auto* more = std::get_if<std::vector<ConfigEdit>>(&request.body);
    if (more == nullptr) continue;
    edits.append_range(*more);
    words += (words.empty() ? "" : "; ") + request.command;
  }
  AdminRequest all = requests.empty() ? AdminRequest{} : requests.back();
  all.body = std::move(edits);
  all.command = words + given_alone_on(node);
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

bool OverrideCommitter::allows(const AdminRequest& request, const ClusterConfig& edited) const {
  const auto& edits = std::get<std::vector<ConfigEdit>>(request.body);
  const bool emergency = std::ranges::all_of(
      edits, [this](const ConfigEdit& edit) { return is_emergency(edit, config_.effective(), self()); });
  if (!emergency || edits.empty() || !config_.is_usable() || state_.fork) return false;
  if (request.confirm_within || request.verdict != Verdict::none) return false;  // only a commit can be taken back
  if (request.based_on) return false;  // one of several steps, and the next would be refused: it would stay stopped
  // Probes must follow the end of a maintenance, and beside another node only the stream can order them (S11).
  const auto maintained = [this](const ClusterConfig& in) { return node_options(*in.node(self())).maintenance; };
  return !maintained(config_.effective()) || maintained(edited) || present_nodes(state_).size() <= 1;
}

void OverrideCommitter::add(ClientId client, const AdminRequest& request, const ClusterConfig& edited) {
  // The position is taken now: by the time the change is stored, a join may have brought one that is not durable yet.
  AdminReply reply = new_reply();
  reply.emergency = true;
  reply.notes.emplace_back("applied on this node only; it will be committed once the other node is fenced or back");
  std::vector<AdminRequest> all = config_.overrides();
  // A request that changes nothing here is kept once: it may change the configuration that the peer brings.
  if (edited == config_.effective() && std::ranges::contains(all, request.command, &AdminRequest::command)) {
    reply.error = Error{Errc::unchanged, "unchanged"};
    return answer(client, std::move(reply));
  }
  all.push_back(request);
  if (!fits_one_commit(as_one(all, step_.identity().name))) {
    return answer_error(client,
                        {Errc::limit, "too many emergency changes are pending on this node, nothing was changed",
                         "all of them must fit into one commit", "bring the other node back, or restore fencing"});
  }
  writes_.write_once({StoreOverride{request}}, [this, client, request, reply](bool ok, const std::string& error) {
    if (!ok) return answer_error(client, {Errc::storage, "the change was not stored, nothing was changed", error, {}});
    apply_stored(request);
    answer(client, reply);
  });
}

void OverrideCommitter::apply_stored(const AdminRequest& request) {
  config_.add_override(request);
  events_.request(config_.committed(), self(), request);
  const ClusterConfig before = config_.effective();
  config_.refresh();
  if (present_nodes(state_).size() <= 1) writer_.look_after_maintenance(before, config_.effective());
  observers_.notify(&Observer::on_config_changed);
}

/// A node that went down during their commit still has them. Repeated, they would undo what was changed since.
void OverrideCommitter::drop_committed() {
  const std::vector<AdminRequest>& overrides = config_.overrides();
  // A commit has the author and the time of the last override in it.
  const auto ends_a_commit = [&](const AdminRequest& request) {
    const std::string words = request.command + given_alone_on(step_.identity().name);
    return std::ranges::any_of(config_.chain().entries(), [&](const PackedEntry& entry) {
      return entry.head.unix_ms == request.unix_ms && entry.head.author == request.author &&
             entry.head.command.ends_with(words);
    });
  };
  const auto last = std::find_if(overrides.rbegin(), overrides.rend(), ends_a_commit);
  if (last == overrides.rend()) return;
  proposal_.reset();
  drop_oldest(static_cast<std::size_t>(overrides.rend() - last));
}

void OverrideCommitter::drop_oldest(std::size_t count) {
  config_.remove_oldest_overrides(count);
  config_.refresh();
  observers_.notify(&Observer::on_config_changed);
}

void OverrideCommitter::poll() {
  if (!proposal_ || !proposal_->sent) drop_committed();
  const std::vector<AdminRequest>& overrides = config_.overrides();
  if (overrides.empty() || (proposal_ && proposal_->sent)) return;
  if (state_.prepared || config_.commit_obstacle() || !channel_.can_send()) return;
  config_.resume_fencing();  // the peer is back, or known to be down
  if (overrides.empty()) return;
  std::vector<AdminRequest> fitting;
  ClusterConfig config = config_.committed();
  for (const AdminRequest& request : overrides) {
    if (auto edited = changed_by(request, config, std::nullopt); edited) {
      config = std::move(*edited);
    } else if (edited.error().code != Errc::unchanged) {  // a commit is atomic: the others would fail with it
      step_.log(Level::error, "",
                worded("the emergency change '{}' is dropped: {}", PublicText{config}.command_sentence(request.command),
                       quotation(edited.error().what)));
      continue;
    }
    fitting.push_back(request);
  }
  // This replaces a proposal that was prepared and then overtaken by a join, which would never be answered.
  proposal_ = Proposal{requests_.take_number(), overrides.size(), now() + 1h};
  proposal_->sent = channel_.send(Propose{proposal_->number, as_one(fitting, step_.identity().name)});
}

void OverrideCommitter::expire_proposal() {
  if (proposal_ && now() >= proposal_->deadline) proposal_.reset();
  if (proposal_) step_.wake_at(proposal_->deadline);
}

void OverrideCommitter::defer(std::uint64_t number) {
  if (is_proposal(number)) proposal_.reset();
}

void OverrideCommitter::accept(std::uint64_t number) {
  if (is_proposal(number)) proposal_->accepted = true;
}

void OverrideCommitter::finish(std::uint64_t number, const std::optional<Error>& error) {
  if (!is_proposal(number)) return;
  // The overrides stay until they are committed, so a disk that is full is tried again in a moment.
  if (error && error->code == Errc::storage) {
    proposal_->deadline = now() + write_retry;
    return requests_.refuse_unsent_edits(*error);  // they wait behind the overrides, and would fare no better
  }
  if (error && error->code != Errc::unchanged) {
    step_.log(Level::error, "an emergency change could not be committed: ", quotation(error->what));
  }
  drop_oldest(std::exchange(proposal_, std::nullopt)->count);
}

void OverrideCommitter::on_new_epoch() {
  if (proposal_ && !proposal_->accepted) proposal_.reset();
  if (proposal_) proposal_->sent = false;
}

}  // namespace duet::node
