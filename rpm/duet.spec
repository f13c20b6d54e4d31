# SPDX-License-Identifier: Apache-2.0
# RPM packages of Duet; tools/package builds them. What is built and where it belongs is CMake's business, and
# rpm/split-files divides it. The macro duet_build names a build directory that is compiled already.
#
# The scripts call systemctl, not systemd's macros: those restart a service at an upgrade, and a restart of duetd
# would move the resources away.

# CMake's defaults are the hardened flags of a release.
%undefine _auto_set_build_flags
%if %{defined duet_build}
%global debug_package %{nil}
%global _build_id_links none
%endif

%global known_units /run/duet-known-units
# The units of the package duet, apart from duetd's own and the templates.
%global list_units find /usr/lib/systemd/system -maxdepth 1 -name 'duet-*' ! -name '*@.*' ! -name 'duet-virtd*' ! -type d -printf '%%%%f\\n'

Name:           duet
Version:        0.7.0
Release:        1%{?dist}
Summary:        High-availability manager for exactly two nodes
License:        Apache-2.0
Source0:        duet-%{version}.tar.gz

# The build also needs GCC 16 and CMake 4.4 on the PATH, of which RHEL 9 has no packages. CMake checks both.
BuildRequires:  corosynclib-devel >= 3.1
BuildRequires:  glibc-static
BuildRequires:  json-devel
BuildRequires:  make
BuildRequires:  pam-devel
BuildRequires:  pkgconfig(libcurl) >= 7.76
BuildRequires:  pkgconfig(libmicrohttpd) >= 0.9.72
BuildRequires:  pkgconfig(libqb)
BuildRequires:  pkgconfig(libsystemd)
BuildRequires:  pkgconfig(libvirt)
BuildRequires:  pkgconfig(libxml-2.0)
BuildRequires:  pkgconfig(openssl) >= 3
BuildRequires:  pkgconfig(sqlite3)
BuildRequires:  protobuf-compiler >= 3.14
BuildRequires:  protobuf-lite-devel >= 3.14
BuildRequires:  scdoc

Requires:       corosync >= 3.1
Requires:       dbus
Requires:       firewalld-filesystem
Requires:       pam
Requires:       procps-ng
Requires(pre):  coreutils findutils grep
Requires(post): findutils grep systemd
Requires(preun): findutils systemd
Requires(postun): coreutils systemd
Recommends:     ca-certificates
Recommends:     resource-agents
Suggests:       duet-fence-virt
Suggests:       nftables
Suggests:       openssl

%description
Duet keeps an ordered group of services (a floating address, haproxy, anything
with an OCF agent or a systemd unit) running on one of two machines, recovers
what fails, and moves the group when a machine dies. Before it takes over from
a machine that it cannot reach, it powers that machine off and verifies it.

It runs on corosync and replaces Pacemaker, pcs and fence-virt; its command
line accepts the syntax of pcs. This package is for the two nodes.

%package pcs
Summary:        Names of Pacemaker's commands for Duet
BuildArch:      noarch
Requires:       duet = %{version}-%{release}
Requires(post): coreutils systemd
Requires(preun): systemd
Requires(postun): coreutils systemd
Conflicts:      pacemaker
Conflicts:      pacemaker-cli
Conflicts:      pcs

%description pcs
This package lets scripts that were written for Pacemaker call Duet as pcs,
crm_mon and Pacemaker's other commands. Its unit pcsd starts duet-admind, and
its unit pacemaker starts and stops the cluster.

%package fence-virt
Summary:        Names of fence-virt's commands for Duet
BuildArch:      noarch
Requires:       duet = %{version}-%{release}
Conflicts:      fence-virt

%description fence-virt
This package puts Duet's fence agents for virtual machines on the search path,
with their manual pages. The cluster uses these agents without it, too.

%package virtd
Summary:        Fence daemon for nodes that are libvirt domains
Requires:       firewalld-filesystem
Requires(post): systemd
Requires(preun): systemd

%description virtd
duet-virtd runs on the host of virtual machines. When a node of a cluster asks
for it and proves that it knows the key, it powers another node off or on
through libvirt and verifies the result. It speaks the protocol of fence-virt
and replaces fence_virtd. This package is for the host.

%prep
%setup -q

%build
%if %{undefined duet_build}
CXXFLAGS=-g1 cmake -B build
cmake --build build %{?_smp_mflags}
%endif

