// SPDX-License-Identifier: Apache-2.0
// See xpath.hpp.
#include "core/xml/xpath.hpp"

#include <libxml/parser.h>
#include <libxml/xpath.h>

#include <memory>
#include <ranges>
#include <span>

#include "core/base/escape.hpp"

namespace duet {

namespace {

template <class Object>
using XmlOwner = std::unique_ptr<Object, void (*)(Object*)>;

struct XmlSelection {
  XmlOwner<xmlDoc> document;
  std::vector<xmlNode*> elements = {};  ///< in document order
};

Result<XmlSelection> select_elements(std::string_view text, const std::string& path) {
  constexpr int options = XML_PARSE_NONET | XML_PARSE_NOBLANKS | XML_PARSE_NOERROR | XML_PARSE_NOWARNING;
  XmlSelection found{
      {xmlReadMemory(text.data(), static_cast<int>(text.size()), nullptr, "UTF-8", options), xmlFreeDoc}};
  const XmlOwner<xmlXPathContext> context{xmlXPathNewContext(found.document.get()), xmlXPathFreeContext};
  if (!found.document || !context) return fail(Errc::backend, "libxml2 cannot read the document");
  context->error = [](void* /*user*/, auto* /*error*/) {};
  const XmlOwner<xmlXPathObject> result{xmlXPathEval(reinterpret_cast<const xmlChar*>(path.c_str()), context.get()),
                                        xmlXPathFreeObject};
  if (!result || result->type != XPATH_NODESET) {
    return fail(Errc::invalid_argument, "'" + escape_line(path, 200) + "' is not an XPath that selects elements", {},
                "for example: //primitive[@id='VIP']");
  }
  if (result->nodesetval == nullptr) return found;
  for (xmlNode* node : std::span{result->nodesetval->nodeTab, static_cast<std::size_t>(result->nodesetval->nodeNr)}) {
    if (node->type == XML_ATTRIBUTE_NODE) node = node->parent;
    if (node->type == XML_DOCUMENT_NODE) node = xmlDocGetRootElement(found.document.get());
    const bool is_new = found.elements.empty() || found.elements.back() != node;
    if (node->type == XML_ELEMENT_NODE && is_new) found.elements.push_back(node);
  }
  return found;
}

std::string element_text(xmlNode* element) {
  const XmlOwner<xmlBuffer> buffer{xmlBufferCreate(), xmlBufferFree};
  if (element == nullptr || xmlNodeDump(buffer.get(), element->doc, element, 0, 1) < 0) return {};
  return std::string{reinterpret_cast<const char*>(xmlBufferContent(buffer.get()))} + '\n';
}

}  // namespace

Result<std::vector<std::string>> xml_matches(std::string_view document, const std::string& path) {
  const auto found = DUET_TRY(select_elements(document, path));
  return found.elements | std::views::transform(element_text) | std::ranges::to<std::vector>();
}

Result<std::string> xml_without(std::string_view document, const std::string& path) {
  const auto found = DUET_TRY(select_elements(document, path));
  // Unlink all matches before freeing any, because one match may contain another.
  for (xmlNode* element : found.elements) xmlUnlinkNode(element);
  for (xmlNode* element : found.elements) xmlFreeNode(element);
  return element_text(xmlDocGetRootElement(found.document.get()));
}

}  // namespace duet
