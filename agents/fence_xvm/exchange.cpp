// SPDX-License-Identifier: Apache-2.0
// The loop of one question: listens first, sends a datagram from each address, serves call-backs.
#include "agents/fence_xvm/exchange.hpp"

#include <netinet/tcp.h>
#include <poll.h>

#include <cerrno>
#include <list>
#include <map>
#include <set>

#include "agents/fence_xvm/callback_port.hpp"
#include "agents/fence_xvm/callback_watch.hpp"
#include "agents/fence_xvm/host_tally.hpp"
#include "agents/fence_xvm/queue_probe.hpp"
#include "agents/fence_xvm/session_socket.hpp"
#include "platform/clock/clock.hpp"
#include "platform/clock/random.hpp"
#include "platform/net/ip_address.hpp"

namespace duet::xvm {

namespace {

// Enough for every host of a site, and for the right one to prove itself beside somebody who connects again and again.
// When all are taken, the oldest that has proven nothing goes.
constexpr std::size_t connections_max = 64;
// A second host gets the same datagram at the same moment and connects before it acts: this is ample for that.
constexpr Duration refusal_grace = 300ms;
// After a call-back of somebody without the key the right host gets two more datagrams (at the usual 2 s).
constexpr Duration distrust_grace = 5s;
// A host answers the challenge before it does anything else; the originals allow 10 s for it.
constexpr Duration proof_limit = 10s;
// A host on the same network has called back and answered the challenge after 2 ms.
constexpr Duration head_start = 50ms;
// Ends a burst of call-backs. The host may have more queued, so it suffices only among queries.
constexpr Duration drain_silence = 100ms;
// fence_virtd stands still for 5 s at each call that is dropped, and may have two of them before it.
constexpr Duration catch_up_limit = 12s;

struct Connection {
  UniqueFd socket;
  AgentSession session;
  net::IpAddress peer;
  net::IpAddress called;
  Instant deadline;
  unsigned turn = 0;  ///< on the fixed port, if the request is of that turn
};

/// A host whose call-back may have been stale.
struct Refused {
  net::IpAddress called;
  bool is_new = true;  ///< nothing has been sent because of it yet
};

bool is_power(Operation operation) {
  return operation == Operation::off || operation == Operation::reboot || operation == Operation::on;
}

constexpr int rank_open = 2;      ///< up to here nobody has the request who may act on it: we go on asking
constexpr int rank_answered = 5;  ///< an answer, but not the one that ends the question
constexpr int rank_off = 6;       ///< off, to a status: the word of who has the domain, not of who does not know it
constexpr int rank_good = 7;
constexpr int rank_held = 8;  ///< the domain lives on that host, whatever another says of a leftover definition

/// How much an end tells: an answer of a host with the key most, a connection that came to nothing least.
int rank(const SessionEnd& end, bool trusted) {
  switch (end.kind) {
    case SessionEnd::Kind::answered:
      return rank_answered;
    case SessionEnd::Kind::broken_list:
      return 4;
    case SessionEnd::Kind::wrong_response:
      return rank_open;
    case SessionEnd::Kind::closed:
    case SessionEnd::Kind::silent:
      return trusted ? 3 : 1;
    case SessionEnd::Kind::other_run:
      break;
  }
  return 0;
}

class Exchange {
 public:
  Exchange(const AgentOptions& options, const Question& question, const Secret* secret)
      : options_{options},
        question_{question},
        secret_{secret},
        port_{std::in_place, options, is_power(question.operation)} {}
  Outcome run();

