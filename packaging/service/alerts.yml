# Prometheus alert rules for `swimscope-node serve`. Requires Prometheus 2.42 or later.
# docs/guides/service.md describes the alerts.
groups:
  - name: swimscope-findings
    rules:
      # Keeps the last description of a finding for its alert while the service is stopped.
      - record: id:swimscope_finding_info:last
        expr: |
          swimscope_finding_info
          or on (cluster, id)
          (id:swimscope_finding_info:last and on (cluster, id) ALERTS{alertname="SwimscopeFinding"})

      # One alert per finding. Its labels omit everything that a revision changes, except for the
      # severity.
      - alert: SwimscopeFinding
        expr: |
          max by (cluster, id, severity) (
            swimscope_finding_active{severity!="info"} == 1
            or
            # A firing alert continues during the recovery and during a stop of the service.
            ALERTS{alertname="SwimscopeFinding", alertstate="firing"} and on (cluster, id) (
              swimscope_finding_active == 0
              or
              last_over_time(swimscope_finding_active[6m])
                unless on (cluster, id) swimscope_finding_active
                unless on (cluster) swimscope_cluster_up == 1
            )
            or
            # A restart of the service does not reset a pending alert.
            ALERTS{alertname="SwimscopeFinding", alertstate="pending"} and on (cluster, id) (
              last_over_time(swimscope_finding_active[2m]) == 1
                unless on (cluster, id) swimscope_finding_active
                unless on (cluster) swimscope_cluster_up == 1
                and on (instance) (up == 0 or swimscope_cluster_up == 0)
            )
          )
        for: 1m
        # Bridges a relapse, and the `for` time after a change of the severity.
        keep_firing_for: 1m
        annotations:
          summary: >-
            {{ with printf "id:swimscope_finding_info:last{cluster=%q, id=%q}" $labels.cluster $labels.id | query }}
            {{- with (first .).Labels -}}
            {{ .title }}
            {{- end }}{{ end }}
          description: >-
            {{ with printf "id:swimscope_finding_info:last{cluster=%q, id=%q}" $labels.cluster $labels.id | query }}
            {{- with (first .).Labels -}}
            {{ with .nodes }}Nodes: {{ . }}. {{ end }}{{ or .advice "The cluster is recovering." }}
            {{- end }}{{ end }}

  - name: swimscope-service
    rules:
      # Usually a finding names the reason, such as a wrong key, and fires instead.
      - alert: SwimscopeClusterUnreachable
        expr: |
          swimscope_cluster_up == 0 and swimscope_session_running == 1
          unless on (cluster, instance) (
            swimscope_finding_active == 1 and on (cluster, id) (
              swimscope_finding_active{severity="critical"}
              or swimscope_finding_info{cause=~"wrong-key|no-key|not-encrypted|label"}
            )
          )
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Cannot poll cluster {{ $labels.cluster }}"
          description: "The state of the cluster is unknown. Check the service log for the reason."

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
