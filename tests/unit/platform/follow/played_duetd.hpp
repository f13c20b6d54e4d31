// SPDX-License-Identifier: Apache-2.0
// PlayedDuetd: answers GetCluster and GetEvents on a real socket, from a view and events that a test sets.
#pragma once

#include <unistd.h>

#include <filesystem>

#include "core/codec/ipc_codec.hpp"
#include "platform/ipc/listen.hpp"
#include "platform/ipc/server.hpp"
#include "tests/catch.hpp"

namespace duet::test {

class PlayedDuetd {
 public:
  explicit PlayedDuetd(Loop& loop) : loop_{loop} {
    REQUIRE(mkdtemp(directory_.data()) != nullptr);
    view.generation = 1;
    view.self = NodeId{1};
    view.node_name = "server1";
    view.effective.name = "tutorial";
    view.effective.nodes = {{NodeId{1}, "server1", {}}, {NodeId{2}, "server4", {}}};
  }
  PlayedDuetd(const PlayedDuetd&) = delete;
  PlayedDuetd& operator=(const PlayedDuetd&) = delete;
  ~PlayedDuetd() { std::filesystem::remove_all(directory_); }

  [[nodiscard]] std::string path() const { return directory_ + "/socket"; }
  void start() {
    auto listener = ipc::listen_on_path(path(), 0600);
    REQUIRE(listener);
    auto made = ipc::Server::create(loop_, std::move(*listener), {},
                                    {[](ipc::ConnectionId, const ipc::PeerCredentials&) { return std::size_t{4096}; },
                                     [this](ipc::ConnectionId client, const Bytes& frame) { answer(client, frame); },
                                     [](ipc::ConnectionId, const std::string&) {}});
    REQUIRE(made);
    server_ = std::move(*made);
  }
  void stop() { server_.reset(); }
  void add_event(std::uint64_t number, const std::string& text) {
    events.push_back({.number = number, .kind = EventKind::node, .text = text});
    ++view.generation;
  }

  ClusterView view;
  std::vector<ClusterEvent> events;
  bool hangs = false;
  bool garbles = false;

 private:
  void answer(ipc::ConnectionId client, const Bytes& frame) {
    if (hangs) return;
    if (garbles) return server_->send(client, Bytes{1, 2, 3});
    const auto request = decode_ipc_request(frame);
    REQUIRE(request);
    const auto* wanted = std::get_if<GetEvents>(&request->body);
    if (wanted == nullptr) return server_->send(client, encode(IpcReply{request->number, view}));
    EventsReply reply;
    for (const ClusterEvent& event : events) {
      if (event.number > wanted->newer_than) reply.items.push_back(event);
    }
    server_->send(client, encode(IpcReply{request->number, reply}));
  }

  Loop& loop_;
  std::string directory_ = "/tmp/duet-follow-XXXXXX";
  std::unique_ptr<ipc::Server> server_;
};

}  // namespace duet::test
