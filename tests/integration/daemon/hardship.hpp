// SPDX-License-Identifier: Apache-2.0
// Faults inside the calling process. They reach all of our own code in it, which the linker leads here (--wrap); only
// the signals reach the libraries, too.
#pragma once

#include <cstdint>

namespace duet::test {

/// F64: the so manieth `new` from now on, of any thread, fails once. Those after it succeed. `fatal`: the process
/// aborts there, as it does when a shortage lasts.
void fail_allocation(std::int64_t number, bool fatal);

/// F65: from now on 2,000 signals a second interrupt whatever waits, every third send() and recv() ends with EINTR, and
/// the others move seven bytes at most.
void interrupt_everything();

}  // namespace duet::test
