# The pattern of Redis: a setting of the kernel, a health check, and a mount in the long form.
x-app: &app {image: busybox, command: sleep 3600, stop_signal: SIGKILL, restart: unless-stopped}
services:
  redis:
    <<: *app
    image: with-volumes
    sysctls: {net.core.somaxconn: 1024}
    healthcheck: {test: [CMD, 'true'], interval: 1s}
    volumes:
      - {type: bind, source: ./redis, target: /data, bind: {create_host_path: true}}
    ports: ['127.0.0.1:6379:6379']
