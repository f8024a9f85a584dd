# The pattern of RabbitMQ with workers: replicas, their limits, and a file from the compose file.
x-app: &app {image: busybox, command: sleep 3600, stop_signal: SIGKILL, restart: unless-stopped}
services:
  rabbitmq:
    <<: *app
    hostname: rabbit
    configs: [{source: plugins, target: /etc/enabled_plugins}]
    ports: ['5672:5672', '15672:15672']
  worker:
    <<: *app
    user: '1000:1000'
    init: true
    oom_score_adj: 500
    deploy:
      replicas: 2
      resources: {limits: {cpus: '0.5', memory: 64m}}
configs:
  plugins: {content: '[rabbitmq_management].'}
