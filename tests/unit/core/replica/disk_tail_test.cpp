// SPDX-License-Identifier: Apache-2.0
// The prepared entry on the own disk: which answer counts, and what may be refused.
#include "core/replica/disk_tail.hpp"

#include "tests/catch.hpp"

using namespace duet;

namespace {
const DiskTail::Retry full{Instant{5s}, "disk full"};
}  // namespace

TEST_CASE("disk tail: a new entry is written once, and stored or refused then", "[replica][S3]") {
  DiskTail tail;
  tail.proposed("a");
  REQUIRE(tail.needs_write("a"));
  const auto write = tail.begin_write("a");
  CHECK_FALSE(tail.needs_write("a"));
  CHECK_FALSE(tail.is_settled("a"));
  const bool ok = GENERATE(true, false);
  ok ? tail.write_done(write) : tail.write_failed(write, full);
  CHECK(tail.is_settled("a"));
  CHECK(tail.is_stored("a") == ok);
  CHECK(tail.error() == (ok ? "" : "disk full"));
  CHECK_FALSE(tail.needs_write("a"));
  CHECK_FALSE(tail.retry());
}

TEST_CASE("disk tail: what may have been acknowledged is not refused, but written again", "[replica][S3]") {
  DiskTail tail;
  tail.proposed("a");
  tail.begin_anew();
  tail.write_failed(tail.begin_write("a"), full);
  CHECK_FALSE(tail.is_settled("a"));
  CHECK(tail.needs_write("a"));
  REQUIRE(tail.retry());
  CHECK(tail.retry()->at == full.at);
  tail.write_done(tail.begin_write("a"));
  CHECK(tail.is_stored("a"));
  CHECK_FALSE(tail.retry());
}

TEST_CASE("disk tail: a write from before a withdrawal says nothing about the same change asked for again",
          "[replica][S3][S21]") {
  DiskTail tail;
  tail.proposed("a");
  const auto first = tail.begin_write("a");
  tail.withdrawn("a");
  CHECK(tail.is_settled("a"));
  CHECK_FALSE(tail.is_stored("a"));
  tail.proposed("a");
  REQUIRE(tail.needs_write("a"));
  const auto second = tail.begin_write("a");
  tail.write_done(first);
  CHECK(tail.was_written("a"));
  CHECK_FALSE(tail.is_settled("a"));
  tail.write_done(second);
  CHECK(tail.is_stored("a"));
}

TEST_CASE("disk tail: what a snapshot takes off the disk is written anew, unless it was refused", "[replica][S3]") {
  DiskTail tail;
  tail.found("a");
  REQUIRE(tail.is_stored("a"));
  const bool refused = GENERATE(true, false);
  if (refused) tail.withdrawn("a");
  tail.abandoned();
  CHECK(tail.needs_write("a") == !refused);
  CHECK_FALSE(tail.is_stored("a"));
}
