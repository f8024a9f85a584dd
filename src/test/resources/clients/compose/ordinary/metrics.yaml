# The pattern of Prometheus, which users must change: it needs a file of the project.
x-app: &app {image: busybox, command: sleep 3600, stop_signal: SIGKILL, restart: unless-stopped}
services:
  prometheus:
    <<: *app
    ports: ['9090:9090']
    volumes: ['./prometheus.yml:/etc/prometheus/prometheus.yml']
