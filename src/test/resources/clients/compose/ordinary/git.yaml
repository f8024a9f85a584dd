# The pattern of Gitea: the time zone of the host, and a low port for ssh.
x-app: &app {image: busybox, command: sleep 3600, stop_signal: SIGKILL, restart: unless-stopped}
networks:
  gitea: {external: false}
services:
  server:
    <<: *app
    image: with-volumes
    container_name: gitea
    networks: [gitea]
    volumes:
      - ./gitea:/data
      - /etc/timezone:/etc/timezone:ro
      - /etc/localtime:/etc/localtime:ro
    ports: ['3000:3000', '222:22']
