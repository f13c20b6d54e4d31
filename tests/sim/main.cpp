// SPDX-License-Identifier: Apache-2.0
// duet-sim: runs seeds or plans of the simulator. Exit status: 0 fine, 10 crash, 11 safety, 12 liveness, 13 not
// deterministic, 14 a checker was never evaluated, 15 a mutant survived.

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <print>
#include <sstream>
#include <thread>
#include <vector>

#include "core/base/format.hpp"
#include "core/base/mutant.hpp"
#include "tests/sim/coverage.hpp"
#include "tests/sim/enumerate.hpp"
#include "tests/sim/farm.hpp"
#include "tests/sim/fingerprint.hpp"
#include "tests/sim/run.hpp"
#include "tests/sim/story.hpp"

namespace {

using namespace duet;
using namespace duet::sim;

constexpr int status_usage = 64;
constexpr int status_survived = 15;

struct Arguments {
  std::string seeds;
  std::uint64_t seed = 0;
  std::int64_t seconds = 0;
  std::uint64_t min_seeds = 0;
  std::uint64_t max_seeds = 2000;
  std::uint64_t step = 1;
  unsigned jobs = 0;
  std::string trace;
  std::string plan;
  std::string corpus;
  std::string print_plan;
  std::string mutant;
  std::string commit = "unknown";
  std::string stories;
  std::string only;
  std::string coverage;
  std::string fingerprint;
  std::size_t enumerate = 0;
  bool storm = false;
  bool clones = false;
  bool dlm = false;
  bool stateless = false;
  bool turns = false;
  bool rewrite = false;
  bool canary = false;
  std::string plan_directory;
  bool explain = false;
  bool self_check = false;
  bool keep_going = false;
  std::size_t shrink_runs = 0;
};

bool parse_range(const std::string& text, FarmOptions& farm) {
  const auto dots = text.find("..");
  if (dots == std::string::npos) return false;
  std::istringstream from{text.substr(0, dots)};
  std::istringstream to{text.substr(dots + 2)};
  std::uint64_t last = 0;
  if (!(from >> farm.first_seed) || !(to >> last)) return false;
  farm.last_seed = last;
  return true;
}

std::string family_of(const Arguments& arguments) {
  if (arguments.stateless) return arguments.storm ? "--stateless --storm " : "--stateless ";
  if (arguments.turns) return arguments.storm ? "--turns --storm " : "--turns ";
  if (arguments.dlm) return arguments.storm ? "--dlm --storm " : "--dlm ";
  if (arguments.clones) return arguments.storm ? "--clones --storm " : "--clones ";
  if (arguments.storm) return "--storm ";
  return arguments.enumerate == 0 ? "" : formatted("--enumerate {} ", arguments.enumerate);
}

sim::Plan plan_of(const Arguments& arguments, std::uint64_t seed) {
  sim::Plan plan = arguments.storm ? draw_storm(seed) : draw_plan(seed);
  if (arguments.stateless) return with_stateless(std::move(plan));
  if (arguments.turns) return with_turns(std::move(plan));
  if (arguments.dlm) return with_dlm(std::move(plan));
  return arguments.clones ? with_clones(std::move(plan)) : plan;
}

/// One seed or plan, in this process: a debugger and sanitizers see it.
int run_one(const sim::Plan& plan, const Arguments& arguments) {
  std::ofstream file;
  Recorder::LineSink trace;
  Recorder::LineSink story;
  if (!arguments.trace.empty()) {
    file.open(arguments.trace);
    trace = [&](const std::string& line) { file << line << '\n'; };
  }
  if (arguments.explain) story = [](const std::string& line) { std::cout << line << '\n'; };
  const Outcome outcome = run_plan(plan, trace, story);
  std::cout << std::flush;
  const std::string again = arguments.plan.empty() ? formatted("{}--seed {}", family_of(arguments), arguments.seed)
                                                   : "--plan " + arguments.plan;
  if (outcome.violation) {
    std::optional<Shrunk> shrunk;
    if (arguments.shrink_runs != 0) shrunk = shrink(plan, outcome.violation->invariant, arguments.shrink_runs);
    std::cout << report(plan, outcome, arguments.commit, shrunk, again);
  }
  std::print("seed {}: {} virtual s, {} events, trace {:016x}\n", plan.seed, outcome.virtual_time / 1s, outcome.events,
             outcome.trace_hash);
  int status = outcome.exit_status();
  for (const SelfCheck check : {SelfCheck::twice, SelfCheck::with_noise}) {
    if (status == 0 && arguments.self_check) status = check_itself(plan, outcome, check, arguments.commit, again);
  }
  return status;
}

void print_summary(const FarmResult& result) {
  const double virtual_hours = static_cast<double>(result.virtual_time / 1s) / 3600;
  const double real = std::max(0.001, static_cast<double>(result.real_time.count()) / 1e9);
  std::string counts;
  for (const auto& [id, count] : result.evaluations) counts += formatted(" {}={}", id, count);
  std::print("{} seeds, {} failed, {:.1f} virtual hours, {} events in {:.1f} s ({:.0f} x real time)\nevaluations:{}\n",
             result.seeds, result.failed, virtual_hours, result.events, real, virtual_hours * 3600 / real, counts);
}

/// What the file has from earlier runs is added: a campaign has one report.
void add_coverage(const std::string& path, Coverage reached) {
  std::stringstream before;
  before << std::ifstream{path}.rdbuf();
  for (const auto& [pair, count] : read_coverage(before.str())) reached[pair] += count;
  std::ofstream{path} << coverage_report(reached);
}

int run_many(const Arguments& arguments) {
  FarmOptions farm;
  if (!arguments.seeds.empty() && !parse_range(arguments.seeds, farm)) {
    std::cerr << "--seeds: FROM..TO is expected\n";
    return status_usage;
  }
  // Fresh ones: from the clock of the machine that runs the farm.
  if (arguments.seeds.empty() && arguments.enumerate == 0) {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    farm.first_seed = static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(now).count()) %
                      1'000'000'000 * 1000;
    farm.time = std::chrono::seconds{std::max<std::int64_t>(1, arguments.seconds)};
    std::print("fresh seeds from {}: duet-sim --seeds {}..LAST repeats them\n", farm.first_seed, farm.first_seed);
  }
  farm.min_seeds = arguments.min_seeds;
  farm.jobs = arguments.jobs != 0 ? arguments.jobs : std::max(1U, std::thread::hardware_concurrency());
  farm.self_check = arguments.self_check;
  farm.keep_going = arguments.keep_going;
  farm.shrink_runs = arguments.shrink_runs;
  farm.commit = arguments.commit;
  farm.plan_directory = arguments.plan_directory;
  farm.canary = arguments.canary;
  farm.family = family_of(arguments);
  farm.ends_early = !farm.family.empty();
  if (arguments.enumerate == 3) farm.out_of_reach = "S17";  // none of the core dozen brings another version
  if (arguments.storm || arguments.clones || arguments.dlm || arguments.stateless || arguments.turns)
    farm.plan_of = [&](std::uint64_t seed) { return plan_of(arguments, seed); };
  farm.has_clones = arguments.clones;
  farm.has_stateless = arguments.stateless;
  std::optional<Enumeration> enumeration;
  if (arguments.enumerate != 0) {
    enumeration.emplace(arguments.enumerate);
    const std::uint64_t size = enumeration->size();
    farm.last_seed = std::min(farm.last_seed.value_or(size), size);
    farm.step = arguments.step;
    farm.plan_of = [&enumeration](std::uint64_t number) { return enumeration->plan(number); };
    std::print("combinations have the numbers 1 to {}\n", size);
  }
  const bool hunting = !arguments.mutant.empty();
  if (hunting) {
    farm.mutant = arguments.mutant;
    farm.time = Duration{0};
    farm.first_seed = 1;
    farm.last_seed = arguments.max_seeds;
  }
  const FarmResult result = run_farm(farm);
  print_summary(result);
  if (!arguments.coverage.empty()) add_coverage(arguments.coverage, result.coverage);
  if (!hunting) return result.exit_status;
  const bool killed = result.failed != 0;
  std::print("mutant {} {}\n", arguments.mutant,
             killed ? formatted("killed by seed {}", result.first_failed) : "SURVIVED");
  return killed ? 0 : status_survived;
}

