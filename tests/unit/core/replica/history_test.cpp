// SPDX-License-Identifier: Apache-2.0
// Pagination of the commit history.
#include "core/replica/history.hpp"

#include "core/codec/config_codec.hpp"
#include "core/replica/chain.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/model/valid.hpp"

namespace duet::test {

TEST_CASE("history: a long one is read in pages, or without its configurations", "[replica]") {
  ClusterConfig config = valid_config();
  ConfigChain chain{StoreImage{}, config};
  for (int i = 0; i < 50; ++i) config.primitives.front().meta["n" + std::to_string(i)] = std::string(8000, 'x');
  for (int i = 0; i < 3; ++i) chain.commit(chain.next(config, {}));
  const HistoryReply first = history_page(chain.entries(), {100});
  REQUIRE(first.items.size() == 2);
  CHECK((first.more && first.items.back().config == config));
  const HistoryReply rest = history_page(chain.entries(), {98, first.items.front().position.index});
  CHECK((!rest.more && rest.items.size() == 2 && rest.items.back().position.index == 2));
  const HistoryReply brief = history_page(chain.entries(), {100, 0, true});
  CHECK((brief.items.size() == 4 && brief.items.back().config.primitives.empty()));
}

}  // namespace duet::test
