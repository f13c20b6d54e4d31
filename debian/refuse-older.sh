# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
# Runs before a node's Debian or RPM package is unpacked, so it can ask only the programs that are installed already.
# If they do not answer in time, the package installs: duetd then refuses the older node's join.
duet_refuse() {
    echo "Error: $1, and this version of duet cannot run beside it." >&2
    echo "Fix: upgrade to 0.6.0 first, on both nodes. Or run 'duet cluster stop --all', and install again." >&2
    exit 1
}

if command -v duet >/dev/null; then
    duet_too_old='0\.[0-5]\.[0-9]*'
    case $(systemctl is-active duetd.service 2>/dev/null) in
    active | activating | deactivating | reloading)
        if duet --version | grep -q " $duet_too_old"; then
            duet_refuse "this node runs the cluster with $(duet --version)"
        fi
        duet_peer=$(timeout 5 duet status 2>/dev/null |
            grep -o "[^ ]* runs an older version of duet ($duet_too_old)" | head -n 1)
        [ -z "$duet_peer" ] || duet_refuse "$duet_peer"
        ;;
    *)
        # Without a duetd here, the older programs cannot tell whether the other node runs the cluster.
        if [ "$(timeout 5 duet pcsd status --full 2>/dev/null | grep -c "version: $duet_too_old")" -gt 1 ]; then
            echo "Note: the other node has duet before 0.6.0 too. Upgrade it before you start the cluster here." >&2
        fi
        ;;
    esac
fi
