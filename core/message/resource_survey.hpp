// SPDX-License-Identifier: Apache-2.0
// What a node holds against resources that are not committed yet, or that are about to start without a fencing.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/model/state/readiness.hpp"

namespace duet {

/// Only looks: it runs no program, and reads no file that a subject names.
struct SurveyResources {
  std::vector<ReadinessSubject> subjects = {};  ///< survey_subjects()
  std::vector<ObjectId> wanted = {};            ///< those of them that are judged

  static constexpr std::size_t faults_max = 256;  ///< in the answer
};

struct ResourceFault {
  /// The numbers are on the wire.
  enum class Kind : std::uint8_t {
    missing,   ///< its program, its device or another need; the text is a clause
    fstab,     ///< a boot mounts its file system; the text is the directory in /etc/fstab
    leftover,  ///< it only starts other units, and its stop leaves some running; the text lists them
    tie,       ///< it is stateless, and its start would start another resource or a mount; the text is a clause
  };
  ObjectId resource;
  Kind kind = Kind::missing;
  std::string text = {};
  ObjectId other = {};  ///< of a tie, if what would be started is a resource
};

}  // namespace duet
