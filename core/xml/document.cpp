// SPDX-License-Identifier: Apache-2.0
// libxml2's SAX interface: the limits apply while the file is read, and no entity is ever declared.
#include "core/xml/document.hpp"

#include <libxml/parser.h>

#include <algorithm>
#include <charconv>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/look_alikes.hpp"
#include "core/base/text.hpp"

namespace duet {

namespace {

// libxml2 needs quadratic time for the attributes of one tag, and for the different names of a document.
constexpr std::ptrdiff_t tag_size_limit = 128L * 1024;
constexpr int tag_attribute_limit = 256;
constexpr int different_names_limit = 10'000;

struct TreeBuilder {
  XmlKind kind{};
  std::string_view text = {};
  xmlParserCtxt* parser = nullptr;
  std::vector<XmlElement> open{1};  ///< unclosed elements; the first is a placeholder parent of the root
  std::size_t elements = 0;
  std::size_t attributes = 0;
  std::size_t depth = 0;
  XmlQuotas quotas = {};
  XmlQuotas counted = {};
  std::optional<Error> refusal = {};
  std::string comment = {};
  std::set<std::string> escaped = {};  ///< names of the next element's escaped attributes

  void refuse(Errc code, std::string why) {
    if (!refusal) refusal = fail(code, std::move(why)).error();
    xmlStopParser(parser);
  }
};

const char* chars(const xmlChar* text) {
  return reinterpret_cast<const char*>(text);
}

std::string unescaped_line(std::string_view text) {
  std::string value;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::string_view next = text.substr(at, 4);
    unsigned char byte = 0;
    if (next.starts_with("\\x") && next.size() == 4 &&
        std::from_chars(&next[2], next.end(), byte, 16).ptr == next.end()) {
      value += static_cast<char>(byte);
      at += 3;
    } else if (next.starts_with('\\') && next.size() > 1) {
      value += next[1] == 'n' ? '\n' : next[1] == 't' ? '\t' : next[1];
      ++at;
    } else {
      value += text[at];
    }
  }
  return value;
}

void keep_instruction(void* user, const xmlChar* target, const xmlChar* data) {
  if (data != nullptr && chars(target) == escaped_attribute_mark)
    static_cast<TreeBuilder*>(user)->escaped.emplace(chars(data));
}

void count_element(void* user, const xmlChar* name, const xmlChar* /*prefix*/, const xmlChar* /*uri*/,
                   int namespace_count, const xmlChar** /*namespaces*/, int count, int /*defaulted*/,
                   const xmlChar** /*attributes*/) {
  auto& builder = *static_cast<TreeBuilder*>(user);
  const auto quota = builder.quotas.find(chars(name));
  builder.attributes += static_cast<std::size_t>(count) + static_cast<std::size_t>(namespace_count);
  if (++builder.depth > xml_depth_limit) {
    builder.refuse(Errc::limit, formatted("elements are nested more than {} deep", xml_depth_limit));
  } else if (++builder.elements > xml_element_limit) {
    builder.refuse(Errc::limit, formatted("it has more than {} elements", xml_element_limit));
  } else if (builder.attributes > xml_attribute_limit) {
    builder.refuse(Errc::limit, formatted("it has more than {} attributes", xml_attribute_limit));
  } else if (count + namespace_count > tag_attribute_limit) {
    builder.refuse(Errc::limit, formatted("an element has more than {} attributes", tag_attribute_limit));
  } else if (quota != builder.quotas.end() && ++builder.counted[quota->first] > quota->second) {
    builder.refuse(Errc::limit, formatted("it has more than {} <{}> elements", quota->second, quota->first));
  }
}

void count_end(void* user, const xmlChar* /*name*/, const xmlChar* /*prefix*/, const xmlChar* /*uri*/) {
  --static_cast<TreeBuilder*>(user)->depth;
}

void begin_element(void* user, const xmlChar* name, const xmlChar* /*prefix*/, const xmlChar* /*uri*/,
                   int /*namespace_count*/, const xmlChar** /*namespaces*/, int count, int /*defaulted*/,
                   const xmlChar** attributes) {
  auto& builder = *static_cast<TreeBuilder*>(user);
  XmlElement& element = builder.open.emplace_back(XmlElement{chars(name)});
  element.comment = std::exchange(builder.comment, {});
  constexpr std::size_t fields = 5;  // name, prefix, URI, and the begin and the end of the value
  const std::span all{attributes, static_cast<std::size_t>(count) * fields};
  for (std::size_t at = 0; at < all.size(); at += fields) {
    element.attributes.emplace(chars(all[at]), std::string{chars(all[at + 3]), chars(all[at + 4])});
  }
  for (auto& [key, value] : element.attributes) {
    if (builder.escaped.contains(key)) value = unescaped_line(value);
  }
  builder.escaped.clear();
}

void end_element(void* user, const xmlChar* /*name*/, const xmlChar* /*prefix*/, const xmlChar* /*uri*/) {
  auto& builder = *static_cast<TreeBuilder*>(user);
  builder.comment.clear();
  if (builder.open.size() < 2) return;
  XmlElement element = std::move(builder.open.back());
  builder.open.pop_back();
  builder.open.back().text += element.text;
  builder.open.back().children.push_back(std::move(element));
}

void keep_text(void* user, const xmlChar* text, int size) {
  static_cast<TreeBuilder*>(user)->open.back().text.append(chars(text), static_cast<std::size_t>(size));
}

void declare_entity(void* user, const xmlChar* /*name*/, int /*type*/, const xmlChar* /*external*/,
                    const xmlChar* /*system*/, xmlChar* /*content*/) {
  static_cast<TreeBuilder*>(user)->refuse(Errc::malformed, "it declares entities");
}

void keep_comment(void* user, const xmlChar* text) {
  static_cast<TreeBuilder*>(user)->comment = chars(text);
}

void document_type(void* user, const xmlChar* /*name*/, const xmlChar* /*external*/, const xmlChar* /*system*/) {
  static_cast<TreeBuilder*>(user)->refuse(Errc::malformed, "it has a DOCTYPE, which could load other files");
}

/// A template, because the error is const in some versions of libxml2.
template <class ParserError>
void parser_error(void* user, ParserError* error) {
  auto& builder = *static_cast<TreeBuilder*>(user);
  if (builder.refusal || error->level < (builder.kind == XmlKind::prose ? XML_ERR_FATAL : XML_ERR_ERROR)) return;
  const std::string_view message = error->message != nullptr ? error->message : "";
  const std::string first_line = escape_line(message.substr(0, message.find('\n')), 200);
  const std::string remark = look_alike_remark(builder.text, static_cast<std::size_t>(error->line));
  builder.refusal = fail(Errc::malformed, formatted("line {}: {}{}", error->line, first_line, remark)).error();
}

/// libxml2 makes a document of its own when it meets a declaration.
void free_parser(xmlParserCtxt* parser) {
  xmlFreeDoc(parser->myDoc);
  xmlFreeParserCtxt(parser);
}

/// The parser buffers a tag until its end arrives, so an oversized tag is refused here before it is parsed.
void check_parser_load(TreeBuilder& builder) {
  const xmlParserInput* input = builder.parser->input;
  if (input != nullptr && input->end - input->cur > tag_size_limit) {
    builder.refuse(Errc::limit,
                   formatted("line {}: a tag or comment is longer than {} KiB", input->line, tag_size_limit / 1024));
  } else if (xmlDictSize(builder.parser->dict) > different_names_limit) {
    builder.refuse(Errc::limit, formatted("it has more than {} different names", different_names_limit));
  }
}

Result<void> run_parser(std::string_view text, xmlSAXHandler& handler, TreeBuilder& builder) {
  const std::unique_ptr<xmlParserCtxt, decltype(&free_parser)> parser{
      xmlCreatePushParserCtxt(&handler, &builder, nullptr, 0, nullptr), free_parser};
  if (!parser) return fail(Errc::backend, "libxml2 is out of memory");
  builder.parser = parser.get();
  // Without NOENT, "&amp;" would stay encoded. Only the predefined entities exist.
  xmlCtxtUseOptions(parser.get(), XML_PARSE_NONET | XML_PARSE_NOENT);
  constexpr std::size_t chunk = 64UL * 1024;
  for (std::size_t at = 0; at < text.size() && !builder.refusal; at += chunk) {
    const std::string_view part = text.substr(at, chunk);
    xmlParseChunk(parser.get(), part.data(), static_cast<int>(part.size()), at + chunk >= text.size() ? 1 : 0);
    if (!builder.refusal) check_parser_load(builder);
  }
  if (builder.refusal) return std::unexpected{std::move(*builder.refusal)};
  return {};
}

}  // namespace