Result<sim::Plan> read_plan(const std::filesystem::path& path) {
  std::ifstream file{path};
  if (!file) return fail(Errc::not_found, path.string() + " cannot be read");
  std::stringstream text;
  text << file.rdbuf();
  return parse_plan(text.str());
}

/// Those with the extension whose name has the text, in the order of names.
std::vector<std::filesystem::path> files_of(const std::string& folder, std::string_view extension,
                                            std::string_view text) {
  std::vector<std::filesystem::path> paths;
  for (const auto& entry : std::filesystem::directory_iterator{folder}) {
    if (entry.path().extension() == extension && entry.path().filename().native().contains(text))
      paths.push_back(entry.path());
  }
  std::ranges::sort(paths);
  return paths;
}

/// Every plan of a folder, in the order of names; each once found or shows a mistake.
int run_corpus(const Arguments& arguments) {
  const auto paths = files_of(arguments.corpus, ".plan", arguments.only);
  int status = paths.empty() ? status_usage : 0;
  for (const auto& path : paths) {
    const Result<sim::Plan> plan = read_plan(path);
    if (!plan) {
      std::cerr << path.string() << ": " << plan.error().what << '\n';
      return status_usage;
    }
    const Outcome outcome = run_plan(*plan);
    std::print("{} {}\n", outcome.violation ? "FAIL" : "ok  ", path.filename().string());
    if (!outcome.violation) continue;
    std::cout << report(*plan, outcome, arguments.commit, std::nullopt, "--plan " + path.string()) << std::flush;
    status = outcome.exit_status();
  }
  return status;
}

