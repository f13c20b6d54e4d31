// SPDX-License-Identifier: Apache-2.0
// A round is two requests: wait for a newer view, then fetch the events. Each event raises the view's generation, so
// one that comes after the second request ends the next wait.
#include "platform/follow/cluster_follower.hpp"

#include <algorithm>
#include <utility>

#include "core/base/limits.hpp"
#include "core/codec/ipc_codec.hpp"

namespace duet {

ClusterFollower::ClusterFollower(Loop& loop, FollowOptions options, FollowHandlers handlers)
    : options_{std::move(options)},
      handlers_{std::move(handlers)},
      next_round_{loop, [this] { ask_view(); }},
      overdue_{loop, [this] { channel_.reset("duetd does not answer"); }},
      channel_{loop,
               {.path = options_.path, .owners = options_.owners, .retry_max = 500ms},
               {.connected = [this] { ask_view(); },
                .frame = [this](const Bytes& frame) { receive(frame); },
                .disconnected = [this](const std::string& why) { lose(why); }}} {}

void ClusterFollower::ask(IpcRequestBody body, Duration wait) {
  overdue_.arm_in(wait + options_.answer_timeout);
  // After a failed send the channel reports the loss.
  static_cast<void>(channel_.send(encode(IpcRequest{++request_, std::move(body)})));
}

void ClusterFollower::ask_view() {
  if (!live_) return ask(GetCluster{}, 0s);
  ask(GetCluster{view_->generation, static_cast<std::uint32_t>(options_.refresh / 1ms)}, options_.refresh);
}

void ClusterFollower::receive(const Bytes& frame) {
  auto reply = decode_ipc_reply(frame);
  if (!reply) return channel_.reset("duetd's answer cannot be read: " + reply.error().what);
  if (reply->number == request_) {
    if (auto* view = std::get_if<ClusterView>(&reply->body)) return take_view(std::move(*view));
    auto* events = std::get_if<EventsReply>(&reply->body);
    if (events != nullptr && next_view_) return take_events(std::move(events->items));
  }
  const auto* refusal = std::get_if<AdminReply>(&reply->body);
  channel_.reset(refusal != nullptr && refusal->error ? "duetd refused the request: " + refusal->error->what
                                                      : "duetd answered another question");
}

void ClusterFollower::take_view(ClusterView view) {
  // Only duetd knows which events it keeps. Its whole history is fetched when that delays nothing, or when a cluster
  // that is never quiet would make the copy grow without bound.
  const bool quiet = live_ && view.generation == view_->generation;
  asked_for_all_ = !live_ || (quiet && appended_ > 0) || appended_ >= limits::events / 2;
  next_view_ = std::move(view);
  ask(GetEvents{asked_for_all_ || events_.empty() ? 0 : events_.back().number}, 0s);
}

void ClusterFollower::take_events(std::vector<ClusterEvent> events) {
  overdue_.cancel();
  const bool first = !std::exchange(live_, true);
  const std::uint64_t known = first || events_.empty() ? 0 : events_.back().number;
  if (asked_for_all_) {
    events_ = std::move(events);
    appended_ = 0;
  } else {
    appended_ += events.size();
    std::move(events.begin(), events.end(), std::back_inserter(events_));
  }
  view_ = std::exchange(next_view_, std::nullopt);
  next_round_.arm_in(options_.pause);
  const auto news =
      std::find_if(events_.begin(), events_.end(), [known](const ClusterEvent& event) { return event.number > known; });
  handlers_.updated({news, events_.end()}, first);
}

void ClusterFollower::lose(const std::string& why) {
  live_ = false;
  next_view_.reset();
  next_round_.cancel();
  overdue_.cancel();
  handlers_.lost(why);
}

}  // namespace duet