 private:
  void ask(Instant now);
  void recall(Instant now);
  void watch_probe(Instant now);
  void begin_drain(Instant now);
  void stop_listening();
  void send_round(Instant now);
  void send_rest();
  void send_all_from(const LocalAddress& local);
  void send_from(const LocalAddress& local, const net::IpAddress& group, std::uint16_t port);
  [[nodiscard]] net::IpAddress all_hosts() const;
  void accept_all(const UniqueFd& listener, Instant now);
  void serve(Connection& connection, Instant now);
  void pass_time(Instant now);
  void judge(const Connection& connection, Instant now);
  void wait(Instant now);
  void report_unanswered();
  [[nodiscard]] bool is_good(const SessionEnd& end) const;
  [[nodiscard]] bool is_off(const SessionEnd& end) const;
  [[nodiscard]] bool all_shall_act() const;
  [[nodiscard]] bool all_shall_tell() const;
  void hear_others_out(const net::IpAddress& peer, Instant now);
  [[nodiscard]] int rank_of(const SessionEnd& end, bool trusted) const;
  [[nodiscard]] std::optional<Duration> grace_after(const SessionEnd& end, bool trusted) const;
  [[nodiscard]] bool trusted_one_left() const;
  [[nodiscard]] bool others_may_act() const;
  [[nodiscard]] Duration retransmit_interval() const { return options_.retrans * 100ms; }
  [[nodiscard]] bool is_unheard() const;
  [[nodiscard]] bool may_send() const;
  [[nodiscard]] bool rest_may_go() const;
  [[nodiscard]] bool decided(Instant now) const;
  [[nodiscard]] Duration step_limit(const AgentSession& session) const;

