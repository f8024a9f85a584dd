# The pattern of PostgreSQL with Adminer: port 8080, and the data in a folder of the project.
x-app: &app {image: busybox, command: sleep 3600, stop_signal: SIGKILL, restart: unless-stopped}
services:
  db:
    <<: *app
    image: with-volumes
    shm_size: 128mb
    volumes: ['./data/db:/var/lib/postgresql/data']
  adminer:
    <<: *app
    ports: ['8080:8080']