const std::string& XmlElement::operator[](const std::string& attribute) const {
  static const std::string missing;
  const auto found = attributes.find(attribute);
  return found == attributes.end() ? missing : found->second;
}

const XmlElement& XmlElement::child(std::string_view wanted) const {
  static const XmlElement missing;
  const auto found = std::ranges::find(children, wanted, &XmlElement::name);
  return found == children.end() ? missing : *found;
}

std::vector<const XmlElement*> XmlElement::all(std::string_view wanted) const {
  std::vector<const XmlElement*> found;
  for (const XmlElement& each : children) {
    if (each.name == wanted) found.push_back(&each);
  }
  return found;
}

Result<XmlElement> read_xml(std::string_view text, XmlKind kind, const XmlQuotas& quotas) {
  xmlSAXHandler counting{};
  counting.initialized = XML_SAX2_MAGIC;
  counting.startElementNs = count_element;
  counting.endElementNs = count_end;
  counting.entityDecl = declare_entity;
  if (kind == XmlKind::data) counting.internalSubset = document_type;
  counting.serror = parser_error;
  xmlSAXHandler handler = counting;
  handler.startElementNs = begin_element;
  handler.endElementNs = end_element;
  handler.comment = keep_comment;
  handler.processingInstruction = keep_instruction;
  if (kind == XmlKind::prose) handler.characters = handler.ignorableWhitespace = keep_text;
  // A shell's here-document often begins with an empty line, which XML forbids before its declaration.
  text = trimmed_front(text, " \t\r\n");
  TreeBuilder builder{.kind = kind, .text = text, .quotas = quotas};
  DUET_TRY(run_parser(text, counting, builder));
  DUET_TRY(run_parser(text, handler, builder));
  if (builder.open.size() != 1 || builder.open.front().children.empty()) {
    return fail(Errc::malformed, "it has no complete XML element");
  }
  return std::move(builder.open.front().children.front());
}

}  // namespace duet
