# The pattern of Elasticsearch: locked memory, and a limit for it.
x-app: &app {image: busybox, command: sleep 3600, stop_signal: SIGKILL, restart: unless-stopped}
services:
  elasticsearch:
    <<: *app
    cap_add: [IPC_LOCK]
    ulimits:
      nofile: {soft: 4096, hard: 4096}
    mem_limit: 1g
    group_add: ['1000']
    volumes: ['indices:/usr/share/elasticsearch/data']
    ports: ['9200:9200']
  kibana:
    <<: *app
    links: [elasticsearch]
    ports: ['5601:5601']
volumes:
  indices: {driver: local}
