// SPDX-License-Identifier: Apache-2.0
// The verdict on a server's configuration: which complaints of its test count, and which leave the question open.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/sentence.hpp"
#include "daemon/execd/readiness/software.hpp"
#include "daemon/execd/readiness/storage.hpp"

namespace duet::execd {

enum class TestOutcome : std::uint8_t { passed, failed, untested };

struct TestVerdict {
  ObjectId resource;
  TestOutcome verdict = TestOutcome::untested;
  /// passed: the program. failed: the complaint, which is not for readers. untested: fits "not tested, because ...".
  Sentence text = {};
  Software software = Software::other;
  bool lacks_file = false;  ///< untested for a missing file that only the unit's own preparations could provide
};

/// What differs between the test and a start.
struct TestCircumstances {
  LaterPaths later;
  std::vector<std::string> floating_addresses = {};  ///< as configured
  bool has_capabilities = false;                     ///< which the test's account lacks
  bool must_end = false;  ///< a test that hangs, crashes or may not be executed counts as failed
};

/// The error of a TestRunner. Only a complaint is in the words of the tested program.
[[nodiscard]] Sentence failure_of_test(const Error& error);

using TestRunner = std::function<Result<void>(const ServiceTest&, const Excuse&)>;

[[nodiscard]] TestVerdict judge_configuration(const ObjectId& resource, const ConfigTest& config,
                                              const TestCircumstances& now, const TestRunner& run);

}  // namespace duet::execd
