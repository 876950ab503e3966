# Redis has no SDK. Its agent joins in its name, so the savers find it by discovery.
deploy:
  command: [redis-server, --bind, 127.0.0.1, --port, '{ports.tcp}', --dir, ../redis, --appendonly, 'yes', --appendfsync, always]
  place: { hosts: { host: host-bj } }
  ports: { tcp: 21800-21899 }
  up: tcp
