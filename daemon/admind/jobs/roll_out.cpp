// SPDX-License-Identifier: Apache-2.0
// See roll_out.hpp.
#include "daemon/admind/jobs/roll_out.hpp"

#include <algorithm>
#include <sstream>

#include "core/base/format.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "daemon/admind/common/new_id.hpp"
#include "daemon/admind/common/time_limits.hpp"
#include "platform/clock/clock.hpp"
#include "platform/tls/validity.hpp"

namespace duet::admind {

Result<FileState> Rollout::step(const std::string& node, FileStep what, const std::vector<ObjectId>& guarded) const {
  std::vector<ListedContent> sent = files;
  for (ListedContent& file : sent) {
    if (what != FileStep::test) file.content = {};
  }
  const ChangeFile order{what,   change, sent.front().name, sent.front().content, {sent.begin() + 1, sent.end()},
                         guarded};
  auto state = part_of<FileState>(nodes.ask(node, order, file_step_limit), node);
  if (!state) return std::unexpected{on_node(node, state.error())};
  const bool has_digests = what != FileStep::keep && what != FileStep::restore && what != FileStep::owe;
  if (has_digests && state->digests.size() != files.size()) {
    return std::unexpected{on_node(node, {Errc::malformed, "its reply does not have a digest for each file", "",
                                          "compare the versions: duet doctor"})};
  }
  return state;
}

Result<bool> Rollout::settle() const {
  const auto final_file = step(last, FileStep::drop);
  // A machine that has replaced the last node may not list the file.
  if (!final_file && final_file.error().code != Errc::refused) return std::unexpected{final_file.error()};
  const bool is_new = final_file && final_file->digests == digests;
  return step(first, is_new ? FileStep::keep : FileStep::restore).transform([&](const FileState&) { return is_new; });
}

std::string base_names(const std::vector<ListedContent>& files) {
  std::string names;
  for (const ListedContent& file : files)
    names += (names.empty() ? "" : " and ") + file.name.substr(file.name.rfind('/') + 1);
  return names;
}

namespace {

std::string files_in_force_alone(const Rollout& rollout) {
  const auto own = rollout.step(rollout.first, FileStep::restore).and_then([&](const FileState&) {
    return rollout.step(rollout.first, FileStep::drop);
  });
  if (!own) return "the roll-out may be unfinished, which the health then says";
  return rollout.first + (own->digests == rollout.digests ? " has this file" : " has its old file");
}

/// Which node has which file after a failure.
std::string files_in_force(const Rollout& rollout) {
  if (rollout.last.empty()) return files_in_force_alone(rollout);
  const auto of_last = rollout.settle();
  const auto of_first = of_last ? rollout.step(rollout.first, FileStep::drop) : std::unexpected{of_last.error()};
  if (!of_first) {
    return "the roll-out is unfinished, and the health is not OK until it ends by itself, with the new file on both "
           "nodes or on neither";
  }
  const bool first_is_new = of_first->digests == rollout.digests;
  if (first_is_new == *of_last) return first_is_new ? "both nodes have this file" : "both nodes have their old file";
  return formatted("the nodes differ: {} has this file until you roll out the old one from {}",
                   first_is_new ? rollout.first : rollout.last, first_is_new ? rollout.last : rollout.first);
}

/// Takes the steps of a new roll-out, and tells the administrator of each.
class RolloutRun {
 public:
  RolloutRun(const Rollout& rollout, Progress& progress, const RollOutFile& wanted)
      : rollout_{rollout}, progress_{progress}, wanted_{wanted} {}

  Result<void> test() {
    for (const ListedContent& file : rollout_.files) {
      const auto validity = tls::validity_of(file.content.view(), wall_now());
      if (const std::string fault = validity ? validity->fault(wall_now()) : ""; !fault.empty()) {
        return fail(Errc::invalid_config, "the first certificate in the file " + fault, "clients would reject it",
                    "see its dates: openssl x509 -noout -dates -in FILE");
      }
    }
    if (rollout_.last.empty()) return test_alone();
    const auto first = take(rollout_.first, FileStep::test);
    const auto last = DUET_TRY(first ? take(rollout_.last, FileStep::test) : first);
    is_copy_ = first->digests == rollout_.digests || last.digests == rollout_.digests;
    tell_doubts(rollout_.first, *first, last);
    tell_doubts(rollout_.last, last, *first);
    tell_differences(first->digests, last.digests);
    return may_go_on();
  }

  /// The last node keeps the old file until the service has passed with the new one, so a failover finds a good file.
  Result<void> install() {
    Result<void> done = install_on(rollout_.first, FileStep::install_first);
    if (done) done = may_go_on();
    if (!done) return done;
    if (rollout_.last.empty()) return rollout_.step(rollout_.first, FileStep::owe).transform([](const FileState&) {});
    // The last installation decides the roll-out, so that node must judge the doubts of its own trial.
    const bool stops = wanted_.is_strict || (wanted_.needs_evidence && !is_copy_);
    done = install_on(rollout_.last, FileStep::install_last, stops ? wanted_.serving : std::vector<ObjectId>{});
    if (!done && done.error().code == Errc::dangerous) count_doubt(done.error().why, !is_copy_);
    return done;
  }

  [[nodiscard]] std::string summary() const {
    const bool is_alone = rollout_.last.empty();
    return formatted(
        "{} the new content{}{}; to go back: duet rollout {} --back",
        is_alone ? rollout_.first + " has" : "both nodes have", has_warned_ ? ", in spite of a warning" : "",
        is_alone ? "; the other node catches up when it is back" : "", shell_word(rollout_.files.front().name));
  }

