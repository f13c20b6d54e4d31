# SPDX-License-Identifier: Apache-2.0
# systemd: units, users, run-time directories, corosync access. Not below CMAKE_INSTALL_PREFIX where the system looks in
# one place only.
install(FILES duetd.service duetd.socket duet-execd.service duet-execd.socket duet-execd-admin.socket
  duet-admind.service duet-admind.socket duet-virtd.service duetd-read.socket duetd-leave.service duet-webd.service
  DESTINATION lib/systemd/system)
install(FILES duet-alertd.service duet-alertd.socket duet-alert-runner.service duet-alert-runner.socket
  duet-alert-config@.service duet-alert-config.socket
  DESTINATION lib/systemd/system)
install(PROGRAMS duet-gate DESTINATION lib/systemd/system-generators)
install(FILES duet.preset DESTINATION lib/systemd/system-preset RENAME 60-duet.preset)
# Before the other: the first line that fits counts.
install(FILES duet-virtd.preset DESTINATION lib/systemd/system-preset RENAME 59-duet-virtd.preset)
install(FILES sysusers-virtd.conf DESTINATION lib/sysusers.d RENAME duet-virtd.conf)
install(FILES tmpfiles.conf DESTINATION lib/tmpfiles.d RENAME duet.conf)
install(FILES tmpfiles-virtd.conf DESTINATION lib/tmpfiles.d RENAME duet-virtd.conf)
install(FILES firewalld/duet.xml firewalld/duet-virtd.xml firewalld/duet-webd.xml DESTINATION lib/firewalld/services)
install(FILES corosync-uidgid DESTINATION /etc/corosync/uidgid.d RENAME duet)
install(DIRECTORY DESTINATION /etc/duet)
install(SCRIPT "${PROJECT_SOURCE_DIR}/cmake/InstallForFamily.cmake")
