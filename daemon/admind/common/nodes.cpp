// SPDX-License-Identifier: Apache-2.0
// Asking several nodes at once: one thread for each, since a question blocks.
#include "daemon/admind/common/nodes.hpp"

#include <future>

namespace duet::admind {

std::vector<NodeAnswer> ask_all(Nodes& nodes, const std::vector<std::string>& names, const NodeRequestBody& request,
                                Duration limit,
                                const std::function<void(const std::string& name, const NodeAnswer&)>& answered) {
  std::vector<std::future<NodeAnswer>> asked;
  asked.reserve(names.size());
  for (const std::string& name : names) {
    // If no thread can be made, get() asks the nodes in turn.
    asked.push_back(
        std::async(std::launch::async | std::launch::deferred, [&] { return nodes.ask(name, request, limit); }));
  }
  std::vector<NodeAnswer> answers;
  answers.reserve(names.size());
  for (std::size_t i = 0; i < names.size(); ++i) {
    answers.push_back(asked[i].get());
    if (answered) answered(names[i], answers.back());
  }
  return answers;
}

}  // namespace duet::admind
