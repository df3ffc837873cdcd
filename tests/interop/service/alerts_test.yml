# Unit tests for `promtool test rules`. One sample is 15 seconds.
rule_files:
  - ../../../packaging/service/alerts.yml
evaluation_interval: 15s

tests:
  - name: a partition fires one alert with its cause and resolves
    interval: 15s
    input_series:
      - series: swimscope_findings{instance="host:9946", cluster="prod", cause="partition", severity="critical"}
        values: 0 1x7 0x20
    alert_rule_test:
      - {eval_time: 30s, alertname: SwimscopeNetworkPartition}
      - eval_time: 45s
        alertname: SwimscopeNetworkPartition
        exp_alerts:
          - exp_labels: {instance: "host:9946", cluster: prod, cause: partition, severity: critical}
            exp_annotations:
              summary: Network partition in cluster prod
              description: Groups of nodes cannot reach each other. Check the network between them.
              runbook_url: http://host:9946/findings#partition
      - {eval_time: 2m, alertname: SwimscopeCriticalFinding}
      - {eval_time: 4m, alertname: SwimscopeNetworkPartition}

  - name: lost quorum keeps firing across a restart of the service
    interval: 15s
    input_series:
      - series: swimscope_findings{instance="host:9946", cluster="prod", cause="no-quorum", severity="critical"}
        values: 1x5 stale 0 1x3 0x20
    alert_rule_test:
      - eval_time: 1m45s
        alertname: SwimscopeQuorumLost
        exp_alerts:
          - exp_labels: {instance: "host:9946", cluster: prod, cause: no-quorum, severity: critical}
            exp_annotations:
              summary: Quorum lost in cluster prod
              description: The servers cannot elect a leader. Restart the missing servers.
              runbook_url: http://host:9946/findings#no-quorum
      - {eval_time: 1m15s, alertname: SwimscopeCriticalFinding}
      - {eval_time: 5m, alertname: SwimscopeQuorumLost}

  - name: other findings fire by severity, and info never fires
    interval: 15s
    input_series:
      - {series: 'swimscope_findings{cause="dead", severity="critical"}', values: 2x30}
      - {series: 'swimscope_findings{cause="hung", severity="critical"}', values: 0x30}
      - {series: 'swimscope_findings{cause="no-quorum", severity="warning"}', values: 1x30}
      - {series: 'swimscope_findings{cause="restarting", severity="info"}', values: 1x30}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
        exp_samples:
          - &dead
            labels: ALERTS{alertname="SwimscopeCriticalFinding", alertstate="firing", cause="dead", severity="critical"}
            value: 1
      - expr: ALERTS
        eval_time: 6m
        exp_samples:
          - *dead
          - labels: ALERTS{alertname="SwimscopeWarningFinding", alertstate="firing", cause="no-quorum", severity="warning"}
            value: 1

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
