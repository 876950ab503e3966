# Debian's Redis. Its data folder pins it to one host.
stop: 2m                   # Redis saves its keys when it gets TERM.
deploy:
  command: [redis-server, '{data}/redis.conf']
  data: true
  ports: { redis: 18820-18839 }
  up: redis
  render: { shop/cache#/conf: '{data}/redis.conf' }
  onChange: restart        # Redis reads its file only at the start.
  limits: { memory: 300MiB }  # The fork of a save adds only the pages that change.
