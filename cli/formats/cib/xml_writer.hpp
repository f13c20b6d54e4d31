// SPDX-License-Identifier: Apache-2.0
// XmlWriter: elements with attributes, two blanks a level.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace duet::cli {

using XmlAttributes = std::vector<std::pair<std::string_view, std::string>>;

class XmlWriter {
 public:
  void open(std::string_view name, const XmlAttributes& attributes = {});
  void close();
  void leaf(std::string_view name, const XmlAttributes& attributes);
  void comment(std::string_view text);
  /// With the line that says that it is XML.
  [[nodiscard]] std::string take();

 private:
  void element(std::string_view name, const XmlAttributes& attributes, std::string_view end);

  std::string text_ = "<?xml version=\"1.0\"?>\n";
  std::vector<std::string> open_;
};

}  // namespace duet::cli
