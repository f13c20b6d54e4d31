// SPDX-License-Identifier: Apache-2.0
// A secret leaves nothing behind: memory that it gives back is looked at on its way.
#include "core/base/secret_text.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <new>
#include <utility>

#include "tests/catch.hpp"

using namespace duet;

namespace {

constexpr std::size_t odd_size = 7919;  // no other allocation of these tests has it

std::array<const void*, 8> held{};  // blocks of that size; not every compiler tells the size when one is given back
std::size_t given_back = 0;         // of them
bool all_clean = true;

void* take(std::size_t size) noexcept {
  void* const memory = std::malloc(size == 0 ? 1 : size);
  if (size == odd_size) *std::find(held.begin(), held.end(), nullptr) = memory;
  return memory;
}

void give_back(void* memory) noexcept {
  if (const auto place = std::find(held.begin(), held.end(), memory); memory != nullptr && place != held.end()) {
    const auto* const bytes = static_cast<const char*>(memory);
    ++given_back;
    all_clean = all_clean && std::all_of(bytes, bytes + odd_size, [](char c) { return c == '\0'; });
    *place = nullptr;
  }
  std::free(memory);
}

struct Watch {
  Watch() {
    given_back = 0;
    all_clean = true;
  }
};

}  // namespace

// All forms that Catch uses: the address sanitizer minds memory that one allocator gives and another takes back.
void* operator new(std::size_t size, const std::nothrow_t& /*unused*/) noexcept {
  return take(size);
}
void* operator new(std::size_t size) {
  if (void* const memory = take(size)) return memory;
  throw std::bad_alloc{};
}
void operator delete(void* memory) noexcept {
  give_back(memory);
}
void operator delete(void* memory, std::size_t /*size*/) noexcept {
  give_back(memory);
}

TEST_CASE("secret text: what it gives back is overwritten", "[base]") {
  const std::string text(odd_size, 's');
  const Watch watch;
  SECTION("at its end") {
    { const SecretText secret{text}; }
    CHECK(given_back == 1);
  }
  SECTION("when it gets another value") {
    SecretText secret{text};
    secret = "short";
    CHECK(given_back == 1);
    CHECK(secret.view() == "short");
  }
  SECTION("when another one is moved into it") {
    SecretText secret{text};
    SecretText other{"other"};
    secret = std::move(other);
    CHECK(given_back == 1);
    CHECK(secret.view() == "other");
  }
  SECTION("in each copy") {
    SecretText secret{text};
    {
      const SecretText copy = secret;
      CHECK(copy == secret);
    }
    CHECK(given_back == 1);
    secret = {};
    CHECK(secret.empty());
    CHECK(given_back == 2);
  }
  CHECK(all_clean);
}

TEST_CASE("secret text: a short one does not stay where it was moved from", "[base]") {
  SecretText from{"geheim"};
  const char* const at = from.view().data();
  const SecretText to{std::move(from)};
  CHECK(to.view().data() == at);  // nothing was copied
  CHECK(to.view() == "geheim");
}

TEST_CASE("secret text: a string that is moved in is wiped, another one is its owner's", "[base]") {
  std::string kept = "geheim";
  const SecretText copied{kept};
  CHECK(kept == "geheim");
  const char* const at = kept.data();
  const SecretText taken{std::move(kept)};
  CHECK(std::all_of(at, at + 6, [](char c) { return c == '\0'; }));  // within the object: it is still there
  CHECK(taken == copied);
}
