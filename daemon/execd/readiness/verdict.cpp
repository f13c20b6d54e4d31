// SPDX-License-Identifier: Apache-2.0
// See verdict.hpp.
#include "daemon/execd/readiness/verdict.hpp"

#include <algorithm>

#include "core/base/text.hpp"
#include "daemon/execd/readiness/confinement.hpp"
#include "platform/net/network.hpp"

namespace duet::execd {

namespace {

constexpr std::string_view may_be_provided = "it needs a file that its unit may provide at the start";

bool mentions(std::string_view text, std::initializer_list<std::string_view> phrases) {
  return std::ranges::any_of(phrases, [text](std::string_view one) { return text.contains(one); });
}

/// Whether the server could not get at a file, as opposed to a syntax error that repeats a path. Only nginx always
/// gives the system's error.
bool is_about_file_access(Software software, std::string_view complaint) {
  if (mentions(complaint, {"No such file", "Permission denied"})) return true;
  if (software == Software::nginx || mentions(complaint, {"unknown keyword", "Invalid command"})) return false;
  std::string words{complaint};
  for (const std::string& path : paths_named_in(complaint)) {
    if (const std::size_t at = words.find(path); at != std::string::npos) words.erase(at, path.size());
  }
  return mentions(ascii_lower(words), {"not exist", "no file", "not found", " open", " load", " stat ", " read ",
                                       "t access", "directory", "mkdir", "file path"});
}

/// nginx binds its addresses even in a test, after all else has passed.
bool is_bound_at_start(std::string_view complaint, const TestCircumstances& now) {
  if (now.has_capabilities && mentions(complaint, {"bind() to"}) && mentions(complaint, {"Permission denied"}))
    return true;
  return mentions(complaint, {"Cannot assign requested address"}) &&
         std::ranges::any_of(now.floating_addresses, [&](const std::string& text) {
           const auto address = net::IpAddress::parse(text);
           return !address || mentions(complaint, {' ' + address->to_string() + ':', '[' + address->to_string() + ']'});
         });
}

/// Why a start might not meet this complaint; empty if it would.
std::string_view doubt_about(std::string_view complaint, const ConfigTest& config, const TestCircumstances& now) {
  if (tells_of_refused_write(complaint)) return "its test writes to a place where that cannot be discarded";
  if (!is_about_file_access(config.test.software, complaint)) return {};
  if (now.later.are_named_in(complaint)) return "it needs a file below /run or on the cluster's storage";
  return config.is_prepared ? may_be_provided : "";
}

}  // namespace

Sentence failure_of_test(const Error& error) {
  return error.code == Errc::invalid_config ? quotation(error.what) : vouched(error.what);
}

TestVerdict judge_configuration(const ObjectId& resource, const ConfigTest& config, const TestCircumstances& now,
                                const TestRunner& run) {
  const auto verdict = [&](TestOutcome kind, const Sentence& text) {
    return TestVerdict{resource, kind, text, config.test.software, text == may_be_provided};
  };
  std::string_view doubt;
  const auto tested = run(config.test, [&](std::string_view complaint) {
    if (is_bound_at_start(complaint, now)) return true;
    doubt = doubt_about(complaint, config, now);
    return !doubt.empty();
  });
  if (tested)
    return doubt.empty() ? verdict(TestOutcome::passed, vouched(config.test.command.front()))
                         : verdict(TestOutcome::untested, vouched(doubt));
  const Errc code = tested.error().code;
  const bool counts =
      code == Errc::invalid_config || (now.must_end && code != Errc::not_found && code != Errc::refused);
  return verdict(counts ? TestOutcome::failed : TestOutcome::untested, failure_of_test(tested.error()));
}

}  // namespace duet::execd
