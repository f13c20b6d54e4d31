// SPDX-License-Identifier: Apache-2.0
// See roll_out.hpp.
#include "daemon/admind/roll_out.hpp"

#include <fmt/core.h>

#include <sstream>

#include "daemon/admind/new_id.hpp"
#include "daemon/admind/time_limits.hpp"
#include "platform/tls/validity.hpp"

namespace duet::admind {

namespace {

struct Rollout {
  Nodes& nodes;
  std::string first;
  std::string last;
  std::string change = {};
  std::string name = {};
  std::string sha256 = {};  ///< of the new content

  [[nodiscard]] Result<FileState> step(const std::string& node, FileStep what, const SecretText& content = {}) const {
    return part_of<FileState>(nodes.ask(node, ChangeFile{what, change, name, content}, file_step_limit), node)
        .map_error([&](const Error& error) { return on_node(node, error); });
  }

  /// Returns whether the last node has the new file. After `drop`, no installation can follow there.
  [[nodiscard]] Result<bool> settle() const {
    const auto final_file = step(last, FileStep::drop);
    // A machine that has replaced the last node may not list the file.
    if (!final_file && final_file.error().code != Errc::refused) return tl::unexpected{final_file.error()};
    const bool is_new = final_file && final_file->sha256 == sha256;
    return step(first, is_new ? FileStep::keep : FileStep::restore).map([&](const FileState&) { return is_new; });
  }
};

/// Which node has which file after a failure.
std::string files_in_force(const Rollout& rollout) {
  const auto of_last = rollout.settle();
  const auto of_first = of_last ? rollout.step(rollout.first, FileStep::drop) : tl::unexpected{of_last.error()};
  if (!of_first) {
    return "the roll-out is unfinished, and the health is not OK until it ends by itself, with the new file on both "
           "nodes or on neither";
  }
  const bool first_is_new = of_first->sha256 == rollout.sha256;
  if (first_is_new == *of_last) return first_is_new ? "both nodes have this file" : "both nodes have their old file";
  return fmt::format("the nodes differ: {} has this file until you roll out the old one from {}",
                     first_is_new ? rollout.first : rollout.last, first_is_new ? rollout.last : rollout.first);
}

}  // namespace

SetupResult roll_out(Nodes& nodes, Progress& progress, const RollOutFile& wanted) {
  const Rollout rollout{nodes,    wanted.first, wanted.last,
                        new_id(), wanted.name,  to_hex(sha256(as_bytes(wanted.content.view())))};
  const auto take = [&](const std::string& node, FileStep what) {
    return rollout.step(node, what, what == FileStep::test ? wanted.content : SecretText{})
        .map([&](const FileState& file) {
          progress.say({node, std::string{file.content.view()}});
        });
  };
  const auto failure = [](Error error, const std::string& state) {
    (error.why.empty() ? error.what : error.why) += "; " + state;
    return failed(std::move(error));
  };
  if (const std::string fault = tls::validity_fault(wanted.content.view()); !fault.empty()) {
    return failure({Errc::invalid_config, "the first certificate in the file " + fault, "clients would reject it",
                    "see its dates: openssl x509 -noout -dates -in FILE"},
                   "nothing was changed");
  }
  Result<void> done = take(wanted.first, FileStep::test);
  if (done) done = take(wanted.last, FileStep::test);
  if (!done) return failure(done.error(), "nothing was changed");
  if (wanted.dry_run) return {};
  // The last node keeps the old file until the service has passed with the new one, so a failover finds a good file.
  done = take(wanted.first, FileStep::install_first);
  if (done) done = take(wanted.last, FileStep::install_last);
  if (!done) return failure(done.error(), files_in_force(rollout));
  static_cast<void>(rollout.step(wanted.first, FileStep::keep));  // if this is lost, that node asks the last one
  return {};
}

Result<void> finish_rollout(Nodes& nodes, const std::string& marker) {
  const auto peer = peer_of(nodes);
  if (!peer) return tl::unexpected{peer.error()};
  Rollout rollout{nodes, nodes.self(), *peer};
  std::istringstream{marker} >> rollout.change >> rollout.sha256 >> rollout.name;
  return rollout.settle().map([](bool /*is_new*/) {});
}

}  // namespace duet::admind
