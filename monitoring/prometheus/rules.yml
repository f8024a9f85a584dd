# Alerts for a DockerMod cluster. The description of each says how to respond. The name of the scrape job must be
# "dockermod", as in prometheus.yml.
groups:
  - name: dockermod
    rules:
      - alert: DockerModNodeLost
        expr: max(dockermod_nodes{state="lost"} - ignoring(state) dockermod_nodes_stopped) > 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} of the nodes are lost: their containers answer 503'
          description: 'Start the node, or remove it with `dockermod nodes unregister`. If its host is dead, run `dockermod nodes recover`.'
      - alert: DockerModNodeStopped
        expr: max(dockermod_nodes_stopped) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} of the nodes were stopped, and have not returned: their containers answer 503'
          description: 'Start the node.'
      - alert: DockerModNotScraped
        expr: up{job="dockermod"} == 0 unless on() count(up{job="dockermod"} == 0) <= max(dockermod_nodes_stopped)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} does not give its metrics'
          description: 'Unless the node is lost, check the port, the firewall, TLS and the token.'
      - alert: DockerModEngineDown
        expr: dockermod_engine_up == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: 'The Docker engine beside {{ $labels.instance }} does not answer'
          description: 'Run `systemctl status docker` on that host.'
      - alert: DockerModIdentityConflict
        expr: dockermod_identity_conflict == 1
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} does not serve: another node has its name or its engine'
          description: 'Give the newer node another name or daemon id, as its error says.'
      - alert: DockerModNodeApart
        expr: dockermod_apart_seconds > 30
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} reaches a larger part of the cluster, and has not joined it'
          description: 'The node will restart by itself, and its log shows why.'
      - alert: DockerModNodesDisagree
        expr: max(dockermod_nodes{state="up"}) - min(dockermod_nodes{state="up"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Some nodes see {{ $value }} fewer nodes than others: the cluster is split, or one cannot join'
          description: 'Check port 5701 between the sides, and their lists of addresses.'
      - alert: DockerModRequestsFail
        expr: >-
          sum(rate(dockermod_requests_total{outcome="failed"}[5m])) / sum(rate(dockermod_requests_total[5m])) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanizePercentage }} of the requests end with a status of 5xx'
          description: 'See `dockermod_requests_total{outcome="failed"}` and the node''s log.'
      - alert: DockerModSlow
        expr: >-
          histogram_quantile(0.9, sum by (le, instance) (rate(dockermod_request_duration_seconds_bucket{operation=~"inspect-container|GET /containers/[{]id[}]/json"}[5m]))) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'One in ten inspects by {{ $labels.instance }} takes {{ $value | humanizeDuration }} and more'
          description: 'A daemon''s disk is slow or a node is short of CPU. Compare `dockermod_engine_requests_waiting`, `dockermod_peer_calls_waiting` and `process_cpu_usage`.'
      - alert: DockerModBusy
        expr: >-
          sum by (instance) (increase(dockermod_requests_busy_total[5m])) + sum by (instance) (increase(dockermod_peer_calls_refused_total[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} refuses requests, since a limit is reached'
          description: 'Unless a daemon hangs, use more nodes for your clients, or raise `dockermod.docker.max-requests`.'
      - alert: DockerModIndexStale
        expr: time() - dockermod_tracker_compared_timestamp_seconds > 120 and on (instance) dockermod_engine_up == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} has not compared its containers with the shared map for {{ $value | humanizeDuration }}'
          description: 'Read the node''s log, and restart it.'
      - alert: DockerModNoPlace
        expr: sum(increase(dockermod_placements_total{result="refused"}[10m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanize }} orders of containers found no node in ten minutes'
          description: '`dockermod_placement_refusals_total` counts the reasons. Undrain nodes, or make room.'
      - alert: DockerModWrongTokens
        expr: sum by (instance) (rate(dockermod_callers_refused_total{reason="wrong-token"}[5m])) > 0.2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Somebody sends wrong tokens to {{ $labels.instance }}'
          description: 'Look for a client with an old token, and open the port only for your own machines.'
      - alert: DockerModPeersRefused
        expr: increase(dockermod_peer_refused_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: 'Something without the secret connects to the ports between the nodes at {{ $labels.instance }}'
          description: 'The node logs the address of the stranger or the incompatible node, which gets no data.'
      - alert: DockerModEventsLate
        expr: >-
          histogram_quantile(0.9, sum by (le, instance) (rate(dockermod_event_lag_seconds_bucket[5m]))) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'One in ten events is told by {{ $labels.instance }} {{ $value | humanizeDuration }} late and more'
          description: 'A host''s clock is wrong, or the node is short of CPU.'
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
          description: 'Find the clients that never disconnect with `ss -tp`, or raise `dockermod.docker.max-streams`, `dockermod.bus.max-sessions` or `LimitNOFILE`.'
      - alert: DockerModVersionsDiffer
        expr: count(count by (version, commit) (dockermod_build_info)) > 1
        for: 1h
        labels: {severity: info}
        annotations:
          summary: 'The nodes run {{ $value }} different builds'
          description: 'Finish the upgrade.'
