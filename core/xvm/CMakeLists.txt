# SPDX-License-Identifier: Apache-2.0
# core/xvm: the wire of fence_xvm and its host daemon. Both are built on it, so neither can drift from the other.
duet_library(xvm LAYER 1
  SOURCES agent_options.cpp agent_session.cpp challenge.cpp host_list.cpp notice.cpp request.cpp secret.cpp
          turn.cpp
  DEPENDS base
  LINKS OpenSSL::Crypto)
# It switches a warning of OpenSSL's headers off, which only counts where they are first included.
set_source_files_properties(secret.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
