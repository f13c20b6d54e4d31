# SPDX-License-Identifier: Apache-2.0
# For `promtool test rules`: each alert is silent in one minute and fires in the adjacent one. Instance b, where there
# is one, has a similar state for which the alert must not fire.
rule_files:
  - ../../../daemon/webd/monitoring/duet.rules.yml
tests:
  - interval: 1m
    input_series:
      - series: 'up{job="duet", instance="a"}'
        values: 1 0x60
      - series: 'up{job="other", instance="b"}'
        values: 0x60
    alert_rule_test:
      - {alertname: DuetTargetDown, eval_time: 2m}
      - alertname: DuetTargetDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: duet, instance: a, severity: warning}
            exp_annotations:
              summary: "duet-webd on a cannot be scraped"
              description: "The node is down, or its duet-webd is. Run: systemctl status duet-webd"

  - interval: 1m
    input_series:
      - series: 'duet_health{job="duet", instance="a", state="unknown"}'
        values: 0 1x60
    alert_rule_test:
      - {alertname: DuetStateUnknown, eval_time: 2m}
      - alertname: DuetStateUnknown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: duet, instance: a, state: unknown, severity: critical}
            exp_annotations:
              summary: "a cannot tell what is running"
              description: "A daemon is down, the node has not joined, or its lost peer is not fenced. Run: duet status"

  - interval: 1m
    input_series:
      - series: 'duet_resource_down{job="duet", instance="a", resource="VIP"}'
        values: 0 1x60
      - series: 'duet_resource_down{job="duet", instance="a", resource="db"}'
        values: 0x60
    alert_rule_test:
      - {alertname: DuetResourceDown, eval_time: 1m}
      - alertname: DuetResourceDown
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: duet, instance: a, resource: VIP, severity: critical}
            exp_annotations:
              summary: "VIP should run and does not"
              description: "Run: duet why VIP"

  - interval: 1m
    input_series:
      - series: 'duet_health{job="duet", instance="a", state="down"}'
        values: 0 1x60
      - series: 'duet_health{job="duet", instance="b", state="down"}'
        values: 0 1x60
      - series: 'duet_resource_down{job="duet", instance="b", resource="VIP"}'
        values: 0 1x60
    alert_rule_test:
      - {alertname: DuetHealthDown, eval_time: 1m}
      - alertname: DuetHealthDown
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: duet, instance: a, state: down, severity: critical}
            exp_annotations:
              summary: "a reports the cluster as DOWN"
              description: "Run: duet why health"

  - interval: 1m
    input_series:
      - series: 'duet_health{job="duet", instance="a", state="warning"}'
        values: 0 1x60
    alert_rule_test:
      - {alertname: DuetHealthWarning, eval_time: 30m}
      - alertname: DuetHealthWarning
        eval_time: 31m
        exp_alerts:
          - exp_labels: {job: duet, instance: a, state: warning, severity: warning}
            exp_annotations:
              summary: "a has reported WARNING for 30 minutes"
              description: "The next failure may not be covered. Run: duet why health"

  - interval: 1m
    input_series:
      - series: 'duet_up{job="duet", instance="a"}'
        values: 1x60
      - series: 'ha_cluster_pacemaker_nodes{job="duet", instance="a", node="n1", status="online"}'
        values: 1 0x60
      - series: 'ha_cluster_pacemaker_nodes{job="duet", instance="b", node="pacemaker1", status="online"}'
        values: 0x60
    alert_rule_test:
      - {alertname: DuetNodeOffline, eval_time: 5m}
      - alertname: DuetNodeOffline
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: duet, instance: a, node: n1, status: online, severity: warning}
            exp_annotations:
              summary: "n1 is offline, so no failover is possible"
              description: "Run: duet why n1"

  - interval: 1m
    input_series:
      - series: 'duet_up{job="duet", instance="a"}'
        values: 1x60
      - series: 'ha_cluster_pacemaker_nodes{job="duet", instance="a", node="n1", status="unclean"}'
        values: 0 1x60
    alert_rule_test:
      - {alertname: DuetNodeUnclean, eval_time: 1m}
      - alertname: DuetNodeUnclean
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: duet, instance: a, node: n1, status: unclean, severity: critical}
            exp_annotations:
              summary: "n1 is unreachable and has not been fenced"
              description: "Its resources start nowhere else until it is. Run: duet why n1"

  - interval: 1m
    input_series:
      - series: 'duet_last_failover_timestamp_seconds{job="duet", instance="a"}'
        values: _ 55x60
    alert_rule_test:
      - {alertname: DuetFailover, eval_time: 16m}
      - alertname: DuetFailover
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: duet, instance: a, severity: warning}
            exp_annotations:
              summary: "a reports a failover in the last 15 minutes"
              description: "Run: duet events"

  - interval: 1m
    input_series:
      - series: 'duet_fence_device_healthy{job="duet", instance="a", device="bmc"}'
        values: 1 0x60
    alert_rule_test:
      - {alertname: DuetFenceDeviceUnhealthy, eval_time: 5m}
      - alertname: DuetFenceDeviceUnhealthy
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: duet, instance: a, device: bmc, severity: critical}
            exp_annotations:
              summary: "Fence device bmc does not work, so a failover may be blocked"
              description: "Run: duet why bmc"

  - interval: 1m
    input_series:
      - series: 'duet_fence_check_age_seconds{job="duet", instance="a", device="bmc"}'
        values: 7200+60x60
    alert_rule_test:
      - {alertname: DuetFenceProofOld, eval_time: 5m}
      - alertname: DuetFenceProofOld
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: duet, instance: a, device: bmc, severity: warning}
            exp_annotations:
              summary: "Fence device bmc has not been checked for two hours"
              description: "Run: duet stonith config bmc"

  - interval: 1m
    input_series:
      - series: 'duet_up{job="duet", instance="a"}'
        values: 1x60
      - series: 'ha_cluster_pacemaker_stonith_enabled{job="duet", instance="a"}'
        values: 1 0x60
    alert_rule_test:
      - {alertname: DuetFencingDisabled, eval_time: 15m}
      - alertname: DuetFencingDisabled
        eval_time: 16m
        exp_alerts:
          - exp_labels: {job: duet, instance: a, severity: warning}
            exp_annotations:
              summary: "Fencing is disabled, so both nodes may run the same resource"
              description: "Run: duet property set stonith-enabled=true"

  - interval: 1m
    input_series:
      - series: 'duet_up{job="duet", instance="a"}'
        values: 1x60
      - series: 'ha_cluster_corosync_rings{job="duet", instance="a", number="1"}'
        values: 1 0x60
      - series: 'ha_cluster_corosync_member_votes{job="duet", instance="a", local="false"}'
        values: 1x60
      - series: 'duet_up{job="duet", instance="b"}'
        values: 1x60
      - series: 'ha_cluster_corosync_rings{job="duet", instance="b", number="1"}'
        values: 1 0x60
    alert_rule_test:
      - {alertname: DuetLinkDown, eval_time: 5m}
      - alertname: DuetLinkDown
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: duet, instance: a, number: "1", severity: warning}
            exp_annotations:
              summary: "Link 1 of a is down"
              description: "Run: corosync-cfgtool -s"

  - interval: 1m
    input_series:
      - series: 'duet_up{job="duet", instance="a"}'
        values: 1x60
      - series: 'ha_cluster_pacemaker_fail_count{job="duet", instance="a", node="n1", resource="VIP"}'
        values: 0 1x60
    alert_rule_test:
      - {alertname: DuetResourceFailed, eval_time: 1m}
      - alertname: DuetResourceFailed
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: duet, instance: a, node: n1, resource: VIP, severity: warning}
            exp_annotations:
              summary: "VIP has failed on n1"
              description: "Find the cause, then run: duet resource cleanup VIP"