  const AgentOptions& options_;
  const Question& question_;
  const Secret* secret_;
  std::uint32_t seqno_ = new_seqno();
  std::optional<CallbackPort> port_;  ///< empty when no further call-back is wanted
  Instant next_turn_;
  std::optional<Instant> drained_at_;  ///< call-backs that may be stale are being refused, until none comes any more
  /// Those hosts: one may have the domain, whatever another answers meanwhile.
  std::map<net::IpAddress, Refused> refused_;
  Instant recall_until_;  ///< they are waited for until then, and longer if they must catch up
  std::optional<QueueProbe> probe_;
  unsigned timed_rounds_ = 0;  ///< without those that a new port or a refused call-back has caused
  std::optional<CallbackWatch> watch_;
  std::list<Connection> connections_;
  HostTally tally_;
  Instant give_up_;
  Instant next_round_;
  std::vector<LocalAddress> rest_;  ///< of this round: addresses that wait for those before them
  Instant rest_at_;
  std::optional<Instant> settle_at_;  ///< when what we have counts, if nothing better has come
  int best_rank_ = 0;
  std::size_t sent_ = 0;  ///< datagrams that left
  Outcome outcome_;
};

/// Gets a port, and sends what is due.
void Exchange::ask(Instant now) {
  const bool recalls = !refused_.empty() && (now < recall_until_ || is_power(question_.operation));
  if (!recalls && port_->should_yield(now, !connections_.empty() || best_rank_ > rank_open)) {
    port_->release(false);
    probe_.reset();
    refused_.clear();
    rest_.clear();
    drained_at_.reset();
    // An agent that nobody answers must not take every other turn.
    next_turn_ = now + (port_->turns() == 1 ? head_start : retransmit_interval());
  }
  if (drained_at_) {
    if (now < *drained_at_) return;
    drained_at_.reset();
    port_->stale_calls_ended();
    recall(now);
  } else if (!is_unheard()) {
    if (port_->lacks_fixed()) port_->release(false);
  } else if ((now >= next_turn_ && port_->acquire(now)) || (now >= next_round_ && may_send())) {
    send_round(now);
  }
  if (now >= rest_at_ && rest_may_go()) send_rest();
}

/// Asks the hosts again that were refused. One datagram for each probe: behind a firewall, each stops fence_virtd for 5
/// s.
void Exchange::recall(Instant now) {
  using Step = QueueProbe::Step;
  bool on_fixed_port = false;
  std::map<net::IpAddress, net::IpAddress> groups;  // by the address to send from
  for (auto& [host, refused] : refused_) {
    if (!std::exchange(refused.is_new, false)) continue;
    if (port_->must_catch_up(host)) {
      if (!probe_) probe_.emplace(options_.family);
      const Step step = probe_->after_refusal(host, now);
      if (step == Step::send) groups[refused.called] = options_.group;
      if (step == Step::send_again) groups[refused.called] = options_.default_group ? all_hosts() : options_.group;
      if (step == Step::give_up) port_->caught_up(host, false);
    }
    on_fixed_port = on_fixed_port || !port_->must_catch_up(host);
  }
  if (on_fixed_port) send_round(now);
  for (const LocalAddress& local : outcome_.tried) {
    if (probe_ && groups.contains(local.address)) send_from(local, groups.at(local.address), probe_->port());
  }
}

/// A host whose call to the probe does not get through is asked on the fixed port again.
void Exchange::watch_probe(Instant now) {
  accept_all(probe_->listener(), now);
  const auto host = probe_->next_caller();
  if (!host || !refused_.contains(*host) || !port_->must_catch_up(*host)) return;
  accept_all(port_->fixed(), now);  // those that came before it are still stale
  port_->caught_up(*host, false);
  Refused& refused = refused_.at(*host);
  refused.is_new = true;
  tally_.add({*host, refused.called, SessionEnd::Kind::silent, SessionPhase::challenge, now});
  begin_drain(now);
}

void Exchange::begin_drain(Instant now) {
  drained_at_ = now + drain_silence;
  recall_until_ = *drained_at_ + refusal_grace;
}

void Exchange::stop_listening() {
  if (port_) port_->release(best_rank_ >= rank_answered);
  port_.reset();
  rest_.clear();
}

void Exchange::send_from(const LocalAddress& local, const net::IpAddress& group, std::uint16_t port) {
  Request request = request_for(options_, question_, seqno_);
  request.callback = local.address;
  request.port = port;
  const Datagram datagram = encode_request(request, secret_);
  const auto sent = send_datagram(local, group, options_.port, datagram);
  if (sent) {
    ++sent_;
    outcome_.nobody_listens = false;
    return;
  }
  // A host daemon that is being started again says so for half a second: it is asked until the time is over.
  outcome_.nobody_listens = outcome_.nobody_listens || sent.error().code == Errc::not_running;
  if (outcome_.rounds == 1) outcome_.errors.push_back(sent.error().what);
}

void Exchange::send_round(Instant now) {
  ++outcome_.rounds;
  if (now >= next_round_) ++timed_rounds_;
  next_round_ = now + retransmit_interval();
  if (std::exchange(outcome_.callback_port, port_->number()) != port_->number()) watch_.reset();
  if (!watch_ && (timed_rounds_ > 1 || port_->lacks_fixed())) watch_.emplace(outcome_.callback_port);
  const auto all = local_addresses(options_.family);
  if (!all) {
    outcome_.errors.push_back(all.error().what);
    return;
  }
  outcome_.tried = usable_addresses(*all);
  std::erase_if(outcome_.tried, [this](const LocalAddress& local) { return options_.avoids(local.address); });
  // The loopback is needed only on a host that asks itself.
  rest_.clear();
  std::set<unsigned> interfaces;
  for (const LocalAddress& local : outcome_.tried) {
    const bool foremost = !local.address.is_loopback() && interfaces.insert(local.index).second;
    foremost ? send_all_from(local) : rest_.push_back(local);
  }
  rest_at_ = interfaces.empty() ? now : now + head_start;
}

/// The host serves one datagram of a run, whichever is first; the others cost it a connection that comes to nothing. So
/// a floating address, which follows the node's own on its interface, is used only when that one brings no answer.
void Exchange::send_rest() {
  for (const LocalAddress& local : std::exchange(rest_, {})) send_all_from(local);
}

void Exchange::send_all_from(const LocalAddress& local) {
  send_from(local, options_.group, outcome_.callback_port);
  // A bridge that has lost track of the group's members still forwards what goes to all hosts. Only for the usual
  // group: an own one was chosen to reach certain hosts.
  if (outcome_.rounds > 1 && options_.default_group) {
    send_from(local, all_hosts(), outcome_.callback_port);
  }
}

net::IpAddress Exchange::all_hosts() const {
  return *net::parse_address(options_.family == net::Family::ipv4 ? "224.0.0.1" : "ff02::1");
}

Duration Exchange::step_limit(const AgentSession& session) const {
  const Duration limit = std::chrono::seconds{options_.timeout};
  return session.trusted() ? limit : std::min(limit, proof_limit);
}

void Exchange::accept_all(const UniqueFd& listener, Instant now) {
  while (listener) {
    net::SocketAddress peer;
    UniqueFd socket{::accept4(listener.get(), peer.get(), &peer.length, SOCK_CLOEXEC | SOCK_NONBLOCK)};
    if (!socket) return;  // nobody else; a connection that was reset meanwhile is tried again at the next turn
    const int on = 1;
    ::setsockopt(socket.get(), IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    if (connections_.size() == connections_max) {
      const auto oldest = std::find_if(connections_.begin(), connections_.end(),
                                       [](const Connection& c) { return !c.session.trusted(); });
      if (oldest == connections_.end()) continue;
      connections_.erase(oldest);
    }
    // The request is repeated for a host that was refused; the one that has carried it out must not do so twice.
    if (all_shall_act() && best_rank_ == rank_good && net::address_of(peer.get()) == outcome_.peer) continue;
    AgentSession::Setup setup = session_setup(options_, question_, secret_, seqno_);
    setup.demands_name = &listener == &port_->fixed() && port_->expects_stale_call(net::address_of(peer.get()));
    AgentSession session{setup};
    const Instant deadline = now + step_limit(session);
    net::SocketAddress called;
    ::getsockname(socket.get(), called.get(), &called.length);
    connections_.push_back({std::move(socket), std::move(session), net::address_of(peer.get()),
                            net::address_of(called.get()), deadline, &listener == &port_->free() ? 0 : port_->turns()});
    serve(connections_.back(), now);
  }
}

void Exchange::serve(Connection& connection, Instant now) {
  AgentSession& session = connection.session;
  while (!session.ended() && advance_session(connection.socket, session)) {
    if (session.phase() == SessionPhase::answer && port_ && connection.turn == port_->turns()) {
      port_->caught_up(connection.peer, true);
      refused_.erase(connection.peer);
    }
    if (session.trusted()) connection.deadline = now + step_limit(session);  // others cannot prolong it drop by drop
  }
}

bool Exchange::is_good(const SessionEnd& end) const {
  if (end.kind != SessionEnd::Kind::answered) return false;
  if (question_.operation == Operation::status && options_.turn && is_about_turn(end.answer)) return true;
  if (question_.operation != Operation::list) return end.answer == static_cast<std::uint8_t>(Answer::success);
  return end.answer == static_cast<std::uint8_t>(Answer::list_follows) &&
         (question_.looking_for.empty() || knows_domain(end.hosts, question_.looking_for));
}

/// To a status. Any host may have a stale definition that is off: one that says on counts more.
bool Exchange::is_off(const SessionEnd& end) const {
  return question_.operation == Operation::status && end.kind == SessionEnd::Kind::answered &&
         end.answer == static_cast<std::uint8_t>(Answer::off);
}

/// To switch off is for every host that has the domain: it may be off already on one and run on another.
bool Exchange::all_shall_act() const {
  return question_.operation == Operation::off || question_.operation == Operation::reboot;
}

/// A list is complete with the part of every host.
bool Exchange::all_shall_tell() const {
  return question_.operation == Operation::list && question_.looking_for.empty();
}

int Exchange::rank_of(const SessionEnd& end, bool trusted) const {
  if (is_good(end)) return rank_good;
  const bool held =
      end.kind == SessionEnd::Kind::answered && (end.answer == static_cast<std::uint8_t>(Answer::held) ||
                                                 end.answer == static_cast<std::uint8_t>(Answer::rejoining));
  if (held && all_shall_act()) return rank_held;
  if (trusted && is_repeatable_query(question_.operation, end)) return rank_open;
  return is_off(end) ? rank_off : rank(end, trusted);
}

std::optional<Duration> Exchange::grace_after(const SessionEnd& end, bool trusted) const {
  if (is_off(end)) return head_start;
  if (rank_of(end, trusted) == rank_held) return Duration{0};
  if (is_good(end)) return all_shall_tell() ? refusal_grace : Duration{0};
  if (trusted && is_repeatable_query(question_.operation, end)) return std::nullopt;
  if (trusted) return refusal_grace;
  // Who connects and says nothing (somebody looks for open ports) tells nothing, either.
  if (end.bytes_in_phase == 0 && end.kind != SessionEnd::Kind::wrong_response) return std::nullopt;
  return distrust_grace;
}

/// After a success: ends what can change nothing. Another host that has proven the key, or is about to, may have the
/// domain too; the one that succeeded calls each of our addresses, and has nothing more to say.
void Exchange::hear_others_out(const net::IpAddress& peer, Instant now) {
  if (!all_shall_act() && !all_shall_tell()) return connections_.clear();
  std::erase_if(connections_, [&](const Connection& other) { return other.peer == peer; });
  for (Connection& other : connections_) {
    if (!other.session.trusted()) other.deadline = std::min(other.deadline, now + refusal_grace);
  }
}

void Exchange::judge(const Connection& connection, Instant now) {
  const SessionEnd& end = connection.session.end();
  const bool trusted = connection.session.trusted();
  if (trusted) tally_.add({connection.peer, connection.called, end.kind, end.phase, now});
  if (end.kind == SessionEnd::Kind::other_run) {
    if (port_ && port_->fixed()) {
      begin_drain(now);
      refused_[connection.peer] = {connection.called};
    }
    return rest_.clear();
  }
  if (trusted) refused_.erase(connection.peer);
  if (const auto grace = grace_after(end, trusted)) {
    settle_at_ = std::min(settle_at_.value_or(now + *grace), now + *grace);
  }
  if (is_good(end)) hear_others_out(connection.peer, now);
  const int found = rank_of(end, trusted);
  // A second host's list: of all, or without the domain that is looked for.
  if (found == best_rank_ && found >= rank_answered) merge_hosts(outcome_.end.hosts, end.hosts);
  const bool is_new = connection.peer != outcome_.peer && !std::ranges::contains(outcome_.others, connection.peer);
  if (found == best_rank_ && found >= rank_answered && is_new) outcome_.others.push_back(connection.peer);
  if (found <= best_rank_) return;
  best_rank_ = found;
  outcome_.others.clear();
  outcome_.kind = end.kind == SessionEnd::Kind::answered ? Outcome::Kind::answered : Outcome::Kind::failed;
  outcome_.end = end;
  outcome_.peer = connection.peer;
  outcome_.clue.reset();
  if (end.kind == SessionEnd::Kind::wrong_response) {
    outcome_.clue = explain_response(*secret_, connection.session.challenge(), end.response);
  }
}

void Exchange::pass_time(Instant now) {
  const bool patient = probe_ && (best_rank_ < rank_good || all_shall_act()) && tally_.unanswered() != nullptr;
  if (now >= recall_until_ + (patient ? catch_up_limit : Duration{0}) || !port_) refused_.clear();
  for (Connection& connection : connections_) {
    if (!connection.session.ended() && now >= connection.deadline) connection.session.time_out();
  }
  const auto next = [this] {
    return std::find_if(connections_.begin(), connections_.end(),
                        [](const Connection& connection) { return connection.session.ended(); });
  };
  for (auto it = next(); it != connections_.end(); it = next()) {
    const Connection ended = std::move(*it);
    connections_.erase(it);
    judge(ended, now);  // may end others
  }
}

bool Exchange::trusted_one_left() const {
  return std::any_of(connections_.begin(), connections_.end(), [](const Connection& c) { return c.session.trusted(); });
}

/// Somebody has our request and has not answered it; or is about to get it, after another host's success.
bool Exchange::others_may_act() const {
  return trusted_one_left() || !refused_.empty() || (best_rank_ == rank_good && !connections_.empty());
}

bool Exchange::decided(Instant now) const {
  if (others_may_act()) return false;
  if (settle_at_ && now >= *settle_at_) return true;
  return now >= give_up_ && connections_.empty();
}

/// Whoever has proven to hold the key has our request; before that, and after call-backs of others, we go on asking.
bool Exchange::is_unheard() const {
  return (best_rank_ <= rank_open || !refused_.empty()) && !trusted_one_left();
}

bool Exchange::may_send() const {
  if (!port_ || port_->number() == 0 || drained_at_) return false;
  const bool free_port_is_blocked = port_->lacks_fixed() && best_rank_ == 0 && watch_ && watch_->caller();
  return timed_rounds_ < attempts(options_) && is_unheard() && !free_port_is_blocked;
}

bool Exchange::rest_may_go() const {
  return !rest_.empty() && best_rank_ < rank_good && !trusted_one_left();
}

void Exchange::wait(Instant now) {
  std::vector<pollfd> polled;
  Instant until = now + std::chrono::seconds{options_.timeout};
  if (port_) {
    polled.push_back({port_->fixed().get(), POLLIN, 0});
    polled.push_back({port_->free().get(), POLLIN, 0});
    until = now + port_->poll_interval(now);
  }
  if (may_send()) until = std::min(until, next_round_);
  if (rest_may_go()) until = std::min(until, rest_at_);
  if (!others_may_act() && settle_at_) until = std::min(until, *settle_at_);
  if (now < give_up_) until = std::min(until, give_up_);
  for (const Connection& connection : connections_) {
    polled.push_back({connection.socket.get(), POLLIN, 0});
    until = std::min(until, connection.deadline);
  }
  // One is enough to know; more of them would stay unread and wake us for ever.
  if (watch_ && !watch_->caller()) polled.push_back({watch_->fd(), POLLIN, 0});
  const Duration left = std::max(until - now, Duration{0});
  const timespec limit{.tv_sec = left / 1s, .tv_nsec = (left % 1s).count()};
  ::ppoll(polled.data(), polled.size(), &limit, nullptr);
}

void Exchange::report_unanswered() {
  const HostTally::Call* open = tally_.unanswered();
  if (open == nullptr) return;
  outcome_.kind = Outcome::Kind::failed;
  outcome_.end = {.kind = open->kind, .phase = open->phase};
  outcome_.peer = open->host;
}

Outcome Exchange::run() {
  Instant now = boot_now();
  give_up_ = now + std::chrono::seconds{options_.timeout};
  next_round_ = now;
  while (!decided(now)) {
    if (port_) ask(now);
    if (port_ && !port_->error().empty()) {
      outcome_.errors.push_back(port_->error());
      break;
    }
    if (sent_ == 0 && rest_.empty() && timed_rounds_ >= attempts(options_)) break;
    wait(now);
    now = boot_now();
    if (watch_) watch_->look();
    const bool others_welcome =
        best_rank_ < rank_good || !refused_.empty() || (all_shall_tell() && settle_at_ && now < *settle_at_);
    if (port_ && now < give_up_ && others_welcome) {
      accept_all(port_->fixed(), now);
      accept_all(port_->free(), now);
      if (probe_) watch_probe(now);
    } else {
      stop_listening();
    }
    for (Connection& connection : connections_) serve(connection, now);
    pass_time(now);
  }
  stop_listening();
  if (best_rank_ == 0) {
    outcome_.kind = sent_ > 0 ? Outcome::Kind::no_callback : Outcome::Kind::not_sent;
    if (watch_) outcome_.blocked = watch_->caller();
  }
  if (best_rank_ == 0 || (best_rank_ == rank_good && all_shall_act())) report_unanswered();
  return std::move(outcome_);
}

}  // namespace

std::uint32_t new_seqno() {
  std::array<std::uint8_t, sizeof(std::uint32_t)> bytes{};
  fill_random(bytes);
  return ByteReader{bytes}.get_le<std::uint32_t>();
}

Request request_for(const AgentOptions& options, const Question& question, std::uint32_t seqno) {
  Request request{.operation = static_cast<std::uint8_t>(question.operation),
                  .hash = options.hash,
                  .uuid_flag = options.use_uuid,
                  .domain = needs_domain(options.action) && question.operation != Operation::list ? options.domain : "",
                  .seqno = seqno,
                  .names_run = options.auth != HashType::none,
                  .report_hold = options.report_hold,
                  .turn = question.operation == Operation::status ? options.turn : std::nullopt};
  fill_random(request.random);
  return request;
}

AgentSession::Setup session_setup(const AgentOptions& options, const Question& question, const Secret* secret,
                                  std::uint32_t seqno) {
  AgentSession::Setup setup{secret, options.auth, question.operation == Operation::list};
  fill_random(setup.challenge);
  name_run(setup.challenge, {static_cast<std::uint8_t>(question.operation), seqno});
  return setup;
}

bool is_repeatable_query(Operation operation, const SessionEnd& end) {
  const bool query = operation == Operation::status || operation == Operation::list || operation == Operation::monitor;
  return query && end.kind == SessionEnd::Kind::closed && end.phase != SessionPhase::records;
}

Outcome exchange(const AgentOptions& options, const Question& question, const Secret* secret) {
  return Exchange{options, question, secret}.run();
}

}  // namespace duet::xvm
