// SPDX-License-Identifier: Apache-2.0
// The asking side of pairing (SEC-TLS 2); the answering one is pairing_desk.cpp.

#include <algorithm>

#include "core/setup/corosync_conf.hpp"
#include "core/setup/node_entries.hpp"
#include "daemon/admind/commands.hpp"

namespace duet::admind {
namespace {

constexpr Duration pairing_limit{15s};  // PAM may take 10 s there, and a wrong password costs one more

/// One host on its way from stranger to known node.
class Pairing {
 public:
  Pairing(const Tools& tools, const PairHosts& wanted, const std::optional<setup::PairingKey>& key)
      : tools_{tools}, wanted_{wanted}, key_{key} {}

  NodeOutcome with(const HostAddress& host) {
    outcome_ = {host.name, {}, {}, {}};
    const Result<void> done = tools_.introducer.is_self(host) ? with_self(host) : with_other(host);
    if (!done) outcome_.error = done.error();
    return outcome_;
  }

 private:
  [[nodiscard]] bool known(const std::string& name, const std::string& fingerprint) const {
    const auto node = tools_.memory.find(name);
    return node && node->fingerprint == fingerprint;
  }

  Result<void> with_self(const HostAddress& host) {
    KnownNode self = tools_.introducer.self();
    self.name = host.name;
    if (known(host.name, self.fingerprint)) return already(host);
    // Whoever may ask us is an administrator here. A password is checked all the same: a wrong one is to show now.
    if (!wanted_.password.empty()) {
      DUET_TRY(tools_.machine.order(CheckPassword{wanted_.user, wanted_.password}, pairing_limit));
    } else if (!key_) {
      return fail(Errc::not_permitted, host.name + " is not authorized yet", "",
                  "give the password, or a code: duet token");
    }
    return remember(host, self);
  }

  Result<void> with_other(const HostAddress& host) {
    auto met = DUET_TRY(tools_.introducer.meet(host));
    Introduction& other = *met;
    const setup::PairingSession session = other.session();
    outcome_.fingerprint = session.answerer;
    if (session.answerer == session.caller) {
      return fail(Errc::refused, host.name + " has the same key as this machine: one is a clone of the other", "",
                  "on one of them: remove /var/lib/duet-admind and restart duet-admind");
    }
    if (known(host.name, session.answerer) && other.trusts_us()) {
      const auto stored = tools_.memory.update([&](AdmindState& state) {
        for (KnownNode& node : state.nodes) {
          if (node.fingerprint != session.answerer) continue;
          node.addresses = setup::merged_addresses({other.address()}, node.addresses);
          node.port = other.port();
        }
      });
      return stored ? already(host) : stored;
    }
    auto node = DUET_TRY(key_ ? by_code(other, session) : by_password(host, other, session));
    if (node.fingerprint != session.answerer) {
      return fail(Errc::malformed, host.name + " claims a key that differs from the key of its connection");
    }
    node.name = host.name;
    node.port = other.port();
    std::erase(node.addresses, other.address());
    node.addresses.insert(node.addresses.begin(), other.address());
    return remember(host, node);
  }

  Result<KnownNode> by_code(Introduction& other, const setup::PairingSession& session) {
    const PairByCode request{tools_.introducer.self(),
                             setup::pairing_proof(*key_, setup::PairingSide::caller, session)};
    auto answer = DUET_TRY(part_of<PairByCode>(other.ask(request, pairing_limit), outcome_.node));
    if (!setup::same_proof(answer.proof, setup::pairing_proof(*key_, setup::PairingSide::answerer, session))) {
      return fail(Errc::not_permitted,
                  outcome_.node + " does not know the code: another machine may be answering in its place", "",
                  "check the address and the network path to it");
    }
    return std::move(answer.self);
  }

