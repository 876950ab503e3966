# Debian's HAProxy before the role api. Its file follows the starts, drains and crashes of that role.
stop: 5m                   # Requests in flight have this long to end.
deploy:
  # With -W it has a master, whose new worker proves each reload.
  command: [/usr/sbin/haproxy, -W, -db, -f, '{instance}.cfg']
  ports: { http: 18770 }
  up: http/lb-health       # HAProxy answers this path itself, so it is up while api is not.
  render: { shop/lb#/conf: '{instance}.cfg' }
  check: [/usr/sbin/haproxy, -c, -f, '{file}']
  signal: USR2
  stopSignal: USR1         # TERM would cut the requests.
