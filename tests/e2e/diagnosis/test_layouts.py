# SPDX-License-Identifier: Apache-2.0
"""Health, doctor and the dry run of a roll-out judge each of server_layouts.py as a real start does.
The layouts are valid and broken ones of haproxy, nginx and Apache. `resource create` judges them too."""

from diagnosis.server_layouts import APACHE, HAPROXY, NGINX
from harness.runner import expect
from lab.settings import VIP

PREPARE = """systemctl disable --now nginx; mkdir /srv/tls; cd /srv/tls; umask 077
for name in a b; do
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a -keyout $name.key -out $name.crt
done; cat a.crt a.key >a.pem"""
# What a test might write. server4's instance of a clone gets no request.
FILES = "find /srv/case /var/lib/nginx /var/log/nginx /run/nginx.pid /run/site -printf '%p %u %s %C@\\n'; true"


def _edit(c, node, server, script):
    """Runs a layout's script on the server's original files."""
    c.sh(node, rf"""set -e; U={server.unit} F={server.file}; D=/run/systemd/system/$U.service.d
        add() {{ printf '%s\n' "$@" >>$F; }}
        unit() {{ mkdir -p $D; printf '%s\n' [Service] "$@" >>$D/case.conf; }}
        [ -d /root/$U ] || {{ cd /etc/$U; {server.setup}
            cp -a /etc/$U /root; cp $F /root/original; }}
        had_lines=$(find $D -name case.conf -print -delete 2>/dev/null || true)
        rm -rf /etc/$U /srv/case /etc/default/haproxy; cp -a /root/$U /etc; mkdir /srv/case; cd /etc/$U
        {script}
        if [ -n "$had_lines" ] || [ -e $D/case.conf ]; then systemctl daemon-reload; fi""")


def _starts(c, server, as_agent):
    """Whether the server starts and answers on the node with the floating address, outside the cluster."""
    start, stop = f"systemctl start {server.unit}", f"systemctl stop {server.unit}; systemctl reset-failed"
    if as_agent:
        name, *parameters = server.agent.split()
        variables = " ".join(f"OCF_RESKEY_{one}" for one in ("CRM_meta_timeout=20000", *parameters))
        agent = (f"OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=web {variables} timeout 20 "
                 f"/usr/lib/ocf/resource.d/heartbeat/{name}")
        start, stop = f"{agent} start", f"{agent} stop"
    return c.sh("server1", f"{{ {start} && curl -m 9 http://127.0.0.1:8081/; code=$?; {stop}; }} >/dev/null 2>&1; "
                           "echo $code") == "0"


def _doctor(c):
    """What doctor says once both nodes have renewed their readiness, for which it waits only a few seconds."""
    for _ in range(5):
        said = " ".join(c.duet("server1", "doctor service config", check=False).stdout.split())
        if "has not finished examining" not in said:
            break
    return said


def _verdicts(c, server, script):
    """{who: verdict}, and what they said. The dry run gets the edited file as a draft, before that is in its place."""
    for node in c.nodes:
        _edit(c, node, server, script + "\ncp $F /root/draft; cp /root/original $F")
    before = c.sh("server4", FILES)
    tried = c.duet("server1", "rollout site /root/draft --dry-run", check=False)
    for node in c.nodes:
        c.sh(node, f"cp /root/draft {server.file}")
    doctor = _doctor(c)
    said = tried.stdout + tried.stderr

    def verdict(has_failed, is_untested):
        return "failed" if has_failed else "untested" if is_untested else "passed"
    verdicts = {"dry run": verdict(tried.returncode not in (0, 107), "not tested" in said),
                "doctor": verdict("would not start" in doctor or f"not ready for {server.unit}" in doctor,
                                  "not tested" in doctor)}
    for node in c.status()["nodes"]:
        verdicts[node["name"]] = verdict(node["unready"], "untested" in node)
    expect(c.sh("server4", FILES) == before, f"{script}: a test has changed\n{before}\nto\n{c.sh('server4', FILES)}")
    return verdicts, f"{said}{doctor}"


def _disagreements(c, server, form):
    layouts = server.layouts if form == "agent" else {**server.layouts, **server.unit_layouts}
    for name, ((starts, _), script) in layouts.items() if form != "clone" else ():
        _edit(c, "server1", server, script)
        if _starts(c, server, form == "agent") != starts:
            yield f"{form}, {name}: a real start {'fails' if starts else 'succeeds'}"
    for node in c.nodes:
        _edit(c, node, server, "echo \"file site $F replaceable\" >/etc/duet/readiness.conf")
        if form == "agent":
            c.sh(node, f"echo 'reload site /usr/bin/pkill -HUP -o {server.unit}' >>/etc/duet/readiness.conf")
    agent = f"ocf:heartbeat:{server.agent}" if form == "agent" else f"systemd:{server.unit}"
    # The agents' monitors read the configuration, so they would restart the server.
    # The checker of the traces knows haproxy's processes by the resource of that name.
    c.duet("server1", f"resource create {server.unit} {agent} op monitor interval=1h meta ready-files=site "
                      f"check-url=tcp://127.0.0.1:8081 {'clone' if form == 'clone' else '--group site'} --wait=60")
    try:
        for name, ((_, wanted), script) in layouts.items():
            verdicts, said = _verdicts(c, server, script)
            if set(verdicts.values()) != {wanted}:
                yield f"{form}, {name}: {verdicts}, not {wanted}: {said}"
    finally:
        for node in c.nodes:
            _edit(c, node, server, "")
        c.duet("server1", f"resource delete {server.unit}")


def _judge(c, server):
    c.pair()
    for node in c.nodes:
        c.sh(node, PREPARE)
    c.duet("server1", "stonith create vmfence fence_xvm 'pcmk_host_map=server1:Node1;server4:Node4'")
    c.duet("server1", f"resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} --group site")
    c.duet("server1", "constraint location site prefers server1")
    c.wait_started("VIP", "server1")
    wrong = [line for form in ("unit", "clone", "agent") if form != "agent" or server.agent
             for line in _disagreements(c, server, form)]
    for name, ((_, wanted), script) in {**server.layouts, **server.unit_layouts}.items():
        if server is HAPROXY and name == "foreign address":
            continue  # the address may become a resource next
        _edit(c, "server4", server, script)
        done = c.duet("server1", f"resource create web systemd:{server.unit} --dry-run", check=False)
        may_refuse = server is HAPROXY and wanted == "failed"
        if ("would not start on server4" in done.stderr) != (wanted == "failed") or done.returncode and not may_refuse:
            wrong.append(f"new resource, {name}: exit code {done.returncode}, {done.stderr}")
    expect(not wrong, "\n".join(wrong))


def test_haproxy(c):
    """No valid layout of haproxy is called broken, all who examine one agree, and no test leaves a trace."""
    _judge(c, HAPROXY)


def test_nginx(c):
    """The same for nginx, which also has an agent."""
    _judge(c, NGINX)


def test_apache(c):
    """The same for Apache, which also has an agent."""
    _judge(c, APACHE)


for _test in (test_haproxy, test_nginx, test_apache):
    _test.fresh = _test.slow = True
    _test.recipe = "web"
