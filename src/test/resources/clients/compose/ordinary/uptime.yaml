# The pattern of Uptime Kuma and Vaultwarden: one hardened container with ./data.
x-app: &app {image: busybox, command: sleep 3600, stop_signal: SIGKILL, restart: unless-stopped}
services:
  kuma:
    <<: *app
    image: with-volumes
    volumes: ['./data:/app/data']
    ports: ['3001:3001']
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
    read_only: true
    tmpfs: [/tmp]
