# SPDX-License-Identifier: Apache-2.0
# The libraries that we use, found once. Their headers are SYSTEM: our warnings do not apply to them.
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
find_package(Protobuf REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(SQLite3 REQUIRED)
find_package(nlohmann_json REQUIRED)
pkg_check_modules(COROSYNC REQUIRED IMPORTED_TARGET libcpg libquorum libvotequorum libcmap libcfg libcorosync_common)
pkg_check_modules(QB REQUIRED IMPORTED_TARGET libqb)
pkg_check_modules(SYSTEMD REQUIRED IMPORTED_TARGET libsystemd)
pkg_check_modules(XML2 REQUIRED IMPORTED_TARGET libxml-2.0)
pkg_check_modules(LIBVIRT REQUIRED IMPORTED_TARGET libvirt)
pkg_check_modules(CURL REQUIRED IMPORTED_TARGET libcurl>=7.76)
# Not by pkg-config: in Debian 13, pam.pc requires a package that libpam0g-dev does not depend on.
find_library(DUET_PAM NAMES pam REQUIRED)
pkg_check_modules(MICROHTTPD REQUIRED IMPORTED_TARGET libmicrohttpd>=0.9.72)
if(BUILD_TESTING)
  find_package(CLI11 REQUIRED)
  find_package(Catch2 REQUIRED)
endif()

# For programs that start often and use only the plain digest functions. The linker searches the archive before
# core/base needs them, hence -u.
find_library(DUET_CRYPTO_ARCHIVE NAMES libcrypto.a)
if(DUET_CRYPTO_ARCHIVE)
  set(DUET_CRYPTO_ARCHIVE -Wl,-u,SHA256_Init,-u,MD5_Init "${DUET_CRYPTO_ARCHIVE}")
else()
  set(DUET_CRYPTO_ARCHIVE "")
endif()
