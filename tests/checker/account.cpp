// SPDX-License-Identifier: Apache-2.0
// S27: the records of incidents agree with what really ran. docs/internals/simulator.md has the tolerances.
//
// Its events have the kind `account`, and these values of `what`:
//   services  services ("group>member,member;"), disabled, tolerant, left_alone: at each new configuration
//   record    service, state, down_ms, lasted_ms, unseen_ms, earlier_ms, began_unseen, cause, lost, failed_starts,
//             failed_fencings, text: a node has written it, or shows it at a rest
//   rest      difference: of the nodes' lists of incidents, if any. All that has happened so far is judged now.

#include <algorithm>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"
#include "tests/checker/service_truth.hpp"

namespace duet::checker {

namespace {

constexpr Duration calm_tolerance = 250ms;
/// A stall shows only when a heartbeat is overdue, and the last contact with a lost node is an estimate.
constexpr Duration rough_tolerance = 3s;
/// A new configuration reaches the nodes at different times, and stops what is no longer wanted.
constexpr Duration redefinition_takes = 10s;

struct Claim {
  Duration from;
  Duration to;
  Duration told_at;
  TraceEvent record;

  [[nodiscard]] Duration span(const char* key) const { return std::chrono::milliseconds{number(record, key)}; }
  [[nodiscard]] bool is(std::string_view state) const { return record.get("state") == state; }
  [[nodiscard]] bool began_unseen() const { return record.get("began_unseen") == "yes"; }
  [[nodiscard]] std::string text() const {
    return formatted("n{} says that {} from {} ms on {}", record.node, record.get("service"), from / 1ms,
                     record.get("text"));
  }
};

class Account final : public Checker {
 public:
  explicit Account(const ClusterModel& model) : Checker{"S27"}, truth_{model} {}

  [[nodiscard]] bool wants_digests() const override { return true; }
  [[nodiscard]] bool wants_accounts() const override { return true; }

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::fault && event.get("fault").starts_with("clock-")) are_clocks_wrong_ = true;
    if (are_clocks_wrong_) return;
    if (event.kind == TraceKind::msg_reject && event.get("unreadable") == "yes") may_differ_ = true;
    if (event.kind == TraceKind::join) may_differ_ = false;
    if (event.kind == TraceKind::account && event.get("what") == "record") take(now, event);
    if (event.kind == TraceKind::account && event.get("what") == "rest") judge(now, event);
    truth_.on(now, event);
  }

 private:
  void take(Duration now, const TraceEvent& event) {
    const Duration from = std::chrono::milliseconds{number(event, "down_ms")};
    std::vector<Claim>& claims = claims_[std::string{event.get("service")}];
    const bool is_withdrawn = event.get("state") == "withdrawn";
    if (is_withdrawn) std::erase_if(claims, [&](const Claim& one) { return one.from == from; });
    if (!is_withdrawn)
      claims.push_back({from, from + std::chrono::milliseconds{number(event, "lasted_ms")}, now, event});
  }

  void judge(Duration now, const TraceEvent& rest) {
    truth_.close_spans(now);
    if (!rest.get("difference").empty() && !may_differ_)
      violated(now, formatted("the nodes tell of different incidents:\n{}", rest.get("difference")));
    for (auto& [name, service] : truth_.services()) {
      std::vector<Claim>& claims = claims_[name];
      for (const Claim& claim : claims) judge_claim(now, service, claim);
      for (const TrueOutage& outage : service.outages) judge_outage(now, name, service, outage, claims);
      service.outages.clear();
      claims.clear();
    }
  }

  [[nodiscard]] bool is_exempt(const TrueService& service, Duration from, Duration to) const {
    return service.redefined.touches(from - redefinition_takes, to + redefinition_takes) || truth_.was_misled(from, to);
  }

  [[nodiscard]] Duration tolerance(Duration from, Duration to) const {
    return truth_.was_calm(from - rough_tolerance, to + calm_tolerance) ? calm_tolerance : rough_tolerance;
  }

  /// No outage that never was, and none longer than it was.
  void judge_claim(Duration now, const TrueService& service, const Claim& claim) {
    if (is_exempt(service, claim.from, claim.to)) return;
    evaluated();
    const Duration served = service.sound.within(claim.from, claim.to);
    if (served > claim.span("unseen_ms") + tolerance(claim.from, claim.to)) {
      violated(now, formatted("{}; but it served for {} ms of that time, and only {} ms are told as unseen",
                              claim.text(), served / 1ms, claim.span("unseen_ms") / 1ms));
    }
    const bool has_served = service.sound_since && now - *service.sound_since > rough_tolerance;
    if (claim.told_at == now && claim.is("down") && has_served) violated(now, claim.text() + "; but it serves");
  }