%install
DUET_FAMILY=rhel DESTDIR=%{buildroot} cmake --install %{?duet_build:"%{duet_build}" --strip}%{!?duet_build:build}
rpm/split-files %{buildroot}

%pre -f debian/refuse-older.sh
%{list_units} >%{known_units} 2>/dev/null || :

%post
systemd-sysusers duet.conf || :
systemd-tmpfiles --create duet.conf || :
# The presets decide only about new units, so that an upgrade keeps what the administrator has chosen.
new=$(%{list_units} | grep -vxFf %{known_units})
rm -f %{known_units}
[ -z "$new" ] || systemctl --no-reload --quiet preset $new || :
# corosync reads uidgid.d only when it starts.
corosync-cmapctl -s "uidgid.uid.$(id -u duet)" u8 1 >/dev/null 2>&1 || :
if [ -d /run/systemd/system ]; then
    systemctl daemon-reload || :
    [ "$1" -eq 1 ] || systemctl try-restart $(%{list_units}) || :
    for unit in $new; do
        [ "$(systemctl is-enabled "$unit")" != enabled ] || systemctl start "$unit" || :
    done
    if [ "$1" -gt 1 ] && systemctl --quiet is-active duetd.service; then
        systemctl reload duetd.service || :
    fi
fi

%preun
if [ "$1" -eq 0 ]; then
    if [ -d /run/systemd/system ]; then
        # First, because the executor has to stop the resources.
        echo "duet: leaving the cluster; resources move to the other node or stop"
        systemctl stop duetd.service || :
        systemctl stop duetd-leave.service || :
        systemctl stop $(%{list_units}) || :
    fi
    systemctl --no-reload --quiet disable duetd.service $(%{list_units}) || :
fi

%postun
# The gate ends with its generator, at a removal or a downgrade.
if [ ! -e /usr/lib/systemd/system-generators/duet-gate ]; then
    rm -f /etc/duet/gate
    [ ! -d /run/systemd/system ] || systemctl daemon-reload || :
fi
# The managed units get their own settings back, such as Restart=. None is started or enabled: the peer may run it.
if [ "$1" -eq 0 ] && [ -d /run/systemd/system ]; then
    for drop_in in /run/systemd/system/*.d/50-duet.conf; do
        [ -e "$drop_in" ] || continue
        rm -f "$drop_in"
        rmdir --ignore-fail-on-non-empty "$(dirname "$drop_in")" || :
    done
    rm -f /etc/systemd/system/keepalived.service.d/zz-duet-take-over.conf
    systemctl daemon-reload || :
fi

%pre pcs -f debian/refuse-older.sh

%pre fence-virt -f debian/refuse-older.sh

%post pcs -f debian/duet-pcs.postinst

%preun pcs
if [ "$1" -eq 0 ]; then
    [ ! -d /run/systemd/system ] || systemctl stop pcsd.service || :
    systemctl --no-reload --quiet disable pcsd.service || :
fi

%postun pcs -f debian/duet-pcs.postrm

%post virtd
systemd-sysusers duet-virtd.conf || :
systemd-tmpfiles --create duet-virtd.conf || :
if [ -d /run/systemd/system ]; then
    systemctl daemon-reload || :
    systemctl try-restart duet-virtd.service || :
fi

%preun virtd
if [ "$1" -eq 0 ]; then
    [ ! -d /run/systemd/system ] || systemctl stop duet-virtd.service || :
    systemctl --no-reload --quiet disable duet-virtd.service || :
fi

%files -f duet.files
%license LICENSE

%files pcs -f duet-pcs.files

%files fence-virt -f duet-fence-virt.files

%files virtd -f duet-virtd.files
%license LICENSE

%changelog
* Fri Jan 08 2027 Duet maintainers <maintainers@users.noreply.duet.example> - 0.7.0-1
- CHANGELOG.md in the sources lists the changes of each version.

* Fri Jan 08 2027 Duet maintainers <maintainers@users.noreply.duet.example> - 0.6.0-1
- CHANGELOG.md in the sources lists the changes of each version.

* Sat Jan 02 2027 Duet maintainers <maintainers@users.noreply.duet.example> - 0.5.0-1
- CHANGELOG.md in the sources lists the changes of each version.

* Thu Dec 31 2026 Duet maintainers <maintainers@users.noreply.duet.example> - 0.4.0-1
- CHANGELOG.md in the sources lists the changes of each version.

* Wed Dec 30 2026 Duet maintainers <maintainers@users.noreply.duet.example> - 0.3.0-1
- CHANGELOG.md in the sources lists the changes of each version.
