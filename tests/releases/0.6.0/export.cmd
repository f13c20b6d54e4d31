set -e; duet apply "$@" -f /dev/fd/3 3<<'END'
duet property set lone-start=true retry-failed-starts=true stonith-enabled=true
duet resource defaults update resource-stickiness=100
duet resource op defaults update timeout=45s
duet node attribute server1 rack=7 'room=Zürich 2'
duet node attribute server4 alone=once utilization.cpu=4 utilization.memory=2048
duet resource create VIP ocf:heartbeat:IPaddr2 cidr_netmask=24 ip=10.77.0.100 op monitor interval=30s op start interval=0s timeout=20s op stop interval=0s timeout=20s meta tag.front=1 tickle-clients=true --no-default-ops
duet resource create haproxy systemd:haproxy op monitor interval=60s op start interval=0s timeout=100s op stop interval=0s timeout=100s meta check-failures=4 check-kill-after=5s check-start-period=0s check-status=200-299 check-url=http://127.0.0.2/alive ready-files=hosts.map,hosts,haproxy.cfg ready-test=words tag.front=2 --no-default-ops
duet resource create app ocf:heartbeat:Dummy 'fake=two words' op monitor interval=20s on-fail=restart op start interval=0s timeout=20s op stop interval=0s timeout=20s op reload interval=0s timeout=20s op migrate_to interval=0s timeout=20s op migrate_from interval=0s timeout=20s meta allow-migrate=true failback-delay=45s failure-timeout=10min migration-threshold=3 readiness=false retry-failed-starts=false target-role=Stopped utilization.cpu=2 --no-default-ops
duet resource create stuck ocf:heartbeat:Dummy op stop interval=0s on-fail=block op start interval=0s timeout=20s op monitor interval=10s timeout=20s op reload interval=0s timeout=20s op migrate_to interval=0s timeout=20s op migrate_from interval=0s timeout=20s meta target-role=Stopped --no-default-ops
duet resource create state ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted op start interval=0s timeout=20s op stop interval=0s timeout=20s op promote interval=0s timeout=20s op demote interval=0s timeout=20s --no-default-ops
duet resource create everywhere ocf:heartbeat:Dummy op start interval=0s timeout=20s op stop interval=0s timeout=20s op monitor interval=10s timeout=20s op reload interval=0s timeout=20s op migrate_to interval=0s timeout=20s op migrate_from interval=0s timeout=20s --no-default-ops
duet resource create one ocf:heartbeat:Dummy op start interval=0s timeout=20s op stop interval=0s timeout=20s op monitor interval=10s timeout=20s op reload interval=0s timeout=20s op migrate_to interval=0s timeout=20s op migrate_from interval=0s timeout=20s --no-default-ops
duet resource create two ocf:heartbeat:Dummy op start interval=0s timeout=20s op stop interval=0s timeout=20s op monitor interval=10s timeout=20s op reload interval=0s timeout=20s op migrate_to interval=0s timeout=20s op migrate_from interval=0s timeout=20s --no-default-ops
duet resource create edge ocf:duet:IPaddr2 cidr_netmask=24 ip=10.77.0.101 op monitor interval=30s op start interval=0s timeout=20s op stop interval=0s timeout=20s --no-default-ops
duet resource create note ocf:heartbeat:Dummy 'fake=it'\''s #1 of two' op start interval=0s timeout=20s op stop interval=0s timeout=20s op monitor interval=10s timeout=20s op reload interval=0s timeout=20s op migrate_to interval=0s timeout=20s op migrate_from interval=0s timeout=20s --no-default-ops
duet resource group add hagroup VIP haproxy
duet resource group add apart one two
duet resource meta apart members-ordered=false ordered=false
duet resource group add filed note
duet resource clone state state-clone notify=true promotable=true --no-default-ops
duet resource clone everywhere everywhere-clone interleave=true --no-default-ops
duet stonith create vmfence fence_xvm notice=yes 'pcmk_host_map=server1:Node1;server4:Node4' op monitor interval=30s
duet stonith create ipmi-server1 fence_ipmilan cipher=3 ip=10.77.0.1 ipport=6231 lanplus=1 password=- pcmk_host_list=server1 username=fencer op monitor interval=60s
duet stonith create disk fence_sbd devices=/dev/disk/by-id/a,/dev/disk/by-id/b op monitor interval=60s meta target-role=Stopped
duet stonith level add 1 server1 vmfence
duet stonith level add 2 server1 ipmi-server1
duet constraint location add location-app-server4-500 app server4 500
duet constraint location add cli-ban-stuck-on-server1 stuck server1 -INFINITY
duet constraint location add location-edge-server4-200 edge server4 200
duet constraint location app rule id=location-app score=-200 'pingd lt 1 or not_defined pingd'
duet constraint order start hagroup then start app kind=Optional symmetrical=false id=order-hagroup-app-optional
duet constraint order promote state-clone then start app kind=Optional symmetrical=true id=order-state-clone-app-optional
duet constraint order start hagroup then start filed kind=Optional symmetrical=true id=filed-last
duet constraint colocation add app with hagroup 50 id=colocation-app-hagroup-50
duet constraint colocation add app with state-clone 20 id=colocation-app-state-clone-20 with-rsc-role=Promoted
duet alert create path=/usr/bin/true id=log options level=info meta timeout=15s
duet alert recipient add log value=ops@example.org id=log-recipient meta summary=true
duet alert create type=webhook id=ops options format=slack secret=- 'url=http://127.0.0.1:9/<hidden>'
duet resource meta edge requires=nothing starts-unfenced=true
END
