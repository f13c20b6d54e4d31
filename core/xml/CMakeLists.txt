# SPDX-License-Identifier: Apache-2.0
# core/xml: the only code of the product that calls libxml2.
duet_library(xml LAYER 1
  SOURCES document.cpp xpath.cpp
  DEPENDS base)
target_link_libraries(duet_xml PRIVATE PkgConfig::XML2)