  [[nodiscard]] const std::string& doubt_of_content() const { return doubt_of_content_; }

 private:
  Result<void> test_alone() {
    // A roll-out that has lost the other node on its way would block this one until that node is back.
    if (!wanted_.dry_run) {
      DUET_TRY(
          (Rollout{rollout_.nodes, rollout_.first, "", no_change, rollout_.files}.step(rollout_.first, FileStep::owe)));
    }
    auto own = DUET_TRY(take(rollout_.first, FileStep::test));
    is_copy_ = own.digests == rollout_.digests;
    std::erase_if(own.doubts, [](const RolloutDoubt& one) { return one.awaits_peer; });
    tell_doubts(rollout_.first, own, own);
    return may_go_on();
  }

  Result<FileState> take(const std::string& node, FileStep what, const std::vector<ObjectId>& guarded = {}) {
    auto state = rollout_.step(node, what, guarded);
    if (state) progress_.say({node, std::string{state->content.view()}});
    return state;
  }

  Result<void> install_on(const std::string& node, FileStep what, const std::vector<ObjectId>& guarded = {}) {
    return take(node, what, guarded).transform([&](const FileState& state) { tell_doubts(node, state, state); });
  }

  void count_doubt(const std::string& text, bool is_of_content) {
    if (first_doubt_.empty()) first_doubt_ = text;
    if (is_of_content && doubt_of_content_.empty()) doubt_of_content_ = text;
  }

  /// A service that is down has nothing to lose, and the file may be its repair.
  void doubt(const std::string& node, const RolloutDoubt& one, bool is_of_content) {
    progress_.say({node, one.text, true});
    has_warned_ = true;
    if (one.resource.empty() ? !wanted_.serving.empty() : std::ranges::contains(wanted_.serving, one.resource))
      count_doubt(one.text, is_of_content);
  }

  void tell_doubts(const std::string& node, const FileState& own, const FileState& other) {
    for (const RolloutDoubt& one : own.doubts) {
      if (one.untested.empty() || std::ranges::contains(other.doubts, one.untested, &RolloutDoubt::untested))
        doubt(node, one, !is_copy_);
    }
  }

  void tell_differences(const std::vector<std::string>& of_first, const std::vector<std::string>& of_last) {
    for (std::size_t index = 0; index < rollout_.files.size(); ++index) {
      if (of_first[index] == of_last[index]) continue;
      // A node that lacks the file has no version to lose.
      const auto loses_none = [&](const std::string& digest) {
        return digest.empty() || digest == rollout_.digests[index];
      };
      if (loses_none(of_first[index]) && loses_none(of_last[index])) continue;
      const std::string differs = rollout_.files[index].name + " differs between the nodes, so this overwrites ";
      const bool is_of_first = of_first[index] == rollout_.digests[index];
      // To roll out the file of one node is the advised repair, which is never refused.
      if (is_of_first || of_last[index] == rollout_.digests[index]) {
        progress_.say(
            {"", formatted("{}the version that only {} has", differs, is_of_first ? rollout_.last : rollout_.first),
             true});
      } else {
        doubt("", {differs + "an edit that only one of them has"}, false);
      }
    }
  }

  [[nodiscard]] Result<void> may_go_on() const {
    if (wanted_.needs_evidence && !doubt_of_content_.empty()) return stopped_at(doubt_of_content_);
    if (wanted_.is_strict && !first_doubt_.empty()) return stopped_at(first_doubt_);
    return {};
  }

  const Rollout& rollout_;
  Progress& progress_;
  const RollOutFile& wanted_;
  bool is_copy_ = false;  ///< one node has the content already
  bool has_warned_ = false;
  std::string first_doubt_;       ///< about a service that serves
  std::string doubt_of_content_;  ///< the first of those that is about new content
};

}  // namespace

SetupResult roll_out(Nodes& nodes, Progress& progress, const RollOutFile& wanted) {
  Rollout rollout{nodes, wanted.first, wanted.last, new_id(), listed_contents(wanted)};
  for (const ListedContent& file : rollout.files)
    rollout.digests.push_back(to_hex(sha256(as_bytes(file.content.view()))));
  RolloutRun run{rollout, progress, wanted};
  SetupResult result;
  const auto end_with = [&](Error error, const std::string& state) {
    error.what += "; " + state;  // `why` may end in another program's words
    result.error = std::move(error);
  };
  if (const auto tested = run.test(); !tested) {
    end_with(tested.error(), "nothing was changed");
  } else if (const auto installed = wanted.dry_run ? Result<void>{} : run.install(); !installed) {
    // If the last node had this file before, the first one would follow it in spite of the doubt.
    if (installed.error().code == Errc::dangerous) static_cast<void>(rollout.step(wanted.first, FileStep::restore));
    end_with(installed.error(), files_in_force(rollout));
  } else if (!wanted.dry_run) {
    static_cast<void>(rollout.step(wanted.first, FileStep::keep));  // if this is lost, that node asks the last one
    result.text = run.summary();
  }
  result.doubt = run.doubt_of_content();
  return result;
}

Result<void> finish_rollout(Nodes& nodes, const std::string& marker) {
  const auto peer = DUET_TRY(peer_of(nodes));
  Rollout rollout{nodes, nodes.self(), peer};
  std::istringstream words{marker};
  words >> rollout.change;
  for (std::string digest, name; words >> digest >> name;) {
    rollout.digests.push_back(digest);
    rollout.files.push_back({name});
  }
  if (rollout.files.empty()) return fail(Errc::malformed, "the note of an unfinished roll-out names no file");
  return rollout.settle().transform([](bool /*is_new*/) {});
}

}  // namespace duet::admind
