# SPDX-License-Identifier: Apache-2.0
"""Layouts and edits of haproxy, nginx and Apache, for test_layouts.py. Each is a shell script that runs in the
server's folder below /etc. `add LINE...` appends to the listed file $F, and `unit LINE...` to the unit's [Service].
/srv/tls has a.crt with a.key, both in a.pem, and b.key of another certificate. /srv/case is empty."""

from collections import namedtuple

from lab.settings import VIP

# (whether a start succeeds, Duet's verdict)
VALID, BROKEN = (True, "passed"), (False, "failed")
UNTESTED, ONLY_A_START_SHOWS = (True, "untested"), (False, "passed")  # duet-readiness(7) lists both kinds

Server = namedtuple("Server", "unit file setup agent layouts unit_layouts")

HAPROXY = Server("haproxy", "/etc/haproxy/haproxy.cfg", r"""
    printf '%s\n' defaults 'mode http' 'timeout client 9s' 'timeout server 9s' 'timeout connect 9s' \
        'listen main' 'bind :8081' >$F""", None, {
    "certificate": (VALID, "add 'bind :8443 ssl crt /srv/tls/a.pem'"),
    "floating address": (VALID, f"add 'bind {VIP}:8082'"),
    "program section": (VALID, "add 'program helper' 'command /bin/sleep 999'"),
    "disabled front end": (VALID, "add 'listen old' 'bind 10.77.0.222:8082' disabled"),
    "typing error": (BROKEN, "add 'blance roundrobin'"),
    "missing back end": (BROKEN, "add 'default_backend app'"),
    "missing map": (BROKEN, "add 'http-request deny if { src -f /etc/haproxy/blocked.lst }'"),
    "wrong key": (BROKEN, "cat /srv/tls/a.crt /srv/tls/b.key >x.pem; add \"bind :8443 ssl crt $PWD/x.pem\""),
    "foreign address": (BROKEN, "add 'bind 10.77.0.222:8082'"),
    "socket in a missing folder": (ONLY_A_START_SHOWS, "add global 'stats socket /srv/case/no/admin.sock'"),
}, {
    "conf.d, on a continued line": (VALID, r"""mkdir conf.d; echo 'backend app' >conf.d/a.cfg; add 'default_backend app'
        printf '%s\n' 'EXTRAOPTS="-S /run/haproxy-master.sock \' ' -f /etc/haproxy/conf.d"' >/etc/default/haproxy"""),
    "error in conf.d": (BROKEN, """mkdir conf.d; echo 'bakend app' >conf.d/a.cfg
        echo 'EXTRAOPTS=-f /etc/haproxy/conf.d' >/etc/default/haproxy"""),
    "variable": (VALID, "unit Environment=PORT=8082; add 'bind \":${PORT}\"'"),
    "unresolved server with -dr": (VALID, "add 'server a gone.invalid:80'; echo EXTRAOPTS=-dr >/etc/default/haproxy"),
    "relative path": (VALID, "unit WorkingDirectory=/srv/tls; add 'bind :8443 ssl crt a.pem'"),
    "bound folder": (VALID, "unit BindReadOnlyPaths=/srv/tls:/srv/case/t; add 'bind :8443 ssl crt /srv/case/t/a.pem'"),
    "own user": (VALID, "unit User=haproxy ExecStart= \"ExecStart=/usr/sbin/haproxy -Ws -f $F\""),
    "key that its user cannot read": (BROKEN, """unit User=haproxy ExecStart= "ExecStart=/usr/sbin/haproxy -Ws -f $F"
        add 'bind :8443 ssl crt /srv/tls/a.pem'"""),
    "file from ExecStartPre": (UNTESTED, """unit 'ExecStartPre=/bin/cp /srv/tls/a.pem /srv/case'
        add 'bind :8443 ssl crt /srv/case/a.pem'"""),
    "file from a helper unit": (UNTESTED, """unit [Unit] Wants=made.service After=made.service
        printf '%s\\n' [Service] Type=oneshot 'ExecStart=/bin/cp /srv/tls/a.pem /srv/case' >$D/../made.service
        add 'bind :8443 ssl crt /srv/case/a.pem'"""),
    "systemd's variable": (VALID, """add 'bind :8443 ssl crt "${STATE_DIRECTORY}/a.pem"'
        install -D /srv/tls/a.pem /var/lib/case/a.pem; unit StateDirectory=case"""),
    "wrapper": (UNTESTED, r"""printf '#!/bin/sh\ntouch /srv/case/ran; exec /usr/sbin/haproxy "$@"\n' >haproxy
        chmod 755 haproxy; unit ExecStart= "ExecStart=$PWD/haproxy -Ws -f $F" """),
})

