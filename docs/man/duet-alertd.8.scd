duet-alertd(8) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the daemon that delivers alerts.

# NAME

duet-alertd - deliver the alerts of a Duet cluster

# SYNOPSIS

*/usr/sbin/duet-alertd* [--help | --version]

# DESCRIPTION

*duet-alertd* follows the events and the health of the cluster, and delivers them to the alerts that *duet alert* has
configured. systemd starts it when it is needed, and it exits while no alert is configured. *duetd*(8) never waits for
it. A delivery that fails is a warning in *duet status* on both nodes.

Alert agents run as the user duet-alert, in _duet-alert-runner.service_. They get the variables of Pacemaker 2.1.5
(*CRM_alert_kind*, *CRM_alert_desc* and so on) and the alert's options. An agent that has failed is not run again for
the same notification.

A webhook gets an HTTP POST with a JSON body. It is retried after 1 s, 2 s and so on, up to every 5 minutes. Each
recipient has a queue of 500 notifications, which survives a restart.

*duet-alerts*(7) has the variables, the JSON, and which node sends what.

# META OPTIONS

*timeout*=_TIME_
	An agent or request that takes longer is ended. The default is 30s, and the limit 1h.

*summary*=true
	Send one notification for a whole failover or recovery.

*kinds*=_LIST_
	Any of node, fencing, resource, health and attribute, separated by commas. The default is all but attribute.

*timestamp-format*=_FORMAT_
	Of *CRM_alert_timestamp*, as in *date*(1). The default is %H:%M:%S.%06N.

*enabled*=false
	Send nothing, and discard the queue.

# WEBHOOK OPTIONS

*url*=_URL_
	Where to post. With https, the certificate and the host name are always verified.

*secret*=@_FILE_
	Sign the body with HMAC-SHA256, in the header X-Duet-Signature.

*token*=@_FILE_
	Send it as a bearer token, in the header Authorization. It needs https, unless the host is _localhost_ or a loopback
	address. So does a URL with a parameter such as _token_, _key_ or _sig_.

*format*=duet|slack|teams|alertmanager
	The payload that the receiver expects. The default is duet.

*ca-file*=_PATH_
	Trust these certificate authorities instead of the system's.

# FILES

_/var/lib/duet-alertd/state.json_
	The queues, the position in the events, and the alerts with their secrets. Owner duet-alertd, mode 0600.

_/var/log/duet-alertd/private.log_
	Why an alert has failed, with the words of its agent or receiver. The journal gets the line without them.

_/var/lib/duet-alert_
	The home and working directory of alert agents.

_/etc/default/duet-alertd_, _/etc/sysconfig/duet-alertd_
	Optional; sets *https_proxy*, *http_proxy*, *all_proxy* and *no_proxy* for webhooks, in small letters or capitals.

# SEE ALSO

*duet*(8), *duet-config*(8), *duetd*(8)
