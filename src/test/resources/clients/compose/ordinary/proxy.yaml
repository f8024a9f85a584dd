# The pattern of Traefik, which users cannot run: it needs the socket of Docker.
x-app: &app {image: busybox, command: sleep 3600, stop_signal: SIGKILL, restart: unless-stopped}
services:
  traefik:
    <<: *app
    ports: ['80:80']
    volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro']
