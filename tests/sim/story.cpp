// SPDX-License-Identifier: Apache-2.0
// From trace events to sentences.
#include "tests/sim/story.hpp"

#include <algorithm>
#include <fstream>
#include <iostream>
#include <map>
#include <set>
#include <sstream>
#include <vector>

#include "core/base/format.hpp"
#include "tests/sim/run.hpp"
#include "tests/sim/scenario.hpp"

namespace duet::sim {

namespace {

constexpr std::string_view divider = "----\n";

class Teller {
 public:
  explicit Teller(Duration from) : from_{from} {}

  void on(Duration now, const TraceEvent& event) {
    if (event.kind == TraceKind::truth_up) up_[std::string{event.get("resource")}].insert(event.node);
    if (event.kind == TraceKind::truth_down) up_[std::string{event.get("resource")}].erase(event.node);
    if (event.get("fault") == "phase" && event.get("target") == "heal") over_ = true;
    if (now < from_ || over_) return;
    if (event.kind == TraceKind::power_off && event.get("why").starts_with("fenced")) ++fenced_;
    const std::string line = sentence(event);
    if (line.empty() || line == last_) return;
    last_ = line;
    text_ += line + "\n";
  }

  [[nodiscard]] std::string text(const Outcome& outcome) const {
    std::string all = text_ + "\n";
    for (const auto& [resource, nodes] : up_) {
      std::string where;
      for (const std::uint32_t node : nodes) where += formatted(" n{}", node);
      all += formatted("in the end {} runs on{}\n", resource, where.empty() ? " no node" : where);
    }
    all += formatted("nodes fenced: {}\n", fenced_);
    if (outcome.violation) all += formatted("VIOLATED {}: {}\n", outcome.violation->invariant, outcome.violation->text);
    return all;
  }

 private:
  /// Without the number by which the checkers know a request.
  static std::string plain(std::string_view words) {
    const auto mark = words.rfind(" #");
    return std::string{mark == std::string_view::npos ? words : words.substr(0, mark)};
  }

  [[nodiscard]] std::string fencing(const TraceEvent& event) const {
    const std::string target = formatted("n{}", event.get("target"));
    switch (event.kind) {
      case TraceKind::fence_cause:
        return formatted("wants to fence {}: {}", target, event.get("why"));
      case TraceKind::fence_delay:
        return formatted("waits: {}", event.get("why"));
      case TraceKind::fence_cancel:
        return formatted("does not fence {}: {}", target, event.get("why"));
      default:
        if (event.get("result") == "ok") return formatted("has fenced {}", target);
        return formatted("could not fence {}: {}", target, event.get("why"));
    }
  }

  [[nodiscard]] std::string what(const TraceEvent& event) const {
    const std::string resource{event.get("resource")};
    switch (event.kind) {
      case TraceKind::boot:
        return "boots";
      case TraceKind::power_off:
        return event.get("why").starts_with("fenced") ? "is switched off by the other node"
                                                      : formatted("goes down: {}", event.get("why"));
      case TraceKind::pause:
        return "freezes";
      case TraceKind::resume:
        return "wakes";
      case TraceKind::proc_exit:
        if (event.get("process") != "duetd") return {};
        return formatted("duetd ends: {}", event.get("why"));
      case TraceKind::fence_cause:
      case TraceKind::fence_delay:
      case TraceKind::fence_cancel:
      case TraceKind::fence_done:
        return fencing(event);
      case TraceKind::self_fence:
        return "reboots itself: it was declared off, and is alive";
      case TraceKind::decision:
        return event.get("rule") == "farewell_heard" ? "hears that the other node has stayed out since its leave" : "";
      case TraceKind::truth_up:
        return resource + " is up";
      case TraceKind::truth_down:
        return resource + " is down";
      case TraceKind::op_end:
        if (event.get("action") == "probe" || event.get("status") == "voided") return {};
        if (event.get("status") == "done" && event.get("rc") == "0") return {};
        return formatted("{} of {} failed", event.get("action"), resource);
      case TraceKind::admin_req:
        if (event.get("what") == "dlm") return {};
        return formatted("is asked: {}", plain(event.get("command")));
      case TraceKind::admin_resp:
        if (event.get("what") == "dlm") return {};
        if (event.get("result") == "ok")
          return formatted("answers: done{}", event.get("local").empty() ? "" : ", here only");
        return formatted("answers: {}{}{}", event.get("result"), event.get("error").empty() ? "" : ", ",
                         event.get("error"));
      default:
        return {};
    }
  }

  [[nodiscard]] std::string sentence(const TraceEvent& event) const {
    if (event.kind == TraceKind::fault) {
      if (event.get("fault") == "phase") return formatted("-- {}", event.get("target"));
      return formatted("-- {} {}", event.get("fault"), event.get("target"));
    }
    if (event.kind == TraceKind::join && event.get("step") == "joined") {
      return event.get("member") == formatted("{}", event.node) ? formatted("n{} has joined", event.node) : "";
    }
    const std::string text = what(event);
    return text.empty() ? "" : formatted("n{} {}", event.node, text);
  }

  Duration from_;
  std::map<std::string, std::set<std::uint32_t>> up_;
  std::string text_;
  std::string last_;
  int fenced_ = 0;
  bool over_ = false;  ///< everything is repaired: only the end counts
};

std::string read(const std::filesystem::path& path) {
  std::ifstream file{path};
  std::stringstream text;
  text << file.rdbuf();
  return text.str();
}

/// The first line that is another one.
std::string difference(const std::string& wanted, const std::string& told) {
  std::istringstream one{wanted};
  std::istringstream other{told};
  std::string expected;
  std::string found;
  for (int line = 1;; ++line) {
    const bool more = static_cast<bool>(std::getline(one, expected));
    const bool much = static_cast<bool>(std::getline(other, found));
    if (!more && !much) return "none";
    if (more != much || expected != found) {
      return formatted("line {}: written \"{}\", told \"{}\"", line, more ? expected : "(end)", much ? found : "(end)");
    }
  }
}

}  // namespace

std::string tell(const Plan& plan) {
  Teller teller{plan.faults.empty() ? 60s : plan.faults.front().at};
  const Outcome outcome =
      run_plan(plan, nullptr, nullptr, [&](Duration now, const TraceEvent& event) { teller.on(now, event); });
  return teller.text(outcome);
}

int check_stories(const std::vector<std::filesystem::path>& paths, bool rewrite) {
  int status = paths.empty() ? 1 : 0;
  for (const auto& path : paths) {
    const std::string text = read(path);
    const auto end = text.find(divider);
    const std::string script = text.substr(0, end);
    const Result<Plan> plan = parse_plan(script);
    if (!plan || !text.starts_with("# ")) {
      std::cerr << path.string() << ": " << (plan ? "it does not say first what it protects" : plan.error().what)
                << '\n';
      return 64;
    }
    const std::string wanted = end == std::string::npos ? "" : text.substr(end + divider.size());
    const std::string told = tell(*plan);
    const bool violated = told.find("\nVIOLATED") != std::string::npos;
    if (rewrite) std::ofstream{path} << script << divider << told;
    const bool fine = !violated && (rewrite || told == wanted);
    std::cout << (fine ? "ok    " : "FAIL  ") << path.filename().string() << '\n';
    if (!fine)
      std::cout << "      " << (violated ? told.substr(told.find("VIOLATED")) : difference(wanted, told)) << '\n';
    if (!fine) status = 1;
  }
  return status;
}

}  // namespace duet::sim
