# The pattern of WordPress: port 80, and a database in a named volume.
x-app: &app {image: busybox, command: sleep 3600, stop_signal: SIGKILL, restart: unless-stopped}
services:
  db:
    <<: *app
    volumes: ['db:/var/lib/mysql']
    environment: [MYSQL_ROOT_PASSWORD=secret]
    expose: [3306]
  wordpress:
    <<: *app
    command: sh -c "echo blog >/tmp/index.html; exec httpd -f -h /tmp"
    ports: ['80:80']
    depends_on: [db]
volumes: {db: }
