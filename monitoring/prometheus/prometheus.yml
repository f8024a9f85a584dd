# The configuration of a Prometheus for a DockerMod cluster. Enter your nodes, and write the metrics' token into metrics-token.
# 'dockermod certificates cluster-ca >ca.pem' writes the other file.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files:
  - rules.yml
scrape_configs:
  - job_name: dockermod
    metrics_path: /actuator/prometheus
    scheme: https
    tls_config:
      ca_file: ca.pem
    authorization:
      credentials_file: metrics-token
    static_configs:
      - targets: ['node1:2376', 'node2:2376', 'node3:2376']
