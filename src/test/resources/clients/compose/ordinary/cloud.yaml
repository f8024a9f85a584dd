# The pattern of Nextcloud: two networks, options for the log, and the time zone without "ro".
x-app: &app {image: busybox, command: sleep 3600, stop_signal: SIGKILL, restart: unless-stopped}
services:
  app:
    <<: *app
    ports: ['443:443']
    networks: [front, back]
    extra_hosts: ['host.docker.internal:host-gateway']
    volumes: ['html:/var/www/html', '/etc/localtime:/etc/localtime']
    logging: {driver: json-file, options: {max-size: 200m, max-file: '10'}}
  db:
    <<: *app
    networks: [back]
networks:
  front: {driver: bridge}
  back: {internal: true}
volumes: {html: }
