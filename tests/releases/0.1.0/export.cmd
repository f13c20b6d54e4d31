duet property set stonith-enabled=true
duet resource defaults update resource-stickiness=100
duet resource op defaults update timeout=45s
duet node attribute server1 rack=7 'room=Zürich 2'
duet node attribute server4 alone=once utilization.cpu=4 utilization.memory=2048
duet resource create VIP ocf:heartbeat:IPaddr2 cidr_netmask=24 ip=10.77.0.100 op monitor interval=30s op start interval=0s timeout=20s op stop interval=0s timeout=20s --no-default-ops
duet resource create haproxy systemd:haproxy op monitor interval=60s op start interval=0s timeout=100s op stop interval=0s timeout=100s --no-default-ops
duet resource create app ocf:heartbeat:Dummy 'fake=two words' op monitor interval=20s on-fail=restart op start interval=0s timeout=20s op stop interval=0s timeout=20s meta failure-timeout=10min migration-threshold=3 target-role=Stopped utilization.cpu=2 --no-default-ops
duet resource create stuck ocf:heartbeat:Dummy op stop interval=0s on-fail=block op start interval=0s timeout=20s op monitor interval=10s timeout=20s meta target-role=Stopped --no-default-ops
duet resource group add hagroup VIP haproxy
duet stonith create vmfence fence_xvm notice=yes 'pcmk_host_map=server1:Node1;server4:Node4' op monitor interval=30s
duet stonith level add 1 server1 vmfence
duet constraint location add location-app-server4-500 app server4 500
duet constraint location add cli-ban-stuck-on-server1 stuck server1 -INFINITY
duet constraint order start hagroup then start app kind=Optional symmetrical=false id=order-hagroup-app-optional
duet constraint colocation add app with hagroup 50 id=colocation-app-hagroup-50
