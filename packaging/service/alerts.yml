# Prometheus alert rules for `swimscope-node serve`. Requires Prometheus 2.42 or later.
# docs/service.md describes the alerts. The service serves the pages that runbook_url links to.
groups:
  # keep_firing_for bridges a restart of the service, after which findings are detected again.
  - name: swimscope-findings
    rules:
      - alert: SwimscopeNetworkPartition
        expr: swimscope_findings{cause=~"partition|partial-partition", severity!="info"} > 0
        for: 30s
        keep_firing_for: 1m
        annotations:
          summary: "Network partition in cluster {{ $labels.cluster }}"
          description: "Groups of nodes cannot reach each other. Check the network between them."
          runbook_url: "http://{{ $labels.instance }}/findings#{{ $labels.cause }}"

      - alert: SwimscopeQuorumLost
        expr: swimscope_findings{cause="no-quorum", severity="critical"} > 0
        for: 30s
        keep_firing_for: 1m
        annotations:
          summary: "Quorum lost in cluster {{ $labels.cluster }}"
          description: "The servers cannot elect a leader. Restart the missing servers."
          runbook_url: "http://{{ $labels.instance }}/findings#{{ $labels.cause }}"

      - alert: SwimscopeCriticalFinding
        expr: >-
          swimscope_findings{cause!~"partition|partial-partition|no-quorum", severity="critical"} > 0
        for: 1m
        keep_firing_for: 1m
        annotations:
          summary: "Critical finding in cluster {{ $labels.cluster }}: {{ $labels.cause }}"
          description: "Active findings with this cause: {{ $value }}. Check the service log."
          runbook_url: "http://{{ $labels.instance }}/findings#{{ $labels.cause }}"

      - alert: SwimscopeWarningFinding
        expr: swimscope_findings{cause!~"partition|partial-partition", severity="warning"} > 0
        for: 5m
        keep_firing_for: 1m
        annotations:
          summary: "Warning in cluster {{ $labels.cluster }}: {{ $labels.cause }}"
          description: "Active findings with this cause: {{ $value }}. Check the service log."
          runbook_url: "http://{{ $labels.instance }}/findings#{{ $labels.cause }}"

  # The findings are absent while a cluster is not monitored, so these alerts take their place.
  - name: swimscope-service
    rules:
      - alert: SwimscopeClusterUnreachable
        expr: swimscope_cluster_up == 0 and swimscope_session_running == 1
        for: 30s
        labels:
          severity: critical
          cause: connection-lost
        annotations:
          summary: "No node of cluster {{ $labels.cluster }} responds"
          description: "The state of the cluster is unknown. Check the nodes, the network and the keys."
          runbook_url: "http://{{ $labels.instance }}/findings#connection-lost"

      - alert: SwimscopeSessionFailed
        expr: swimscope_session_running == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Cannot start monitoring cluster {{ $labels.cluster }}"
          description: "The service keeps retrying. Check the service log for the reason."

      - alert: SwimscopePollingStalled
        expr: time() - swimscope_last_round_timestamp_seconds > 600 and swimscope_cluster_up == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "No poll round of cluster {{ $labels.cluster }} has ended for 10 minutes"
          description: "Findings may be outdated. Check rate_limit and the load of the host."

      - alert: SwimscopeHistoryNotSaved
        expr: swimscope_history_persistent == 0 and swimscope_session_running == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The history of cluster {{ $labels.cluster }} is not being saved"
          description: "Check the free space and the permissions of the history folder."

      - alert: SwimscopeReloadFailed
        expr: swimscope_config_last_reload_successful == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Swimscope at {{ $labels.instance }} uses an outdated configuration"
          description: "The last reload failed. Check the service log for the reason."

      - alert: SwimscopeDown
        expr: up{job="swimscope"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Cannot scrape Swimscope at {{ $labels.instance }}"
          description: "Its clusters are not monitored. Check that the service is running."
