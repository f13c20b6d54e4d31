// SPDX-License-Identifier: Apache-2.0
// Each text of a view or an event that can quote a user or a program, for the readers' border and for its checks.
#pragma once

#include <functional>

#include "core/message/ipc.hpp"

namespace duet {

using SentenceVisitor = std::function<void(Sentence&)>;

/// Its `detail`, which any release may have stored. Only the cause of a fencing can quote: it ends with the reason of a
/// failure, in quotation marks.
[[nodiscard]] Sentence detail_of(const Evidence& evidence);

/// Neither visits a typed command or the record of an outage.
void for_each_sentence(ClusterView& view, const SentenceVisitor& visit);
void for_each_sentence(ClusterEvent& event, const SentenceVisitor& visit);

}  // namespace duet