  Result<KnownNode> by_password(const HostAddress& host, Introduction& other, const setup::PairingSession& session) {
    const auto& confirmed = wanted_.fingerprints;
    const bool is_confirmed = std::ranges::contains(confirmed, session.answerer);
    if (wanted_.password.empty() || (!is_confirmed && !wanted_.first_use)) {
      return fail(Errc::dangerous, host.name + " is not known: its key is SHA256:" + session.answerer, "",
                  "compare it with what 'duet token' shows there, or pair with its code");
    }
    if (!is_confirmed) {
      tools_.progress.say({host.name, "trusted on first use, its key is SHA256:" + session.answerer, true});
    }
    return part_of<KnownNode>(
        other.ask(PairByPassword{tools_.introducer.self(), wanted_.user, wanted_.password}, pairing_limit), host.name);
  }

  Result<void> already(const HostAddress& host) {
    tools_.progress.say({host.name, "Already authorized"});
    return {};
  }

  Result<void> remember(const HostAddress& host, const KnownNode& node) {
    DUET_TRY(tools_.memory.trust(node));
    tools_.progress.say({host.name, "Authorized"});
    return {};
  }

  const Tools& tools_;
  const PairHosts& wanted_;
  const std::optional<setup::PairingKey>& key_;
  NodeOutcome outcome_;
};

Result<std::vector<HostAddress>> hosts_of_cluster(Nodes& nodes) {
  const auto file = DUET_TRY(own_corosync_conf(nodes));
  const auto conf = DUET_TRY(setup::read_conf(file.content.view()));
  std::vector<HostAddress> hosts;
  for (const setup::CorosyncNode& node : setup::nodes_of(conf)) {
    const std::string name = node.named ? node.name : nodes.name_at(node.name);
    hosts.push_back({name, node.addresses.empty() ? std::string{} : node.addresses.begin()->second, 0});
  }
  return hosts;
}

}  // namespace

SetupResult pair_hosts(const Tools& tools, const PairHosts& wanted) {
  std::optional<setup::PairingKey> key;
  if (!wanted.code.empty()) {
    const auto typed = setup::pairing_key(wanted.code.view());
    if (!typed) return failed(typed.error());
    key = *typed;
  }
  std::vector<HostAddress> hosts = wanted.hosts;
  if (hosts.empty()) {
    auto found = hosts_of_cluster(tools.nodes);
    if (!found) return failed(found.error());
    hosts = std::move(*found);
  }
  SetupResult result;
  Pairing pairing{tools, wanted, key};
  for (const HostAddress& host : hosts) result.nodes.push_back(pairing.with(host));
  result.error = sum_up(result.nodes, "could not be authorized");
  return result;
}

SetupResult forget_hosts(const Tools& tools, const ForgetHosts& wanted) {
  std::vector<std::string> names = wanted.names;
  if (names.empty()) {
    for (const KnownNode& node : tools.memory.nodes()) names.push_back(node.name);
  }
  SetupResult result;
  for (const std::string& name : names) {
    if (!tools.memory.find(name)) return failed({Errc::not_found, name + " is not known here", "", "duet pcsd status"});
  }
  const std::string own = tools.introducer.self().fingerprint;
  for (const std::string& name : names) {
    const auto node = tools.memory.find(name);
    if (!node) continue;  // it was named twice
    NodeOutcome& outcome = result.nodes.emplace_back(NodeOutcome{name, {}, {}, {}});
    if (node->fingerprint != own) {
      // It ends our session as soon as it has forgotten us, so there may be no answer.
      const NodeAnswer told = tools.nodes.ask(name, ForgetNode{own}, 5s);
      if (!told && told.error().code != Errc::unknown_result) {
        tools.progress.say({name, "could not be notified: it still trusts this node", true});
      }
    }
    if (const auto forgotten = tools.memory.forget(node->fingerprint); !forgotten) outcome.error = forgotten.error();
  }
  result.error = sum_up(result.nodes, "could not be deauthorized");
  return result;
}

}  // namespace duet::admind