int run(const Arguments& arguments) {
#ifdef DUET_MUTANTS
  mutant::select(arguments.mutant);
#else
  if (!arguments.mutant.empty()) {
    std::cerr << "--mutant needs a build with -DDUET_MUTANTS=ON\n";
    return status_usage;
  }
#endif
  if (!arguments.fingerprint.empty() && !std::ofstream{arguments.fingerprint}) {
    std::cerr << "--fingerprint: " << arguments.fingerprint << " cannot be written\n";
    return status_usage;
  }
  write_fingerprints_to(arguments.fingerprint);
  if (!arguments.corpus.empty()) return run_corpus(arguments);
  if (!arguments.stories.empty())
    return check_stories(files_of(arguments.stories, ".story", arguments.only), arguments.rewrite);
  if (!arguments.plan.empty()) {
    const Result<sim::Plan> plan = read_plan(arguments.plan);
    if (!plan) {
      std::cerr << plan.error().what << '\n';
      return status_usage;
    }
    return run_one(*plan, arguments);
  }
  if (arguments.seed == 0) return run_many(arguments);
  const std::optional<sim::Plan> plan = arguments.enumerate == 0
                                            ? plan_of(arguments, arguments.seed)
                                            : Enumeration{arguments.enumerate}.plan(arguments.seed);
  if (!plan) {
    std::cerr << "there is nothing at this number: fewer moments follow the first fault\n";
    return status_usage;
  }
  if (!arguments.print_plan.empty()) std::ofstream{arguments.print_plan} << to_text(*plan);
  return run_one(*plan, arguments);
}

}  // namespace

int main(int argc, char** argv) {
  Arguments arguments;
  CLI::App app{"The deterministic simulator of Duet"};
  app.add_option("--seeds", arguments.seeds, "FROM..TO");
  app.add_option("--seed", arguments.seed, "one seed, in this process");
  app.add_option("--for", arguments.seconds, "as many fresh seeds as fit into so many seconds");
  app.add_option("--min-seeds", arguments.min_seeds, "with --for: at least so many");
  app.add_option("--jobs", arguments.jobs, "processes; default: one for each core");
  app.add_option("--trace", arguments.trace, "with --seed or --plan: JSON lines go there");
  app.add_option("--plan", arguments.plan, "replay a plan");
  app.add_option("--corpus", arguments.corpus, "replay every *.plan of this folder");
  app.add_option("--stories", arguments.stories, "tell every *.story of this folder again and compare");
  app.add_option("--only", arguments.only, "with --corpus or --stories: the files whose name has this text");
  app.add_flag("--rewrite", arguments.rewrite, "with --stories: write what is told now; DUET_REWRITE=1 does the same")
      ->envname("DUET_REWRITE");
  app.add_option("--enumerate", arguments.enumerate, "1 to 3 faults at every step of the base scenarios B1 to B6")
      ->check(CLI::Range(1, 3));
  app.add_flag("--storm", arguments.storm, "the faults of each seed in a sixth of the time, and no liveness phase")
      ->excludes("--enumerate");
  app.add_flag("--clones", arguments.clones, "with a clone and a promotable clone")->excludes("--enumerate");
  app.add_flag("--dlm", arguments.dlm, "with DLM, and network splits that heal")->excludes("--enumerate", "--clones");
  app.add_flag("--stateless", arguments.stateless, "with a stateless service, and losses that no device answers")
      ->excludes("--enumerate", "--clones", "--dlm");
  app.add_flag("--turns", arguments.turns, "with hosts that give the turn to fence")
      ->excludes("--enumerate", "--clones", "--dlm", "--stateless");
  app.add_option("--step", arguments.step, "with --enumerate: only every so manieth combination");
  app.add_option("--coverage", arguments.coverage, "which fault met which state of the cluster is added there");
  app.add_option("--fingerprint", arguments.fingerprint, "write a hash of all commands of each run to this file");
  app.add_flag("--canary", arguments.canary, "every 100th seed must show a mistake that was put into it");
  app.add_option("--print-plan", arguments.print_plan, "with --seed: its plan goes there");
  app.add_flag("--explain", arguments.explain, "with --seed or --plan: the story");
  app.add_flag("--self-check", arguments.self_check,
               "every 20th seed twice, every 10th with noise for a wall clock; --seed and --plan: both");
  app.add_flag("--keep-going", arguments.keep_going, "do not stop at the first failing seed");
  app.add_option("--shrink", arguments.shrink_runs, "shrink a failing plan with at most so many runs");
  app.add_option("--plans", arguments.plan_directory, "directory for shrunk plans");
  app.add_option("--commit", arguments.commit, "shown in reports");
  app.add_option("--mutant", arguments.mutant, "switch this mistake on and look for a seed that finds it");
  app.add_option("--max-seeds", arguments.max_seeds, "with --mutant");
  CLI11_PARSE(app, argc, argv);
  return run(arguments);
}
