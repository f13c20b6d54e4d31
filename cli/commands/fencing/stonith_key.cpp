// SPDX-License-Identifier: Apache-2.0
// stonith key: the file that fence_xvm and its host share. Needs no daemon, and prints no key.
#include <fmt/core.h>

#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/render/result_json.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/shell/key_file.hpp"
#include "cli/shell/shell.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/xvm/request.hpp"

namespace duet::cli {

namespace {

Outcome<std::string> key_path(const Invocation& call) {
  std::string path = call.args.empty() ? std::string{xvm::default_key_file} : call.args[0];
  if (path.empty() || path.back() == '/' || path.find('\0') != std::string::npos) {
    return usage_failure(fmt::format("'{}' is not a valid file name", escape_line(path, 200)),
                         fmt::format("give a path, or omit it to use {}", xvm::default_key_file));
  }
  return path;
}

void show(Shell& shell, const std::string& path, const KeyFacts& facts) {
  if (shell.format == Format::json) {
    shell.out(fence_key_json(path, facts.bytes, facts.fingerprint));
    return;
  }
  shell.out(fmt::format("{}: {} bytes, fingerprint {}\n", escape_line(path, 200), facts.bytes, facts.fingerprint));
}

}  // namespace

Outcome<Exit> stonith_key_generate(Shell& shell, const Invocation& call) {
  auto path = key_path(call);
  if (!path) return tl::unexpected(path.error());
  if (call.has("dry-run")) {
    AdminReply shown;
    shown.preview = fmt::format("Write {} random bytes to {}, mode 0600{}\n", new_key_bytes, escape_line(*path, 200),
                                shell.force ? ", replacing any existing file" : "");
    const bool json = shell.format == Format::json;
    shell.out(json ? result_json({.changed = false, .dry_run = true, .reply = shown}) : shown.preview);
    return Exit::ok;
  }
  auto facts = make_key_file(*path, shell.force);
  if (!facts) return tl::unexpected(facts.error());
  show(shell, *path, *facts);
  shell.note(
      fmt::format("The other node and the fence host need the same key:\n"
                  "  duet stonith key distribute FENCE-HOST\n"
                  "or copy it manually to the key_file named in the host's fence_virt.conf:\n"
                  "  scp -p {0} root@FENCE-HOST:{0}\n",
                  escape_line(*path, 200)));
  return Exit::ok;
}

Outcome<Exit> stonith_key_digest(Shell& shell, const Invocation& call) {
  auto path = key_path(call);
  if (!path) return tl::unexpected(path.error());
  auto facts = read_key_facts(*path);
  if (!facts) return tl::unexpected(facts.error());
  show(shell, *path, *facts);
  return Exit::ok;
}

namespace {

/// The nodes wait for the host: it accepts the key first, and nothing is without fencing meanwhile.
Outcome<Exit> offer_key(Shell& shell, const std::string& host, bool renew) {
  auto offered = order(shell, DistributeFenceKey{host, renew});
  if (!offered) return tl::unexpected(offered.error());
  const std::string from = offered->hosts.empty() || offered->hosts.front().addresses.empty()
                               ? shell.machine().host_name
                               : join(offered->hosts.front().addresses, ",");
  const std::string command = fmt::format("duet-virtd setup --from={} --token={}", from, offered->text);
  if (shell.format == Format::json) {
    shell.out(names_json("duet.fencekey-offer/1", "offer", {{"host", host}, {"command", command}}));
    return Exit::ok;
  }
  shell.out(command + "\n");
  shell.note(fmt::format("Run this command on {} as root within 10 minutes. {}\n", escape_line(host, 64),
                         renew ? "The nodes change to the new key when the host accepts it."
                               : "The host and the other node then receive the key."));
  return Exit::ok;
}

}  // namespace

Outcome<Exit> stonith_key_distribute(Shell& shell, const Invocation& call) {
  if (call.has("dry-run")) {
    const std::string others = call.args.empty() ? "" : fmt::format(" and {}", escape_line(call.args[0], 64));
    return only_shown(shell, fmt::format("Copy {} to the other node{}\n", xvm::default_key_file, others));
  }
  if (!call.args.empty()) return offer_key(shell, call.args[0], false);
  return carry_out(shell, DistributeFenceKey{});
}

Outcome<Exit> stonith_key_rotate(Shell& shell, const Invocation& call) {
  if (call.has("dry-run")) {
    return only_shown(
        shell, fmt::format("Replace {} on {} and both nodes\n", xvm::default_key_file, escape_line(call.args[0], 64)));
  }
  return offer_key(shell, call.args[0], true);
}

}  // namespace duet::cli
