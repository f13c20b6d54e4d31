# SPDX-License-Identifier: Apache-2.0
# Run by `cmake --install`: installs the files that differ between families of distributions. The programs do not, so
# one build can be packed for either. DUET_FAMILY in the environment overrides what /etc/os-release says.
cmake_policy(VERSION 3.25)
cmake_path(GET CMAKE_CURRENT_LIST_DIR PARENT_PATH source)

set(family "$ENV{DUET_FAMILY}")
if(family STREQUAL "")
  cmake_host_system_information(RESULT names QUERY DISTRIB_ID DISTRIB_ID_LIKE)
  if(names MATCHES "rhel|centos|fedora")
    set(family rhel)
  else()
    set(family debian)
  endif()
endif()

set(prefix "${CMAKE_INSTALL_PREFIX}")
file(INSTALL "${source}/systemd/sysusers.conf" DESTINATION "${prefix}/lib/sysusers.d" RENAME duet.conf
     NO_SOURCE_PERMISSIONS)
if(family STREQUAL "debian")
  file(INSTALL "${source}/systemd/pam" DESTINATION /usr/lib/pam.d RENAME duet NO_SOURCE_PERMISSIONS)
  file(INSTALL "${source}/cli/completion/_duet" DESTINATION "${prefix}/share/zsh/vendor-completions"
       NO_SOURCE_PERMISSIONS)
  file(INSTALL "${source}/systemd/needrestart.sh" DESTINATION /etc/needrestart/restart.d RENAME duetd.service
       TYPE PROGRAM NO_SOURCE_PERMISSIONS)
elseif(family STREQUAL "rhel")
  file(INSTALL "${source}/systemd/pam-rhel" DESTINATION /etc/pam.d RENAME duet NO_SOURCE_PERMISSIONS)
  file(INSTALL "${source}/cli/completion/_duet" DESTINATION "${prefix}/share/zsh/site-functions" NO_SOURCE_PERMISSIONS)
  # These systems reserve 189 for both, and a Pacemaker that is installed later takes the accounts as it finds them.
  file(READ "${source}/systemd/sysusers.conf" users)
  string(REPLACE "g haclient -" "g haclient 189" users "${users}")
  string(REPLACE "u hacluster -" "u hacluster 189:haclient" users "${users}")
  file(WRITE "$ENV{DESTDIR}${prefix}/lib/sysusers.d/duet.conf" "${users}")
else()
  message(FATAL_ERROR "DUET_FAMILY is '${family}'. Set it to debian or rhel, or unset it.")
endif()