_NGINX_TLS = "add 'server {{ listen 8443 ssl; ssl_certificate /srv/tls/a.crt; ssl_certificate_key /srv/tls/{}; }}'"
NGINX = Server("nginx", "/etc/nginx/sites-available/default", "echo 'server { listen 8081; }' >$F", "nginx", {
    "certificate": (VALID, _NGINX_TLS.format("a.key")),
    "floating address": (VALID, f"add 'server {{ listen {VIP}:8082; }}'"),
    "new log, cache and socket": (VALID, """mkdir /srv/case/logs; echo old >/srv/case/logs/errors
        add 'proxy_cache_path /srv/case/cache keys_zone=c:1m;' \\
        'server { listen unix:/srv/case/sock; access_log /srv/case/logs/a.log; error_log /srv/case/logs/errors; }'"""),
    "socket without unix:": (BROKEN, "add 'server { listen 8082; location / { fastcgi_pass /run/php/fpm.sock; } }'"),
    "wrong key": (BROKEN, _NGINX_TLS.format("b.key")),
    "log in a missing folder": (BROKEN, "add 'access_log /srv/case/no/a.log;'"),
    "dangling site": (BROKEN, "ln -s ../sites-available/gone sites-enabled"),
    "foreign address": (BROKEN, "add 'server { listen 10.77.0.222:8082; }'"),
}, {
    "daemon, as in the unit's -g": (BROKEN, "echo 'daemon on;' >>nginx.conf"),
    "RuntimeDirectory": (VALID, "unit RuntimeDirectory=site; add 'access_log /run/site/a.log;'"),
})

_APACHE_TLS = """add 'LoadModule ssl_module /usr/lib/apache2/modules/mod_ssl.so' '<VirtualHost *:8443>' \\
    'SSLEngine on' 'SSLCertificateFile /srv/tls/a.crt' 'SSLCertificateKeyFile /srv/tls/{}' '</VirtualHost>'"""
APACHE = Server("apache2", "/etc/apache2/apache2.conf", """echo 'Listen 8081' >ports.conf
    add 'ServerName localhost'""", "apache statusurl=http://127.0.0.1:8081/server-status", {
    "certificate": (VALID, _APACHE_TLS.format("a.key")),
    "variable of envvars": (VALID, "echo 'export LIMIT=9' >>envvars; add 'Timeout ${LIMIT}'"),
    "missing document root": (VALID, "add '<VirtualHost *:8082>' 'DocumentRoot /srv/case/no' '</VirtualHost>'"),
    "module not enabled": (BROKEN, "add 'RewriteEngine on'"),
    "open section in a site": (BROKEN, "echo '<VirtualHost *:80>' >sites-enabled/a.conf"),
    "missing key": (BROKEN, _APACHE_TLS.format("c.key")),
    "log in a missing folder": (BROKEN, "add 'CustomLog /srv/case/no/a.log common'"),
    "wrong key": (ONLY_A_START_SHOWS, _APACHE_TLS.format("b.key")),
    "foreign address": (ONLY_A_START_SHOWS, "add 'Listen 10.77.0.222:8082'"),
}, {
    "error that the unit's -D selects": (BROKEN, """add '<IfDefine SITE>' Lisen '</IfDefine>'
        unit ExecStart= 'ExecStart=/usr/sbin/apachectl -DSITE -k start'"""),
})
