# promtool test rules rules-test.yml
rule_files:
  - rules.yml
evaluation_interval: 15s
tests:
  - interval: 15s
    name: a node that the others miss
    input_series:
      - series: 'dockermod_nodes{instance="node1", state="lost"}'
        values: '0 0 1 1 1 1 0 0'
      - series: 'dockermod_nodes_stopped{instance="node1"}'
        values: '0x7'
    alert_rule_test:
      - eval_time: 30s
        alertname: DockerModNodeLost
        exp_alerts: []
      - eval_time: 60s
        alertname: DockerModNodeLost
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: '1 of the nodes are lost: their containers answer 503'
              description: 'Start the node, or remove it with `dockermod nodes unregister`. If its host is dead, run `dockermod nodes recover`.'
      - eval_time: 105s
        alertname: DockerModNodeLost
        exp_alerts: []
  - interval: 15s
    name: a node that somebody has stopped, and later a second one that fails
    input_series:
      - series: 'dockermod_nodes{instance="node1", state="lost"}'
        values: '0 1x24 2x10'
      - series: 'dockermod_nodes_stopped{instance="node1"}'
        values: '0 1x35'
      - series: 'up{job="dockermod", instance="node2"}'
        values: '1 0x35'
      - series: 'up{job="dockermod", instance="node3"}'
        values: '1x25 0x10'
    alert_rule_test:
      - eval_time: 4m
        alertname: DockerModNodeLost
        exp_alerts: []
      - eval_time: 4m
        alertname: DockerModNotScraped
        exp_alerts: []
      - eval_time: 4m
        alertname: DockerModNodeStopped
        exp_alerts: []
      - eval_time: 6m
        alertname: DockerModNodeStopped
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: '1 of the nodes were stopped, and have not returned: their containers answer 503'
              description: 'Start the node.'
      - eval_time: 7m
        alertname: DockerModNodeLost
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: '1 of the nodes are lost: their containers answer 503'
              description: 'Start the node, or remove it with `dockermod nodes unregister`. If its host is dead, run `dockermod nodes recover`.'
      - eval_time: 8m
        alertname: DockerModNotScraped
        exp_alerts:
          - exp_labels: {severity: critical, job: dockermod, instance: node2}
            exp_annotations:
              summary: 'node2 does not give its metrics'
              description: 'Unless the node is lost, check the port, the firewall, TLS and the token.'
          - exp_labels: {severity: critical, job: dockermod, instance: node3}
            exp_annotations:
              summary: 'node3 does not give its metrics'
              description: 'Unless the node is lost, check the port, the firewall, TLS and the token.'
  - interval: 15s
    name: a node that is not scraped, and one whose engine is down
    input_series:
      - series: 'up{job="dockermod", instance="node1"}'
        values: '1 0x10'
      - series: 'dockermod_engine_up{instance="node2"}'
        values: '1 0x10'
      - series: 'dockermod_identity_conflict{instance="node2"}'
        values: '0 1x10'
    alert_rule_test:
      - eval_time: 30s
        alertname: DockerModNotScraped
        exp_alerts: []
      - eval_time: 90s
        alertname: DockerModNotScraped
        exp_alerts:
          - exp_labels: {severity: critical, job: dockermod, instance: node1}
            exp_annotations:
              summary: 'node1 does not give its metrics'
              description: 'Unless the node is lost, check the port, the firewall, TLS and the token.'
      - eval_time: 60s
        alertname: DockerModEngineDown
        exp_alerts:
          - exp_labels: {severity: critical, instance: node2}
            exp_annotations:
              summary: 'The Docker engine beside node2 does not answer'
              description: 'Run `systemctl status docker` on that host.'
      - eval_time: 15s
        alertname: DockerModIdentityConflict
        exp_alerts:
          - exp_labels: {severity: critical, instance: node2}
            exp_annotations:
              summary: 'node2 does not serve: another node has its name or its engine'
              description: 'Give the newer node another name or daemon id, as its error says.'
  - interval: 15s
    name: a node that does not rejoin
    input_series:
      - series: 'dockermod_apart_seconds{instance="node3"}'
        values: '0+15x8'
    alert_rule_test:
      - eval_time: 30s
        alertname: DockerModNodeApart
        exp_alerts: []
      - eval_time: 60s
        alertname: DockerModNodeApart
        exp_alerts:
          - exp_labels: {severity: warning, instance: node3}
            exp_annotations:
              summary: 'node3 reaches a larger part of the cluster, and has not joined it'
              description: 'The node will restart by itself, and its log shows why.'
  - interval: 15s
    name: a split, and two builds for long
    input_series:
      - series: 'dockermod_nodes{instance="node1", state="up"}'
        values: '3 2x20'
      - series: 'dockermod_nodes{instance="node3", state="up"}'
        values: '3 1x20'
      - series: 'dockermod_build_info{instance="node1", version="2.0.0", commit="a"}'
        values: '1x300'
      - series: 'dockermod_build_info{instance="node2", version="2.0.1", commit="b"}'
        values: '1x300'
    alert_rule_test:
      - eval_time: 2m
        alertname: DockerModNodesDisagree
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: 'Some nodes see 1 fewer nodes than others: the cluster is split, or one cannot join'
              description: 'Check port 5701 between the sides, and their lists of addresses.'
      - eval_time: 30m
        alertname: DockerModVersionsDiffer
        exp_alerts: []
      - eval_time: 65m
        alertname: DockerModVersionsDiffer
        exp_alerts:
          - exp_labels: {severity: info}
            exp_annotations:
              summary: 'The nodes run 2 different builds'
              description: 'Finish the upgrade.'
  - interval: 15s
    name: requests that fail, are slow, are refused at a limit
    input_series:
      - series: 'dockermod_requests_total{instance="node1", surface="docker", operation="GET /info", outcome="success", node="node1"}'
        values: '0+90x80'
      - series: 'dockermod_requests_total{instance="node1", surface="docker", operation="GET /info", outcome="failed", node="none"}'
        values: '0+10x80'
      - series: 'dockermod_request_duration_seconds_bucket{instance="node1", surface="docker", operation="GET /containers/{id}/json", le="1.0"}'
        values: '0+1x80'
      - series: 'dockermod_request_duration_seconds_bucket{instance="node1", surface="docker", operation="GET /containers/{id}/json", le="5.0"}'
        values: '0+10x80'
      - series: 'dockermod_request_duration_seconds_bucket{instance="node1", surface="docker", operation="GET /containers/{id}/json", le="+Inf"}'
        values: '0+10x80'
      - series: 'dockermod_requests_busy_total{instance="node1", surface="docker"}'
        values: '0+1x80'
      - series: 'dockermod_peer_calls_refused_total{instance="node1", lane="quick"}'
        values: '0x80'
      - series: 'dockermod_callers_refused_total{instance="node1", reason="wrong-token"}'
        values: '0+15x80'
      - series: 'dockermod_peer_refused_total{instance="node1"}'
        values: '0x40 1x40'
    alert_rule_test:
      - eval_time: 15m
        alertname: DockerModRequestsFail
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: '10% of the requests end with a status of 5xx'
              description: 'See `dockermod_requests_total{outcome="failed"}` and the node''s log.'
      - eval_time: 15m
        alertname: DockerModSlow
        exp_alerts:
          - exp_labels: {severity: warning, instance: node1}
            exp_annotations:
              summary: 'One in ten inspects by node1 takes 4.556s and more'
              description: 'A daemon''s disk is slow or a node is short of CPU. Compare `dockermod_engine_requests_waiting`, `dockermod_peer_calls_waiting` and `process_cpu_usage`.'
      - eval_time: 15m
        alertname: DockerModBusy
        exp_alerts:
          - exp_labels: {severity: warning, instance: node1}
            exp_annotations:
              summary: 'node1 refuses requests, since a limit is reached'
              description: 'Unless a daemon hangs, use more nodes for your clients, or raise `dockermod.docker.max-requests`.'
      - eval_time: 15m
        alertname: DockerModWrongTokens
        exp_alerts:
          - exp_labels: {severity: warning, instance: node1}
            exp_annotations:
              summary: 'Somebody sends wrong tokens to node1'
              description: 'Look for a client with an old token, and open the port only for your own machines.'
      - eval_time: 9m
        alertname: DockerModPeersRefused
        exp_alerts: []
      - eval_time: 11m
        alertname: DockerModPeersRefused
        exp_alerts:
          - exp_labels: {severity: warning, instance: node1}
            exp_annotations:
              summary: 'Something without the secret connects to the ports between the nodes at node1'
              description: 'The node logs the address of the stranger or the incompatible node, which gets no data.'
  - interval: 15s
    name: an index that is not kept, orders without a node, and streams that run out
    input_series:
      - series: 'dockermod_tracker_compared_timestamp_seconds{instance="node1"}'
        values: '0x80'
      - series: 'dockermod_tracker_compared_timestamp_seconds{instance="node2"}'
        values: '0x80'
      - series: 'dockermod_engine_up{instance="node1"}'
        values: '1x80'
      - series: 'dockermod_engine_up{instance="node2"}'
        values: '0x80'
      - series: 'dockermod_placements_total{instance="node1", result="refused"}'
        values: '0+1x80'
      - series: 'dockermod_engine_streams_open{instance="node1"}'
        values: '90x80'
      - series: 'dockermod_engine_streams_limit{instance="node1"}'
        values: '100x80'
      - series: 'dockermod_event_followers{instance="node2"}'
        values: '1900x80'
      - series: 'dockermod_event_followers_limit{instance="node2"}'
        values: '2000x80'
      - series: 'dockermod_bus_clients{instance="node3"}'
        values: '2000x80'
      - series: 'dockermod_bus_clients_limit{instance="node3"}'
        values: '2000x80'
    alert_rule_test:
      - eval_time: 5m
        alertname: DockerModIndexStale
        exp_alerts:
          - exp_labels: {severity: warning, instance: node1}
            exp_annotations:
              summary: 'node1 has not compared its containers with the shared map for 5m 0s'
              description: 'Read the node''s log, and restart it.'
      - eval_time: 15m
        alertname: DockerModNoPlace
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: '40 orders of containers found no node in ten minutes'
              description: '`dockermod_placement_refusals_total` counts the reasons. Undrain nodes, or make room.'
      - eval_time: 5m
        alertname: DockerModRunsOut
        exp_alerts:
          - exp_labels: {severity: warning, instance: node1}
            exp_annotations:
              summary: 'node1 uses 90% of its streams, requests, followers, bus clients or open files'
              description: 'Find the clients that never disconnect with `ss -tp`, or raise `dockermod.docker.max-streams`, `dockermod.bus.max-sessions` or `LimitNOFILE`.'
          - exp_labels: {severity: warning, instance: node2}
            exp_annotations:
              summary: 'node2 uses 95% of its streams, requests, followers, bus clients or open files'
              description: 'Find the clients that never disconnect with `ss -tp`, or raise `dockermod.docker.max-streams`, `dockermod.bus.max-sessions` or `LimitNOFILE`.'
          - exp_labels: {severity: warning, instance: node3}
            exp_annotations:
              summary: 'node3 uses 100% of its streams, requests, followers, bus clients or open files'
              description: 'Find the clients that never disconnect with `ss -tp`, or raise `dockermod.docker.max-streams`, `dockermod.bus.max-sessions` or `LimitNOFILE`.'
  - interval: 15s
    name: events that come late, all the time and once
    input_series:
      - series: 'dockermod_event_lag_seconds_bucket{instance="node1", le="1.0"}'
        values: '0+1x80'
      - series: 'dockermod_event_lag_seconds_bucket{instance="node1", le="5.0"}'
        values: '0+10x80'
      - series: 'dockermod_event_lag_seconds_bucket{instance="node1", le="+Inf"}'
        values: '0+10x80'
      - series: 'dockermod_event_lag_seconds_bucket{instance="node2", le="1.0"}'
        values: '0x20 0x60'
      - series: 'dockermod_event_lag_seconds_bucket{instance="node2", le="5.0"}'
        values: '0x20 10x60'
      - series: 'dockermod_event_lag_seconds_bucket{instance="node2", le="+Inf"}'
        values: '0x20 10x60'
    alert_rule_test:
      - eval_time: 9m
        alertname: DockerModEventsLate
        exp_alerts: []
      - eval_time: 15m
        alertname: DockerModEventsLate
        exp_alerts:
          - exp_labels: {severity: warning, instance: node1}
            exp_annotations:
              summary: 'One in ten events is told by node1 4.556s late and more'
              description: 'A host''s clock is wrong, or the node is short of CPU.'
