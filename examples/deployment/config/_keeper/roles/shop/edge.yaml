# Debian's nginx serves a static site. It keeps nothing, so it can move to any host.
stop: 5m                   # Downloads in flight have this long to end.
rollout: { watch: 2s }     # In production, leave minutes for a fault to show.
deploy:
  count: 2
  # With `render`, each process runs in its own writable copy of the artefact. `-p .` makes that the prefix of nginx.
  command: [/usr/sbin/nginx, -p, ., -e, stderr, -c, nginx.conf, -g, 'daemon off;']
  artefact: { from: site-1.0.0.tar.gz }
  ports: { http: 18800-18819 }
  up: http/healthz
  render: { shop/edge#/conf: nginx.conf }
  check: [/usr/sbin/nginx, -t, -q, -p, ., -e, stderr, -c, '{file}']
  signal: HUP              # nginx reloads a file that `check` has accepted.
  stopSignal: QUIT         # TERM would cut the downloads.
