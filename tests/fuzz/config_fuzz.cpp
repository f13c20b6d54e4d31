// SPDX-License-Identifier: Apache-2.0
// Configuration files, as a CIB or as JSON, and rules: what is read and valid survives an export.
#include <algorithm>

#include "cli/formats/cib/cib.hpp"
#include "cli/formats/config_json_reader.hpp"
#include "cli/formats/config_text.hpp"
#include "core/admin/admin.hpp"
#include "core/model/config/rule.hpp"
#include "tests/fuzz/fuzz.hpp"

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace duet;
  using namespace duet::cli;
  const std::string text{data, data + size};
  if (const auto rule = parse_rule(text)) {
    const auto stored = parse_rule(rule_text(*rule));
    DUET_INVARIANT(stored && rule_text(*stored) == rule_text(*rule));
  }
  const auto from_cib = [](const XmlElement& root) {
    return read_cib(root, {}).transform([](const Cib& cib) { return cib.config; });
  };
  const auto config = looks_like_xml(text) ? parse_xml(text).and_then(from_cib) : parse_config_json(text);
  if (!config || std::ranges::any_of(validate(*config), &Finding::is_error)) return 0;
  const auto again = parse_config_json(config_json(*config, Secrets::shown));
  DUET_INVARIANT(again && same_objects(*again, *config));
  return 0;
}
