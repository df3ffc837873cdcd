# Unit tests for `promtool test rules`. One sample is 15 seconds.
rule_files:
  - ../../../packaging/service/alerts.yml
evaluation_interval: 15s

tests:
  - name: a new title and a service stop of 90 seconds keep one alert and its annotations
    interval: 15s
    input_series:
      - series: swimscope_finding_active{instance="host:9946", cluster="prod", id="a", cause="dead", severity="warning", node="n6", role="server"}
        values: 1x11 stale _x5 1x21 stale
      - series: 'swimscope_finding_info{instance="host:9946", cluster="prod", id="a", cause="dead", title="Host down: n6", nodes="n6", advice="Check n6."}'
        values: 1x7 stale
      - series: 'swimscope_finding_info{instance="host:9946", cluster="prod", id="a", cause="dead", title="Node down: n6", nodes="n6", advice="Check n6."}'
        values: _x8 1x3 stale _x5 1x21 stale
      - series: swimscope_cluster_up{instance="host:9946", cluster="prod"}
        values: 1x11 stale _x4 0 1x55
    alert_rule_test:
      - {eval_time: 45s, alertname: SwimscopeFinding}
      - eval_time: 2m
        alertname: SwimscopeFinding
        exp_alerts: &dead
          - exp_labels: {cluster: prod, id: a, cause: dead, severity: warning, node: n6, role: server}
            exp_annotations:
              summary: "Node down: n6"
              description: "Nodes: n6. Check n6."
              documentation: file:///usr/share/doc/swimscope-node/reference/findings.md#dead
      - {eval_time: 4m15s, alertname: SwimscopeFinding, exp_alerts: *dead}
      - {eval_time: 11m, alertname: SwimscopeFinding, exp_alerts: *dead}
      - {eval_time: 12m, alertname: SwimscopeFinding}
    # The alert fires without a gap from minute 1 to minute 12.
    promql_expr_test:
      - expr: &firing_samples sum by (id, severity, node) (count_over_time(ALERTS{alertstate="firing"}[15m]))
        eval_time: 15m
        exp_samples:
          - {labels: '{id="a", severity="warning", node="n6"}', value: 44}

  - name: a restart of the service does not reset the active time
    interval: 15s
    input_series:
      - series: swimscope_finding_active{instance="host:9946", cluster="prod", id="a", severity="critical"}
        values: 1 stale 1x58
      - series: swimscope_cluster_up{instance="host:9946", cluster="prod"}
        values: 1 stale 1x58
      - series: up{instance="host:9946", job="swimscope"}
        values: 1 0 1x58
    promql_expr_test:
      - expr: *firing_samples
        eval_time: 15m
        exp_samples:
          - {labels: '{id="a", severity="critical"}', value: 59}

  - name: a second incident has its own alert, and info has none
    interval: 15s
    input_series:
      - series: swimscope_finding_active{instance="host:9946", cluster="prod", id="a", severity="warning"}
        values: 1x60
      - series: swimscope_finding_active{instance="host:9946", cluster="prod", id="b", cause="hung", severity="warning"}
        values: _x20 1x40
      - series: swimscope_finding_active{instance="host:9946", cluster="prod", id="c", severity="info"}
        values: 1x60
      - series: swimscope_cluster_up{instance="host:9946", cluster="prod"}
        values: 1x60
    promql_expr_test:
      - expr: *firing_samples
        eval_time: 15m
        exp_samples:
          - {labels: '{id="a", severity="warning"}', value: 57}
          - {labels: '{id="b", severity="warning"}', value: 37}

  - name: an unknown leader alerts after 45 seconds, and another warning does not
    interval: 15s
    input_series:
      - series: swimscope_finding_active{instance="host:9946", cluster="prod", id="a", cause="leader-unknown", severity="warning"}
        values: _x4 1x3 stale
      - series: swimscope_finding_active{instance="host:9946", cluster="prod", id="b", cause="hung", severity="warning"}
        values: _x4 1x3 stale
    promql_expr_test:
      - expr: count by (id) (count_over_time(ALERTS{alertstate="firing"}[15m]))
        eval_time: 15m
        exp_samples:
          - {labels: '{id="a"}', value: 1}

  - name: an escalation fires a critical alert before the warning resolves
    interval: 15s
    input_series:
      - series: swimscope_finding_active{instance="host:9946", cluster="prod", id="a", severity="warning"}
        values: 1x19 stale
      - series: swimscope_finding_active{instance="host:9946", cluster="prod", id="a", severity="critical"}
        values: _x20 1x40
      - series: swimscope_cluster_up{instance="host:9946", cluster="prod"}
        values: 1x60
    promql_expr_test:
      - expr: *firing_samples
        eval_time: 15m
        exp_samples:
          - {labels: '{id="a", severity="warning"}', value: 24}
          - {labels: '{id="a", severity="critical"}', value: 40}

  - name: brief repetitions fire one alert from the second on, unless they are rare
    interval: 15s
    input_series:
      - series: swimscope_finding_active{cluster="prod", id="a", severity="critical"}
        values: 1 stale _x6 1 stale _x6 1 stale _x6 1 stale _x6 1 stale _x6 1 stale _x6 1 stale _x6 1 stale _x6
      - series: swimscope_finding_active{cluster="prod", id="b", cause="hung", severity="warning"}
        values: 1 1 stale _x17 1 1 stale _x17 1 1 stale _x17
      - {series: 'swimscope_cluster_up{cluster="prod"}', values: 1x60}
    promql_expr_test:
      - expr: *firing_samples
        eval_time: 15m
        exp_samples:
          - {labels: '{id="a", severity="critical"}', value: 53}

  - name: a node that alternates between causes alerts, and another node does not
    interval: 15s
    input_series:
      - series: swimscope_finding_active{cluster="prod", id="a", cause="hung", severity="warning", node="n1"}
        values: 1x2 stale
      - series: swimscope_finding_active{cluster="prod", id="b", cause="dead", severity="warning", node="n1"}
        values: _x4 1x2 stale
      - series: swimscope_finding_active{cluster="prod", id="c", cause="dead", severity="warning", node="n2"}
        values: _x4 1x2 stale
    promql_expr_test:
      - expr: &fired count by (id, cause) (count_over_time(ALERTS{alertstate="firing"}[15m]))
        eval_time: 10m
        exp_samples:
          - {labels: '{id="b", cause="dead"}', value: 1}

  - name: a repeated failure of several nodes alerts although each has a new ID
    interval: 15s
    input_series:
      - series: swimscope_finding_active{cluster="prod", id="a", cause="dead", severity="warning"}
        values: 1x2 stale
      - series: swimscope_finding_active{cluster="prod", id="b", cause="dead", severity="warning"}
        values: _x8 1x2 stale
      - series: swimscope_finding_active{cluster="test", id="c", cause="dead", severity="warning"}
        values: _x8 1x2 stale
    promql_expr_test:
      - expr: *fired
        eval_time: 10m
        exp_samples:
          - {labels: '{id="b", cause="dead"}', value: 1}

  - name: a fault that spreads loses its node label
    interval: 15s
    input_series:
      - series: swimscope_finding_active{cluster="prod", id="a", severity="warning", node="n1"}
        values: 1x19 stale
      - series: swimscope_finding_active{cluster="prod", id="a", severity="warning"}
        values: _x20 1x40
      - {series: 'swimscope_cluster_up{cluster="prod"}', values: 1x60}
    promql_expr_test:
      - expr: *firing_samples
        eval_time: 15m
        exp_samples:
          - {labels: '{id="a", severity="warning", node="n1"}', value: 24}
          - {labels: '{id="a", severity="warning"}', value: 37}

  - name: the last node to recover gets no alert of its own
    interval: 15s
    input_series:
      - series: swimscope_finding_active{cluster="prod", id="a", severity="warning"}
        values: 1x19 stale
      - series: swimscope_finding_active{cluster="prod", id="a", severity="warning", node="n1"}
        values: _x20 1 1 stale
      - {series: 'swimscope_cluster_up{cluster="prod"}', values: 1x60}
    promql_expr_test:
      - expr: *firing_samples
        eval_time: 15m
        exp_samples:
          - {labels: '{id="a", severity="warning"}', value: 24}

  - name: the steps of a repair raise no new alert
    interval: 15s
    input_series:
      - series: swimscope_finding_active{cluster="prod", id="a", cause="suspected", severity="critical", role="server"}
        values: 1x19 stale
      - series: swimscope_finding_active{cluster="prod", id="a", cause="suspected", severity="critical", role="client"}
        values: _x20 1 1 stale
      - series: swimscope_finding_active{cluster="prod", id="a", cause="partition", severity="critical"}
        values: _x22 1 1 1 stale
      - series: swimscope_finding_active{cluster="prod", id="b", cause="hung", severity="warning", node="n1"}
        values: 1x19 stale
      - series: swimscope_finding_active{cluster="prod", id="b", cause="dead", severity="warning", node="n1"}
        values: _x20 1 1 stale
    promql_expr_test:
      - expr: *fired
        eval_time: 10m
        exp_samples:
          - {labels: '{id="a", cause="suspected"}', value: 1}
          - {labels: '{id="b", cause="hung"}', value: 1}

  - name: the nodes that a repair leaves behind get an alert of their own
    interval: 15s
    input_series:
      - series: swimscope_finding_active{cluster="prod", id="a", cause="dead", severity="warning", role="server"}
        values: 1x19 stale
      - series: swimscope_finding_active{cluster="prod", id="a", cause="dead", severity="warning", role="client"}
        values: _x20 1x40
    promql_expr_test:
      - expr: count by (role) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{role="client"}', value: 1}

  - name: an alert resolves if its incident becomes info
    interval: 15s
    input_series:
      - series: swimscope_finding_active{cluster="prod", id="a", severity="warning"}
        values: 1x19 stale
      - series: swimscope_finding_active{cluster="prod", id="a", severity="info"}
        values: _x20 1x40
      - {series: 'swimscope_cluster_up{cluster="prod"}', values: 1x60}
    promql_expr_test:
      - expr: *firing_samples
        eval_time: 15m
        exp_samples:
          - {labels: '{id="a", severity="warning"}', value: 24}

  - name: one sample fires no alert at a scrape interval of a minute
    interval: 1m
    input_series:
      - series: swimscope_finding_active{cluster="prod", id="a", severity="warning"}
        values: 1x15
      - series: swimscope_finding_active{cluster="prod", id="b", cause="hung", severity="warning"}
        values: 1 stale
      - {series: 'swimscope_cluster_up{cluster="prod"}', values: 1x60}
    promql_expr_test:
      - expr: *firing_samples
        eval_time: 15m
        exp_samples:
          - {labels: '{id="a", severity="warning"}', value: 57}

  - name: the alert of a removed cluster resolves, and a brief incident never fires
    interval: 15s
    input_series:
      - series: swimscope_finding_active{instance="host:9946", cluster="prod", id="a", severity="warning"}
        values: 1x7 stale
      - series: swimscope_finding_active{instance="host:9946", cluster="prod", id="b", cause="hung", severity="warning"}
        values: _x6 1 1 stale
      - series: swimscope_cluster_up{instance="host:9946", cluster="prod"}
        values: 1x7 stale
    alert_rule_test:
      - {eval_time: 10m, alertname: SwimscopeFinding}
    promql_expr_test:
      - {expr: 'ALERTS{id="b"}', eval_time: 3m}

  - name: a finding that explains a lost connection is its only alert
    interval: 15s
    input_series:
      - series: swimscope_finding_info{instance="host:9946", cluster="prod", id="a", cause="wrong-key"}
        values: 1x60
      - series: swimscope_finding_active{instance="host:9946", cluster="prod", id="a", severity="warning"}
        values: 1x60
      - series: swimscope_cluster_up{instance="host:9946", cluster="prod"}
        values: 0x60
      - series: swimscope_session_running{instance="host:9946", cluster="prod"}
        values: 1x60
    promql_expr_test:
      - expr: *firing_samples
        eval_time: 15m
        exp_samples:
          - {labels: '{id="a", severity="warning"}', value: 57}

  - name: an earlier warning does not hide an unreachable cluster
    interval: 15s
    input_series:
      - {series: 'swimscope_finding_active{cluster="prod", id="a", severity="warning"}', values: 1x60}
      - {series: 'swimscope_cluster_up{cluster="prod"}', values: 0x60}
      - {series: 'swimscope_session_running{cluster="prod"}', values: 1x60}
    promql_expr_test:
      - expr: *firing_samples
        eval_time: 15m
        exp_samples:
          - {labels: '{id="a", severity="warning"}', value: 57}
          - {labels: '{severity="critical"}', value: 57}

  - name: only a lasting Incomplete alerts, even if Converging interrupts it
    interval: 1m
    input_series:
      - {series: 'swimscope_cluster_status{cluster="skipped", status="incomplete"}', values: 1 1 1 0 1 1 1 0 1 1 1}
      - {series: 'swimscope_cluster_healthy{cluster="skipped"}', values: 0x10}
      - {series: 'swimscope_cluster_up{cluster="skipped"}', values: 1x10}
      - {series: 'swimscope_cluster_status{cluster="starting", status="incomplete"}', values: 1x3 0x6}
      - {series: 'swimscope_cluster_healthy{cluster="starting"}', values: 0x3 1x6}
      - {series: 'swimscope_cluster_up{cluster="starting"}', values: 1x10}
      - {series: 'swimscope_cluster_status{cluster="faulty", status="incomplete"}', values: 1 0x9}
      - {series: 'swimscope_cluster_healthy{cluster="faulty"}', values: 0x10}
      - {series: 'swimscope_cluster_up{cluster="faulty"}', values: 1x10}
      - {series: 'swimscope_cluster_status{cluster="lost", status="incomplete"}', values: 1x10}
      - {series: 'swimscope_cluster_healthy{cluster="lost"}', values: 0x10}
      - {series: 'swimscope_cluster_up{cluster="lost"}', values: 0x10}
    promql_expr_test:
      - expr: count by (alertname, cluster) (max_over_time(ALERTS{alertstate="firing"}[10m]))
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="SwimscopeStatusIncomplete", cluster="skipped"}', value: 1}

  - name: each failure of the service fires exactly one alert
    interval: 15s
    input_series:
      - {series: 'swimscope_cluster_up{cluster="good"}', values: 1x60}
      - {series: 'swimscope_session_running{cluster="good"}', values: 1x60}
      - {series: 'swimscope_history_persistent{cluster="good"}', values: 1x60}
      - {series: 'swimscope_last_round_timestamp_seconds{cluster="good"}', values: 0+15x60}
      - {series: 'swimscope_cluster_up{cluster="lost"}', values: 0x60}
      - {series: 'swimscope_session_running{cluster="lost"}', values: 1x60}
      - {series: 'swimscope_last_round_timestamp_seconds{cluster="lost"}', values: 0x60}
      - {series: 'swimscope_cluster_up{cluster="failed"}', values: 0x60}
      - {series: 'swimscope_session_running{cluster="failed"}', values: 0x60}
      - {series: 'swimscope_history_persistent{cluster="failed"}', values: 0x60}
      - {series: 'swimscope_cluster_up{cluster="stalled"}', values: 1x60}
      - {series: 'swimscope_last_round_timestamp_seconds{cluster="stalled"}', values: 0x60}
      - {series: 'swimscope_session_running{cluster="full"}', values: 1x60}
      - {series: 'swimscope_history_persistent{cluster="full"}', values: 0x60}
      - {series: swimscope_config_last_reload_successful, values: 0x60}
      - {series: 'up{job="swimscope"}', values: 0x60}
      - {series: 'up{job="other"}', values: 0x60}
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="SwimscopeClusterUnreachable", cluster="lost"}', value: 1}
          - {labels: '{alertname="SwimscopeSessionFailed", cluster="failed"}', value: 1}
          - {labels: '{alertname="SwimscopePollingStalled", cluster="stalled"}', value: 1}
          - {labels: '{alertname="SwimscopeHistoryNotSaved", cluster="full"}', value: 1}
          - {labels: '{alertname="SwimscopeReloadFailed"}', value: 1}
          - {labels: '{alertname="SwimscopeDown"}', value: 1}
