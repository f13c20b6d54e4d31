// SPDX-License-Identifier: Apache-2.0
// See import_json.hpp.
#include "cli/render/import_json.hpp"

#include <nlohmann/json.hpp>

#include "status/json_text.hpp"

namespace duet::cli {

std::string import_json(const Cib& cib) {
  return json_text(nlohmann::ordered_json{{"schema", "duet.import/1"},
                                          {"carried_over", cib.texts(Fate::carried_over)},
                                          {"no_effect", cib.texts(Fate::no_effect)},
                                          {"unsupported", cib.texts(Fate::unsupported)}});
}

std::string import_json(const KeepalivedImport& imported) {
  return json_text(nlohmann::ordered_json{{"schema", "duet.import/1"},
                                          {"carried_over", imported.texts(keepalived::Fate::carried_over)},
                                          {"no_effect", imported.texts(keepalived::Fate::no_effect)},
                                          {"unsupported", imported.texts(keepalived::Fate::lost)},
                                          {"differences", imported.texts(keepalived::Fate::differs)},
                                          {"commands", imported.commands},
                                          {"permits", imported.permits}});
}

}  // namespace duet::cli
