// SPDX-License-Identifier: Apache-2.0
// See json_input.hpp. The library's own tree builder drops the earlier of two equal keys and respells numbers.
#include "cli/formats/json_input.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "cli/formats/other_formats.hpp"
#include "cli/formats/size_limits.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/look_alikes.hpp"

namespace duet::cli {

namespace {

/// `read`: the number of bytes up to and including the one that was refused.
std::string line_and_column(std::string_view text, std::size_t read) {
  const std::string_view before = text.substr(0, read == 0 ? 0 : read - 1);
  const std::size_t newline = before.rfind('\n');
  std::string_view line = newline == std::string_view::npos ? before : before.substr(newline + 1);
  if (line.starts_with("\xEF\xBB\xBF")) line.remove_prefix(3);
  const auto begins_character = [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; };
  return formatted("line {}, column {}", std::ranges::count(before, '\n') + 1,
                   std::ranges::count_if(line, begins_character) + 1);
}

/// Extracts REASON from "[id] parse error at ...: syntax error while parsing ... - REASON; last read: '...'; ...".
std::string reason_in(std::string_view message) {
  const std::size_t dash = message.find(" - ");
  if (dash == std::string_view::npos) return "the number is too large";  // the only error of another form
  message.remove_prefix(dash + 3);
  return escape_line(message.substr(0, message.find("; last read")), 200);
}

class JsonTreeBuilder final : public nlohmann::json_sax<nlohmann::json> {
 public:
  JsonTreeBuilder(std::string_view text, nlohmann::json& root) : text_{text}, root_{root} {}
  [[nodiscard]] const std::string& error() const { return error_; }

  bool null() override { return add(nullptr); }
  bool boolean(bool value) override { return add(value); }
  bool number_integer(number_integer_t value) override { return add(value); }
  bool number_unsigned(number_unsigned_t value) override { return add(value); }
  bool number_float(number_float_t /*value*/, const string_t& spelling) override { return add(spelling); }
  bool string(string_t& value) override { return add(value); }
  bool binary(binary_t& /*value*/) override { return false; }
  bool start_object(std::size_t /*size*/) override { return open(nlohmann::json::object()); }
  bool start_array(std::size_t /*size*/) override { return open(nlohmann::json::array()); }
  bool end_object() override { return close(); }
  bool end_array() override { return close(); }

  bool key(string_t& name) override {
    key_ = name;
    if (!open_.back()->contains(name)) return true;
    error_ = formatted("'{}' is given twice in one object", escape_line(name, 80));
    for (const nlohmann::json* around : open_) {
      const auto id = around->find("id");
      if (id != around->end() && id->is_string()) error_ += " of " + escape_line(id->get<std::string>(), 80);
    }
    return false;
  }

  bool parse_error(std::size_t read, const std::string& /*token*/, const nlohmann::json::exception& error) override {
    const auto line = std::ranges::count(text_.substr(0, read == 0 ? 0 : read - 1), '\n') + 1;
    error_ = formatted("invalid JSON in {}: {}{}", line_and_column(text_, read), reason_in(error.what()),
                       look_alike_remark(text_, static_cast<std::size_t>(line)));
    return false;
  }

 private:
  nlohmann::json& next_place() {
    if (open_.empty()) return root_;
    return open_.back()->is_array() ? open_.back()->emplace_back() : (*open_.back())[key_];
  }
  bool add(nlohmann::json value) {
    next_place() = std::move(value);
    return true;
  }
  bool open(nlohmann::json container) {
    open_.push_back(&(next_place() = std::move(container)));
    return true;
  }
  bool close() {
    open_.pop_back();
    return true;
  }

  std::string_view text_;
  nlohmann::json& root_;
  std::vector<nlohmann::json*> open_;  ///< only the innermost container grows, so the pointers stay valid
  std::string key_;
  std::string error_;
};

}  // namespace

Outcome<nlohmann::json> parse_json_input(std::string_view text) {
  if (auto other = other_format(text)) return failure(std::move(*other));
  if (text.substr(0, 4).contains('\0')) {
    return failure({.code = Exit::data, .what = "it is UTF-16 text or binary data", .fix = "save it as UTF-8"});
  }
  DUET_TRY(check_json_size(text));
  nlohmann::json root;
  JsonTreeBuilder builder{text, root};
  if (nlohmann::json::sax_parse(text, &builder)) return Outcome<nlohmann::json>(std::in_place, std::move(root));
  return failure({.code = Exit::data, .what = builder.error()});
}

}  // namespace duet::cli
