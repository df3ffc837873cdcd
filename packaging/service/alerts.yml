# Prometheus alert rules for `swimscope-node serve`. Requires Prometheus 2.42 or later.
# docs/guides/service.md describes the alerts.
groups:
  - name: swimscope-findings
    rules:
      # Keeps the last description of a finding for its alert while the service is stopped.
      # The advice is dropped once the finding has ended.
      - record: id:swimscope_finding_info:last
        expr: |
          swimscope_finding_info
          or on (cluster, id)
          (
            id:swimscope_finding_info:last unless on (cluster) swimscope_cluster_up == 1
            or on (cluster, id)
            max without (advice) (id:swimscope_finding_info:last)
          ) and on (cluster, id) ALERTS{alertname="SwimscopeFinding"}

      # The active time replaces a `for` clause, which each relapse would restart. The subquery makes
      # it independent of the scrape interval.
      - record: id:swimscope_finding_active:seconds5m
        expr: |
          5 * sum_over_time(
            max by (cluster, id, severity, node) (swimscope_finding_active{severity!="info"})[5m:5s]
          )

      # One alert per finding. The first case that applies provides its labels.
      - alert: SwimscopeFinding
        expr: |
          max by (cluster, id, severity, node) (
            # The finding has been active with these labels for a minute, or half a minute if critical.
            swimscope_finding_active == 1
              and on (cluster, id, severity, node) (
                id:swimscope_finding_active:seconds5m > 60
                or id:swimscope_finding_active:seconds5m{severity="critical"} > 30
              )
            or on (cluster, id)
            # A change of the node does not delay the first alert of a severity.
            swimscope_finding_active == 1
              and on (cluster, id, severity) (
                sum without (node) (id:swimscope_finding_active:seconds5m) > 60
                or sum without (node) (id:swimscope_finding_active:seconds5m{severity="critical"}) > 30
              )
              unless on (cluster, id, severity) ALERTS{alertname="SwimscopeFinding"}
            or on (cluster, id)
            # An alert continues during the recovery, between episodes and while the service is stopped.
            ALERTS{alertname="SwimscopeFinding"} and on (cluster, id) (
              last_over_time(swimscope_finding_active{severity!="info"}[2m])
              or
              last_over_time(swimscope_finding_active[7m]) unless on (cluster) swimscope_cluster_up == 1
            )
          )
        annotations:
          summary: >-
            {{ with printf "id:swimscope_finding_info:last{cluster=%q, id=%q}" $labels.cluster $labels.id | query }}
            {{- with (first .).Labels -}}
            {{ .title }}
            {{- end }}{{ end }}
          description: >-
            {{ with printf "id:swimscope_finding_info:last{cluster=%q, id=%q}" $labels.cluster $labels.id | query }}
            {{- with (first .).Labels -}}
            {{ with .nodes }}Nodes: {{ . }}. {{ end }}{{ or .advice "The fault is no longer detected." }}
            {{- end }}{{ end }}
          cause: >-
            {{ with printf "id:swimscope_finding_info:last{cluster=%q, id=%q}" $labels.cluster $labels.id | query -}}
            {{ first . | label "cause" }}
            {{- end }}
          documentation: >-
            {{ with printf "id:swimscope_finding_info:last{cluster=%q, id=%q}" $labels.cluster $labels.id | query -}}
            file:///usr/share/doc/swimscope-node/reference/findings.md#{{ first . | label "cause" }}
            {{- end }}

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
