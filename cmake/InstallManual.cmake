# SPDX-License-Identifier: Apache-2.0
# Run by `cmake --install`: installs the pages for users. Their links are written for the source tree, so each is
# rewritten for the installed layout. A link to a manual page becomes its `man` command, and one to a file that is not
# installed becomes that file's name.
cmake_policy(VERSION 3.25)

# `page` is one of `pages`, which are relative to `source`.
function(duet_install_page source page pages)
  cmake_path(GET page PARENT_PATH folder)
  string(REGEX REPLACE "^docs/" "" installed "${page}")
  set(manual "${CMAKE_INSTALL_PREFIX}/share/doc/duet")
  get_filename_component(destination "${manual}/${installed}" DIRECTORY)

  file(READ "${source}/${page}" rest)
  set(text "")
  while(rest MATCHES "!?\\[([^][]*)\\]\\(([^):#]+)(#[^)]*)?\\)")  # neither a URL nor only an anchor
    set(link "${CMAKE_MATCH_0}")
    set(label "${CMAKE_MATCH_1}")
    set(anchor "${CMAKE_MATCH_3}")
    cmake_path(APPEND folder "${CMAKE_MATCH_2}" OUTPUT_VARIABLE target)
    cmake_path(NORMAL_PATH target)

    string(FIND "${rest}" "${link}" begin)
    string(LENGTH "${link}" length)
    math(EXPR end "${begin} + ${length}")
    string(SUBSTRING "${rest}" 0 ${begin} before)
    string(SUBSTRING "${rest}" ${end} -1 rest)

    if(target IN_LIST pages)
      string(REGEX REPLACE "^docs/" "" target "${target}")
      file(RELATIVE_PATH target "/${destination}" "/${manual}/${target}")
      string(APPEND text "${before}[${label}](${target}${anchor})")
    elseif(target MATCHES "^docs/man/(.+)[.]([0-9])[.]scd$")
      string(APPEND text "${before}${label} (`man ${CMAKE_MATCH_2} ${CMAKE_MATCH_1}`)")
    else()
      string(APPEND text "${before}${label} (`${target}` in the sources)")
    endif()
  endwhile()

  # The copy sets the mode and enters the file in the manifest.
  file(INSTALL "${source}/${page}" DESTINATION "${destination}" NO_SOURCE_PERMISSIONS)
  file(WRITE "$ENV{DESTDIR}${manual}/${installed}" "${text}${rest}")
  set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE)
endfunction()

cmake_path(GET CMAKE_CURRENT_LIST_DIR PARENT_PATH source)
file(GLOB pages RELATIVE "${source}" "${source}/docs/*.md" "${source}/docs/*/*.md" "${source}/examples/*/README.md")
list(FILTER pages EXCLUDE REGEX "^docs/internals/")
foreach(page IN LISTS pages)
  duet_install_page("${source}" "${page}" "${pages}")
endforeach()
list(REMOVE_DUPLICATES CMAKE_INSTALL_MANIFEST_FILES)
