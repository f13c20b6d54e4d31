duet-webd(8) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the daemon for the status page and the metrics.

# NAME

duet-webd - status page and Prometheus metrics of a Duet cluster

# SYNOPSIS

*systemctl enable --now duet-webd*

*/usr/sbin/duet-webd* [_options_]

# DESCRIPTION

*duet-webd* serves the state of the cluster over HTTP, as this node sees it. Run it on both nodes, because a node that
has failed cannot report. It keeps answering while the cluster is down.

It runs as user _duet-web_ without capabilities and uses the read-only socket of *duetd*(8), so it can change nothing
and sees no secret.

# PATHS

*/*
	The status page. It updates itself within a second, and is marked as stale if the node or its duetd stops answering.

*/metrics*
	Metrics for Prometheus: those of ha\_cluster\_exporter, and Duet's own.

*/healthz*
	The line of *duet status --check*. The HTTP status is 200 if the health is OK or WARNING, and 503 otherwise.

*/api/status*, */api/events*
	A reader's output of *duet status* and *duet events* with *--output-format=json*. Without duetd, 503 and an error in JSON.

# ACCESS

By default the daemon listens on 127.0.0.1:9664, where every local user can read the status. It answers only requests
for _localhost_, a numeric address or a name given with *--allow-host*, so that a foreign web page cannot reach it by DNS
rebinding.

Any other address needs TLS and a token. Clients send the token as a bearer token, or as the password of basic
authentication with any user name; a browser prompts for it. With a token, every path needs it, and any host name is
accepted unless *--allow-host* is given.

# OPTIONS

Set options for the service in *DUET_WEBD_OPTIONS* in _/etc/default/duet-webd_ or
_/etc/sysconfig/duet-webd_. The files are read once, so restart the
service after you renew the certificate or change the token. The key and the token are refused if all users have access
to them.

*--listen* _ADDRESS_[:_PORT_]
	Listen on this numeric address, such as 0.0.0.0 or [::]:9664. It may be a floating address that the node does not
	have yet.

*--tls-cert* _FILE_, *--tls-key* _FILE_
	Serve HTTPS (TLS 1.2 and 1.3) with this certificate chain and unencrypted private key, both in PEM format.

*--token-file* _FILE_
	Require the token in this file: one line of at least 16 ASCII characters.

*--allow-host* _NAME_
	Answer requests for this host name too, for example behind a reverse proxy. May be given more than once.

*--socket* _PATH_
	Read-only socket of duetd. Default: _/run/duet/duetd-read.sock_.

*-f*, *--foreground*
	Log to standard error instead of the system log.

*-d*, *--debug*
	Also log the errors of single clients.

*-h*, *--help*; *--version*
	Show help; show the version.

# EXAMPLE

To serve all addresses, put a certificate and its key into _/etc/duet-webd_, then:

```
cd /etc/duet-webd
(umask 027; openssl rand -hex 24 >token)
chown root:duet-web key.pem token
chmod 640 key.pem token
cat >/etc/default/duet-webd <<END
DUET_WEBD_OPTIONS="--listen [::] --token-file $PWD/token
  --tls-cert $PWD/cert.pem --tls-key $PWD/key.pem"
END
systemctl restart duet-webd
```

# EXIT STATUS

*0*
	Exited on request.

*1*
	The address cannot be used. systemd restarts the daemon.

*64*, *78*
	Invalid options; a certificate, key or token that cannot be used. systemd does not restart the daemon.

# FILES

_/usr/share/duet/monitoring_
	Alert rules for Prometheus and a dashboard for Grafana.

_/usr/share/doc/duet/guides/monitoring.md_
	How to configure Prometheus. *duet-metrics*(7) lists the metrics.

# SEE ALSO

*duet*(8), *duetd*(8)
