// SPDX-License-Identifier: Apache-2.0
// See fingerprint.hpp. What has a wire format is added as its encoded bytes.
#include "tests/sim/fingerprint.hpp"

#include <fstream>
#include <utility>

#include "core/base/format.hpp"
#include "core/codec/exec_codec.hpp"
#include "core/codec/ipc_codec.hpp"
#include "core/codec/ledger_codec.hpp"
#include "core/codec/stream_codec.hpp"

namespace duet::sim {

namespace {

std::string& fingerprint_path() {
  static std::string path;
  return path;
}

struct CommandHasher {
  QuickDigest& digest;

  void bytes(const Bytes& encoded) const {
    digest.add({reinterpret_cast<const char*>(encoded.data()), encoded.size()});
  }
  template <class Pairs>
  void pairs(const Pairs& items) const {
    for (const auto& [name, value] : items) {
      digest.add(name);
      digest.add(value);
    }
  }

  void operator()(const Multicast& command) const { bytes(encode(command.message)); }
  void operator()(const CancelWaitForAll& /*command*/) const {}
  void operator()(const LookForProcess& /*command*/) const {}
  void operator()(const AskForFarewell& command) const { digest.add(command.question); }
  void operator()(const DiscardUnsent& /*command*/) const {}
  void operator()(const Persist& command) const {
    digest.add(command.token);
    for (const StoreRecord& record : command.records) {
      digest.add(record.index());
      bytes(encode(record));
    }
  }
  void operator()(const Execute& command) const { bytes(encode(command.request)); }
  void operator()(const FollowNotices& command) const {
    for (const Attributes& device : command.devices) pairs(device);
  }
  void operator()(const Answer& command) const { bytes(encode(IpcReply{command.client, command.reply})); }
  void operator()(const LogLine& command) const {
    digest.add(static_cast<std::uint64_t>(command.level));
    digest.add(command.text);
  }
  void operator()(const Trace& command) const {
    digest.add(static_cast<std::uint64_t>(command.event.kind));
    digest.add(command.event.boot);
    digest.add(command.event.start);
    pairs(command.event.text);
  }
  void operator()(const Stopped& command) const { digest.add(command.reason); }
};

}  // namespace

void Fingerprint::add(const Command& command) {
  digest_.add(command.index());
  std::visit(CommandHasher{digest_}, command);
}

void Fingerprint::add_step(const NodeCore& core, std::span<const Command> commands, Instant now, WallTime wall,
                           Cursor& cursor) {
  digest_.add(commands.size());
  for (const Command& command : commands) add(command);
  const auto wakeup = core.next_wakeup();
  digest_.add(wakeup ? static_cast<std::uint64_t>((*wakeup - now).count()) : 0);
  if (std::exchange(cursor.generation, core.generation()) == core.generation()) return;
  ClusterView view = core.view(now, wall);
  view.generation = 0;
  const CommandHasher hasher{digest_};
  hasher.bytes(encode(IpcReply{0, std::move(view)}));
  EventsReply events{core.events(cursor.event)};
  if (!events.items.empty()) cursor.event = events.items.back().number;
  hasher.bytes(encode(IpcReply{0, std::move(events)}));
}

void write_fingerprints_to(std::string path) {
  fingerprint_path() = std::move(path);
}

bool fingerprints_are_wanted() {
  return !fingerprint_path().empty();
}

void write_fingerprint(std::uint64_t seed, const std::string& plan, const Fingerprint& fingerprint) {
  QuickDigest name;
  name.add(plan);
  // One short write in append mode, so the lines of several workers do not mix.
  std::ofstream{fingerprint_path(), std::ios::app}
      << formatted("seed {} plan {:016x} fingerprint {:016x}\n", seed, name.value(), fingerprint.value());
}

}  // namespace duet::sim