  /// An administrator may have wanted it stopped, or no duetd could see it go.
  [[nodiscard]] bool may_lack_record(const TrueService& service, const TrueOutage::Beginning& how, Duration to) const {
    using Kind = TrueOutage::Beginning::Kind;
    if (how.kind == Kind::stop)
      return truth_.was_any_disabled(how.at - redefinition_takes, to) || !truth_.was_whole(how.at, to);
    return truth_.is_any_disabled_at(how.at, calm_tolerance) ||
           (how.had_left && service.left_alone.touches(how.at, how.at));
  }

  /// None missing, none shorter than it was.
  void judge_outage(Duration now, const std::string& name, const TrueService& service, const TrueOutage& outage,
                    const std::vector<Claim>& claims) {
    const Duration began = outage.beginning.at;
    const Duration to = outage.to.value_or(now);
    if (outage.witnesses.none() || to == outage.from || is_exempt(service, began, to)) return;
    const Duration slack = tolerance(began, to);
    Spans told;
    std::vector<const Claim*> its;
    for (const Claim& claim : claims) {
      const Duration from = claim.from - claim.span("earlier_ms");
      if (claim.to + slack < outage.from || from > to + slack) continue;
      its.push_back(&claim);
      told.add(claim.began_unseen() ? std::min(from, outage.from) : from, claim.is("unknown") ? now : claim.to);
    }
    if (told.within(outage.from, to) == Duration{0} && may_lack_record(service, outage.beginning, to)) return;
    evaluated();
    const std::string what = formatted("{} was down from {} to {} ms", name, outage.from / 1ms, to / 1ms);
    const Duration untold = to - outage.from - told.within(outage.from, to);
    if (untold > slack || (its.empty() && slack == calm_tolerance))
      return violated(now, formatted("{}, and {} ms of that are in no record", what, untold / 1ms));
    const std::string fault = its.empty() ? "" : fault_in_account(service, outage, to, its);
    if (!fault.empty()) violated(now, formatted("{}, and {}; {}", what, fault, its.back()->text()));
  }

  /// The cause that was injected, what has delayed the recovery, and no doubt without a reason.
  [[nodiscard]] std::string fault_in_account(const TrueService& service, const TrueOutage& outage, Duration to,
                                             const std::vector<const Claim*>& its) const {
    using Kind = TrueOutage::Beginning::Kind;
    const TrueOutage::Beginning& how = outage.beginning;
    const auto any = [&](const auto& holds) {
      return std::ranges::any_of(its, [&](const Claim* one) { return holds(*one); });
    };
    const auto any_has = [&](const char* key, std::string_view value) {
      return any([&](const Claim& one) { return one.record.get(key) == value; });
    };
    const auto any_counts = [&](const char* key) {
      return any([&](const Claim& one) { return number(one.record, key) > 0; });
    };
    const bool began_calmly = truth_.was_calm(how.at - rough_tolerance, how.at - tick_interval_gap);
    if (how.kind == Kind::power_loss || how.kind == Kind::switched_off) {
      // The instance of a clone beside a lost node may have failed first.
      const auto failed_first = [&](const Claim& one) {
        return one.record.get("cause") == "failure" && one.from < how.at;
      };
      if (how.had_died || (any(failed_first) && !began_calmly)) return "";
      if (!any_has("lost", std::to_string(how.node))) return "no record names the node that went off";
      if (outage.fencing_failed && !any_counts("failed_fencings")) return "no record tells of the failed fencing";
      const bool is_long = to - how.at > 30s;
      if (how.kind == Kind::power_loss && began_calmly && is_long && !any_has("cause", "fencing"))
        return "no record says that the node was lost";
      return "";
    }
    if (!truth_.was_whole(how.at - rough_tolerance, to + rough_tolerance)) return "";
    const std::string cause = how.kind == Kind::failure ? "failure" : how.cause;
    const bool is_late_effect = cause == "command" && truth_.has_seen_failure() && any_has("cause", "failure");
    // An order can overtake the result of the probe that finds the resource gone.
    const bool is_overtaken =
        how.kind == Kind::failure && any_has("began_unseen", "yes") && any_has("cause", "command");
    if (!cause.empty() && !any_has("cause", cause) && !is_late_effect && !is_overtaken)
      return "its cause was: " + cause;
    if (outage.start_failed && !any_counts("failed_starts")) return "no record tells of the failed start";
    const auto is_sure = [&](const Claim& one) {
      return one.span("unseen_ms") < rough_tolerance || one.from < how.at - rough_tolerance;
    };
    const bool may_doubt = !truth_.was_calm(how.at, to) || how.has_failure || service.left_alone.touches(how.at, to);
    return may_doubt || any(is_sure) ? "" : "the record has a doubt without a reason";
  }

  static constexpr Duration tick_interval_gap = 1250ms;  ///< the last tick before a power loss may be so old

  ServiceTruth truth_;
  std::map<std::string, std::vector<Claim>> claims_;
  bool are_clocks_wrong_ = false;
  bool may_differ_ = false;  ///< the heartbeat that carried a record was damaged; it comes again at the next join
};

}  // namespace

void add_account_checker(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<Account>(model));
}

}  // namespace duet::checker
