// SPDX-License-Identifier: Apache-2.0
// cluster cib-query: what `cibadmin --query` answers.

#include <algorithm>

#include "cli/commands/configuration/known_config.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/pacemaker/bounded_xpath.hpp"
#include "cli/formats/cib/cib_xml.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/xml/xpath.hpp"

namespace duet::cli {

Outcome<Exit> cluster_cib_query(Shell& shell, const Invocation& call) {
  std::string path = call.args.empty() ? "/cib" : call.args[0];
  if (path == "status" || std::ranges::contains(cib_scopes, path)) path = formatted("/cib/{0} | /cib/*/{0}", path);
  const auto view = DUET_TRY(view_with_known_config(shell));
  const bool is_typed = !call.args.empty() && path == call.args[0];
  const auto found = (is_typed ? bounded_xml_matches : xml_matches)(live_cib_xml(*view), path);
  if (!found) return failure(to_failure(found.error()));
  if (found->empty()) return failure({.code = Exit::not_found, .what = "nothing in the CIB matches " + cited(path)});
  if (shell.format == Format::json) {
    shell.out(list_json("duet.cib-query/1", "matches", *found));
    return Exit::ok;
  }
  shell.out(found->size() == 1 ? found->front() : "<xpath-query>\n" + join(*found, "") + "</xpath-query>\n");
  return Exit::ok;
}

}  // namespace duet::cli
