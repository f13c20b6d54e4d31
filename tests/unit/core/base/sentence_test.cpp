// SPDX-License-Identifier: Apache-2.0
// A sentence hides its quotations and nothing else, and every mistake hides more.
#include "core/base/sentence.hpp"

#include "tests/catch.hpp"

namespace duet {

template <class Value>
concept Wordable = requires(Value value) {
  worded("{}", value);
};
static_assert(Wordable<Sentence> && Wordable<int> && !Wordable<std::string> && !Wordable<const char*>);

TEST_CASE("sentence: readers get all around a quotation", "[base][SEC-SECRET]") {
  Sentence text = worded("{0} failed {1} times: {2}; see {0}", vouched("web"), 3, quotation("hunter2"));
  CHECK(text == "web failed 3 times: hunter2; see web");
  CHECK(text.for_readers(hidden_text) == "web failed 3 times: <hidden>; see web");
  text += worded(" ({})", quotation("again"));
  CHECK(text.for_readers("?") == "web failed 3 times: ?; see web (?)");
  CHECK(worded("a{}b", quotation("")).for_readers() == "ab");
  CHECK(worded("a\n{}", quotation("b\n")).escaped(99).for_readers("?") == "a\\n?");
}

TEST_CASE("sentence: a mere string is hidden, with all that contains it", "[base][SEC-SECRET]") {
  const Sentence plain = "hunter2";
  Sentence appended = worded("own ");
  appended += std::string{"hunter2"};
  Sentence joined = worded("own ");
  joined += plain;
  for (const Sentence& text : {plain, appended, joined, worded("own {}", plain), plain.escaped(99),
                               Sentence{worded("own ") + "hunter2"}, vouched_around("own hunter2", {plain})}) {
    CHECK_FALSE(text.is_attributed());
    CHECK(text.for_readers() == hidden_as_unattributed);
  }
}

TEST_CASE("sentence: no change of the string makes a quotation public", "[base][SEC-SECRET]") {
  Sentence text = worded("own words");
  static_cast<std::string&>(text).replace(0, 3, "hunter2");
  CHECK(text.for_readers() == "own words");
  text.clear();
  CHECK(text.for_readers().empty());
}

TEST_CASE("sentence: parts that a text repeats keep their quotations", "[base][SEC-SECRET]") {
  const std::vector<Sentence> parts{quotation("pw"), quotation("pw and more"), "not in the text", {}};
  CHECK(vouched_around("a: pw and more; b: pw", parts).for_readers("?") == "a: ?; b: ?");
}

}  // namespace duet
