// SPDX-License-Identifier: Apache-2.0
// Words for what went wrong. On this wire a host that does not like a request is silent, so silence names all that it
// can be, with the facts of this side to compare.
#include "agents/fence_xvm/diagnosis.hpp"

#include <algorithm>

#include "core/base/concat.hpp"
#include "core/base/escape.hpp"

namespace duet::xvm {

namespace {

std::string key_facts(const AgentOptions& options, const Secret* secret) {
  if (secret == nullptr) return "no key is used (hash and auth are none)";
  return concat("key ", escape_line(options.key_file, 300), ": ", secret->size(), " bytes, fingerprint ",
                secret->fingerprint(), "; hash ", to_string(options.hash), ", auth ", to_string(options.auth));
}

std::string addresses(const std::vector<LocalAddress>& tried) {
  std::string text;
  for (const LocalAddress& local : tried) {
    if (text.size() > 300) return text + ", ...";
    if (!text.empty()) text += ", ";
    text += concat(local.address.to_string(), " (", escape_line(local.interface), ")");
  }
  return text.empty() ? "no address" : text;
}

Lines explain_silence(const Outcome& outcome, const AgentOptions& options, const Secret* secret) {
  if (outcome.blocked) {
    const std::uint16_t wanted = options.callback_port.value_or(options.port);
    std::string hint = concat("Hint: allow TCP port ", wanted, " from the host in the firewall of this node.");
    if (wanted == 0) {
      hint = "Hint: allow TCP from the host in the firewall of this node, or remove callback_port=0.";
    } else if (wanted != outcome.callback_port) {
      hint = concat("Hint: TCP port ", wanted, " was not available; `ss -ltp` shows which program has it.");
    }
    return {"Timed out waiting for response",
            concat("The host ", outcome.blocked->to_string(), " received the request and called back to TCP port ",
                   outcome.callback_port, ", but something on this machine drops that connection."),
            hint};
  }
  return {"Timed out waiting for response",
          concat("No host called back within ", options.timeout, " s. Sent ", outcome.rounds, " times to ",
                 options.group.to_string(), " UDP port ", options.port, " from ", addresses(outcome.tried),
                 "; listened on TCP port ", outcome.callback_port, "."),
          key_facts(options, secret),
          "Hint: a host does not answer if its daemon is not running or has not joined that group on this node's "
          "network, if its key differs (compare with the fingerprint in its log), if it requires a stronger hash, or "
          "if its firewall drops incoming UDP or outgoing TCP."};
}

Lines explain_no_connection(const Outcome& outcome, const AgentOptions& options) {
  return {
      concat("Unable to connect to the host ", options.group.to_string(), " on TCP port ", options.port, ": ",
             outcome.errors.empty() ? "" : outcome.errors.back()),
      outcome.nobody_listens
          ? "Hint: its daemon must run with listener = \"tcp\" and that address, and its firewall must allow the port."
          : "Hint: check that the host is up, the route to it, and that its firewall allows the port."};
}

/// Over TCP, both daemons close the connection without a word if they do not accept a request.
Lines explain_rejection(const Outcome& outcome, const AgentOptions& options, const Secret* secret) {
  return {concat("The host ", outcome.peer.to_string(), " rejected the request"), key_facts(options, secret),
          concat("Hint: a host closes the connection if its key differs (compare with the fingerprint in its log), if "
                 "it requires a stronger hash, or if this node's address ",
                 outcome.source.to_string(), " is in none of its groups.")};
}

/// What the other side has done to begin the session.
std::string_view contact(const AgentOptions& options) {
  return options.agent == Agent::fence_virt ? " accepted the connection" : " called back";
}

Lines explain_not_sent(const Outcome& outcome, const AgentOptions& options) {
  if (options.agent == Agent::fence_virt) return explain_no_connection(outcome, options);
  Lines lines{"Operation failed: no request could be sent"};
  for (const std::string& error : outcome.errors) lines.push_back(escape_line(error, 300));
  if (outcome.nobody_listens) {
    lines.push_back(concat("Hint: is the host daemon running on ", options.group.to_string(), "?"));
  } else if (outcome.tried.empty()) {
    lines.push_back(concat("This machine has no ", options.family == net::Family::ipv4 ? "IPv4" : "IPv6",
                           " address on an interface that is up."));
  }
  return lines;
}

std::string wrong_response(const Outcome& outcome, const AgentOptions& options) {
  if (!outcome.clue) return "The host has a different key: compare the fingerprints and copy the key file again.";
  const std::string_view type = to_string(outcome.clue->type);
  switch (outcome.clue->key) {
    case ResponseClue::Key::same:
      return concat("The host has the same key but answers with ", type, " instead of ", to_string(options.auth),
                    ": set auth=", type, " here or in its configuration.");
    case ResponseClue::Key::without_newline:
      return "The host's key is the same but without the newline at the end: copy the key file again, byte for byte.";
    case ResponseClue::Key::with_newline:
      return "The host's key is the same but with a newline at the end: copy the key file again, byte for byte.";
  }
  return {};
}

Lines explain_silent_or_closed(const Outcome& outcome, const AgentOptions& options) {
  const SessionEnd& end = outcome.end;
  const std::string how = end.kind == SessionEnd::Kind::silent ? "stopped responding" : "closed the connection";
  const std::string host = outcome.peer.to_string();
  switch (end.phase) {
    case SessionPhase::response:
      if (end.bytes_in_phase == 1) {
        return {"Invalid response to challenge",
                concat("The host ", host, " answered without authentication (its auth is none); it may have acted."),
                "Hint: set the same auth on both sides."};
      }
      if (options.agent == Agent::fence_virt && end.kind == SessionEnd::Kind::silent) {
        return {"Operation failed",
                concat("The host ", host, " accepted the connection, but did not answer in ", options.timeout, " s."),
                "Hint: its daemon may hang, or another program may have that port."};
      }
      return {"Invalid response to challenge",
              concat(host, contact(options), ", then ", how, " instead of proving that it has the key."),
              "Hint: is auth the same on both sides?"};
    case SessionPhase::challenge:
      return {"Operation failed",
              concat("The host ", host, " proved that it has the key, then ", how, " before acting."),
              "Hint: see the host's log. It may be too busy, or the request may have expired."};
    case SessionPhase::answer:
      if (options.auth == HashType::none) {
        return {"Operation failed", concat(host, contact(options), ", then ", how, " without an answer."),
                "Hint: the host may require authentication, which auth=none disables."};
      }
      return {"Operation failed",
              concat("The host ", host, " accepted the request, then ", how, " without an answer; it may have acted."),
              "Hint: check libvirt on the host, or increase the timeout parameter."};
    case SessionPhase::records:
      return {"Operation failed", concat("The host ", host, " ", how, " while sending the domain list.")};
    case SessionPhase::ended:
      break;
  }
  return {"Operation failed"};
}

}  // namespace

Lines explain_no_answer(const Outcome& outcome, const AgentOptions& options, const Secret* secret) {
  switch (outcome.kind) {
    case Outcome::Kind::answered:
      return {};
    case Outcome::Kind::no_callback:
      return explain_silence(outcome, options, secret);
    case Outcome::Kind::not_sent:
      return explain_not_sent(outcome, options);
    case Outcome::Kind::failed:
      break;
  }
  if (outcome.end.kind == SessionEnd::Kind::broken_list) {
    return {"Operation failed", concat("The domain list from ", outcome.peer.to_string(), " is not terminated.")};
  }
  if (outcome.end.kind == SessionEnd::Kind::other_run) {
    return {
        "Operation failed",
        concat("The host ", outcome.peer.to_string(), " called back, but perhaps for the request of an earlier agent."),
        "Hint: try again with a timeout of at least 20 s, so that the host can work off its queue."};
  }
  const bool closed_at_once = outcome.end.kind == SessionEnd::Kind::closed &&
                              outcome.end.phase == SessionPhase::response && outcome.end.bytes_in_phase == 0;
  if (options.agent == Agent::fence_virt && closed_at_once) return explain_rejection(outcome, options, secret);
  if (outcome.end.kind != SessionEnd::Kind::wrong_response) return explain_silent_or_closed(outcome, options);
  return {"Invalid response to challenge",
          concat(outcome.peer.to_string(), contact(options), " but could not prove that it has the same key."),
          wrong_response(outcome, options), key_facts(options, secret)};
}

Lines explain_answer(const Outcome& outcome, const AgentOptions& options) {
  const std::string host = outcome.peer.to_string();
  const std::string domain = escape_line(options.domain);
  switch (outcome.end.answer) {
    case static_cast<std::uint8_t>(Answer::failure):
      return {"Operation failed", concat("The host ", host, " reported a failure; see its log for the reason.")};
    case static_cast<std::uint8_t>(Answer::denied):
      return {
          "Permission denied",
          concat("The groups of the host ", host, " do not allow this node to control the domain \"", domain, "\"."),
          "Hint: a group in its fence_virt.conf must name an address of this node (ip) and the domain (uuid); "
          "fence_virtd also requires the same form as in the request, name or UUID."};
    default:
      break;
  }
  // As the original prints it: a byte with a sign.
  const int shown = outcome.end.answer < 128 ? outcome.end.answer : outcome.end.answer - 256;
  return {concat("Unknown response (", shown, ")")};
}

Lines explain_unknown_domain(const AgentOptions& options, const std::vector<HostRecord>& hosts,
                             const net::IpAddress& host, const std::vector<net::IpAddress>& others) {
  std::string likewise;
  for (const net::IpAddress& other : others) likewise += concat(" The host ", other.to_string(), " says the same.");
  std::string known;
  for (const HostRecord& record : hosts) {
    if (known.size() > 300) {
      known += ", ...";
      break;
    }
    if (!known.empty()) known += ", ";
    known += escape_line(record.name);
  }
  return {"Operation failed",
          concat("The host ", host.to_string(), " knows no domain \"", escape_line(options.domain),
                 "\", or its groups hide it from this node.", likewise),
          known.empty() ? std::string{"No domain is visible to this node."}
                        : concat("It shows this node: ", known, ". Names are case-sensitive.")};
}

}  // namespace duet::xvm
