# SPDX-License-Identifier: Apache-2.0
# platform/virt: libvirt. Linked by duet-virtd only: loading the library costs 26 ms.
duet_library(virt LAYER 1
  SOURCES choice.cpp domain_events.cpp libvirt.cpp migration.cpp panic_device.cpp pause.cpp ports.cpp
  DEPENDS base LINKS PkgConfig::LIBVIRT Threads::Threads)
