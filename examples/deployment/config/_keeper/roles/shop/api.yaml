# A Node service without the SDK, packed with its node_modules.
stop: 30s                  # The server behind npm gets TERM too, and has this long to answer its requests.
rollout: { watch: 2s }     # In production, leave minutes for a fault to show.
deploy:
  count: 2
  command: [npm, start]
  artefact: { from: api-1.0.0.tar.gz }
  env:
    PORT: '{ports.http}'
    npm_config_update_notifier: 'false'  # npm would ask its registry for a newer npm.
  ports: { http: 18840-18859 }
  up: http/healthz
  limits: { memory: 256MiB }
