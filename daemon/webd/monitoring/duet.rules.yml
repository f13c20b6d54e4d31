# SPDX-License-Identifier: Apache-2.0
# Prometheus alert rules for Duet. Scrape duet-webd on both nodes in a job named "duet". Both nodes report the whole
# cluster, so most alerts fire once for each; let Alertmanager group them by alert name.
groups:
  - name: duet
    rules:
      - alert: DuetTargetDown
        expr: up{job="duet"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "duet-webd on {{ $labels.instance }} cannot be scraped"
          description: "The node is down, or its duet-webd is. Run: systemctl status duet-webd"

      - alert: DuetStateUnknown
        expr: duet_health{state="unknown"} == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot tell what is running"
          description: "A daemon is down, the node has not joined, or its lost peer is not fenced. Run: duet status"

      - alert: DuetResourceDown
        expr: duet_resource_down == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.resource }} should run and does not"
          description: "Run: duet why {{ $labels.resource }}"

      - alert: DuetHealthDown
        # What DuetResourceDown does not cover, such as a resource that is active on both nodes.
        expr: duet_health{state="down"} == 1 unless on (job, instance) duet_resource_down == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} reports the cluster as DOWN"
          description: "Run: duet why health"

      - alert: DuetHealthWarning
        expr: duet_health{state="warning"} == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has reported WARNING for 30 minutes"
          description: "The next failure may not be covered. Run: duet why health"

      - alert: DuetNodeOffline
        expr: ha_cluster_pacemaker_nodes{status="online"} == 0 and on (job, instance) duet_up
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} is offline, so no failover is possible"
          description: "Run: duet why {{ $labels.node }}"

      - alert: DuetNodeUnclean
        expr: ha_cluster_pacemaker_nodes{status="unclean"} == 1 and on (job, instance) duet_up
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} is unreachable and has not been fenced"
          description: "Its resources start nowhere else until it is. Run: duet why {{ $labels.node }}"

      - alert: DuetFailover
        # Not increase(): this also reports a failover that the node's duet-webd did not see.
        expr: time() - duet_last_failover_timestamp_seconds < 15 * 60
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} reports a failover in the last 15 minutes"
          description: "Run: duet events"

      - alert: DuetFenceDeviceUnhealthy
        expr: duet_fence_device_healthy == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Fence device {{ $labels.device }} does not work, so a failover may be blocked"
          description: "Run: duet why {{ $labels.device }}"

      - alert: DuetFenceProofOld
        # Raise the limit if the device's monitor interval is longer than an hour.
        expr: duet_fence_check_age_seconds > 2 * 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Fence device {{ $labels.device }} has not been checked for two hours"
          description: "Run: duet stonith config {{ $labels.device }}"

      - alert: DuetFencingDisabled
        expr: ha_cluster_pacemaker_stonith_enabled == 0 and on (job, instance) duet_up
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Fencing is disabled, so both nodes may run the same resource"
          description: "Run: duet property set stonith-enabled=true"

      - alert: DuetLinkDown
        # Only while the other node is a member: otherwise all links are down, and DuetNodeOffline says why.
        expr: >-
          ha_cluster_corosync_rings == 0
          and on (job, instance) ha_cluster_corosync_member_votes{local="false"}
          and on (job, instance) duet_up
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Link {{ $labels.number }} of {{ $labels.instance }} is down"
          description: "Run: corosync-cfgtool -s"

      - alert: DuetResourceFailed
        expr: ha_cluster_pacemaker_fail_count > 0 and on (job, instance) duet_up
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.resource }} has failed on {{ $labels.node }}"
          description: "Find the cause, then run: duet resource cleanup {{ $labels.resource }}"
