# Prometheus alert rules for `swimscope-node serve`. Requires Prometheus 2.42 or later.
# docs/reference/metrics.md describes the alerts.
groups:
  - name: swimscope-findings
    # An incident alerts only if it is active at an evaluation, and the default interval is one minute.
    interval: 5s
    rules:
      # The active time replaces a `for` clause, which each repetition of a fault would restart. The
      # subquery makes it independent of the scrape interval.
      # A node's time covers all causes, so that a node that alternates between them alerts.
      - record: node:swimscope_finding_active:seconds5m
        expr: 5 * sum_over_time(max by (cluster, severity, node) (swimscope_finding_active{node!=""})[5m:5s])

      # A repetition of a fault of several nodes can be a new incident, so the time is that of the cause.
      - record: cause:swimscope_finding_active:seconds5m
        expr: 5 * sum_over_time(max by (cluster, severity, cause) (swimscope_finding_active{node=""})[5m:5s])

      - record: id:swimscope_finding_active:seconds5m
        expr: |
          max by (cluster, id, cause, severity, node, role) (
            swimscope_finding_active{node!=""}
              * on (cluster, severity, node) group_left () node:swimscope_finding_active:seconds5m
            or swimscope_finding_active{node=""}
              * on (cluster, severity, cause) group_left () cause:swimscope_finding_active:seconds5m
          )

      # A repair changes the labels of an incident: servers return before clients, a hung process is
      # restarted, or the far side of a partition responds. The alert that is still firing covers
      # those steps.
      - record: id:swimscope_finding_receding
        expr: |
          swimscope_finding_active{severity="warning"}
            and on (cluster, id) ALERTS{alertname="SwimscopeFinding", severity="critical"}
          or swimscope_finding_active{node!=""}
            and on (cluster, id, severity) ALERTS{alertname="SwimscopeFinding", node=""}
          or swimscope_finding_active{role!="server"}
            and on (cluster, id, severity) ALERTS{alertname="SwimscopeFinding", role="server", node=""}
          or swimscope_finding_active{role="client"}
            and on (cluster, id, severity) ALERTS{alertname="SwimscopeFinding", role="", node=""}
          or swimscope_finding_active{cause="dead", node!=""}
            and on (cluster, id, severity) ALERTS{alertname="SwimscopeFinding", cause="hung"}
          or swimscope_finding_active{cause=~"isolated|partition"}
            and on (cluster, id, severity) ALERTS{alertname="SwimscopeFinding", cause=~"dead|suspected"}

      # Fires for an incident, not for each of its findings. `leader-unknown` begins after 30 seconds
      # of silence, which count toward the minute of a warning.
      - alert: SwimscopeFinding
        expr: |
          (
            id:swimscope_finding_active:seconds5m{severity="warning"} > 60
            or id:swimscope_finding_active:seconds5m{severity="warning", cause="leader-unknown"} > 30
            or id:swimscope_finding_active:seconds5m{severity="critical"} > 15
          ) unless on (cluster, id) id:swimscope_finding_receding
        keep_firing_for: 2m
        annotations:
          summary: >-
            {{ range printf "topk(1, swimscope_finding_info{cluster=%q, id=%q})" $labels.cluster $labels.id | query -}}
            {{ .Labels.title }}{{ end }}
          description: >-
            {{ range printf "topk(1, swimscope_finding_info{cluster=%q, id=%q})" $labels.cluster $labels.id | query -}}
            {{ with .Labels.nodes }}Nodes: {{ . }}. {{ end }}{{ .Labels.advice }}{{ end }}
          documentation: "file:///usr/share/doc/swimscope-node/reference/findings.md#{{ $labels.cause }}"

  - name: swimscope-service
    rules:
      # Usually a finding names the reason, such as a wrong key, and fires instead.
      - alert: SwimscopeClusterUnreachable
        expr: |
          swimscope_cluster_up == 0 and swimscope_session_running == 1
          unless on (cluster, instance) (
            swimscope_finding_active{severity="critical"}
            or swimscope_finding_info{cause=~"wrong-key|no-key|not-encrypted|label"}
          )
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Cannot poll cluster {{ $labels.cluster }}"
          description: "The state of the cluster is unknown. Check the service log for the reason."

      # The average keeps the alert pending while a join or a leave briefly makes the status Converging.
      - alert: SwimscopeStatusIncomplete
        expr: |
          avg_over_time(swimscope_cluster_status{status="incomplete"}[5m]) > 0.5
          and on (cluster, instance) (swimscope_cluster_healthy == 0 and swimscope_cluster_up == 1)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} is not checked completely"
          description: "A fault can go unnoticed. Run `swimscope-node status --attach {{ $labels.cluster }}` to list the checks."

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
