# Alerts for a DockerMod cluster. docs/monitoring.md explains how to respond to each. The name of the scrape job must be
# "dockermod", as in prometheus.yml.
groups:
  - name: dockermod
    rules:
      - alert: DockerModNodeLost
        # An older node does not count the stopped ones.
        expr: >-
          max(dockermod_nodes{state="lost"} - ignoring(state) dockermod_nodes_stopped
          or ignoring(state) dockermod_nodes{state="lost"}) > 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} of the nodes are lost: their containers answer 503'
      - alert: DockerModNodeStopped
        expr: max(dockermod_nodes_stopped) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} of the nodes were stopped, and have not returned: their containers answer 503'
      - alert: DockerModNotScraped
        expr: up{job="dockermod"} == 0 unless on() count(up{job="dockermod"} == 0) <= max(dockermod_nodes_stopped)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} does not give its metrics'
      - alert: DockerModEngineDown
        expr: dockermod_engine_up == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: 'The Docker engine beside {{ $labels.instance }} does not answer'
      - alert: DockerModIdentityConflict
        expr: dockermod_identity_conflict == 1
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} does not serve: another node has its name or its engine'
      - alert: DockerModNodeApart
        expr: dockermod_apart_seconds > 30
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} reaches a larger part of the cluster, and has not joined it'
      - alert: DockerModNodesDisagree
        expr: max(dockermod_nodes{state="up"}) - min(dockermod_nodes{state="up"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Some nodes see {{ $value }} fewer nodes than others: the cluster is split, or one cannot join'
      - alert: DockerModRequestsFail
        expr: >-
          sum(rate(dockermod_requests_total{outcome="failed"}[5m])) / sum(rate(dockermod_requests_total[5m])) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanizePercentage }} of the requests end with a status of 5xx'
      - alert: DockerModSlow
        expr: >-
          histogram_quantile(0.9, sum by (le, instance) (rate(dockermod_request_duration_seconds_bucket{operation=~"inspect-container|GET /containers/[{]id[}]/json"}[5m]))) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'One in ten inspects by {{ $labels.instance }} takes {{ $value | humanizeDuration }} and more'
      - alert: DockerModBusy
        expr: >-
          sum by (instance) (increase(dockermod_requests_busy_total[5m])) + sum by (instance) (increase(dockermod_peer_calls_refused_total[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} refuses requests, since a limit is reached'
      - alert: DockerModIndexStale
        expr: time() - dockermod_tracker_compared_timestamp_seconds > 120 and on (instance) dockermod_engine_up == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} has not compared its containers with the shared map for {{ $value | humanizeDuration }}'
      - alert: DockerModNoPlace
        expr: sum(increase(dockermod_placements_total{result="refused"}[10m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanize }} orders of containers found no node in ten minutes'
      - alert: DockerModWrongTokens
        expr: sum by (instance) (rate(dockermod_callers_refused_total{reason="wrong-token"}[5m])) > 0.2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Somebody sends wrong tokens to {{ $labels.instance }}'
      - alert: DockerModPeersRefused
        expr: increase(dockermod_peer_refused_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: 'Something without the secret connects to the ports between the nodes at {{ $labels.instance }}'
      - alert: DockerModEventsLate
        expr: >-
          histogram_quantile(0.9, sum by (le, instance) (rate(dockermod_event_lag_seconds_bucket[5m]))) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'One in ten events is told by {{ $labels.instance }} {{ $value | humanizeDuration }} late and more'
      - alert: DockerModRunsOut
        expr: >-
          dockermod_engine_streams_open / dockermod_engine_streams_limit > 0.8
          or dockermod_engine_requests_active / dockermod_engine_requests_limit > 0.9
          or dockermod_event_followers / dockermod_event_followers_limit > 0.8
          or dockermod_bus_clients / dockermod_bus_clients_limit > 0.8
          or process_files_open_files{job="dockermod"} / process_files_max_files{job="dockermod"} > 0.8
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its streams, requests, followers, bus clients or open files'
      - alert: DockerModVersionsDiffer
        expr: count(count by (version, commit) (dockermod_build_info)) > 1
        for: 1h
        labels: {severity: info}
        annotations:
          summary: 'The nodes run {{ $value }} different builds'
