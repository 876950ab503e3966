conf: |
  global
    maxconn 200
    hard-stop-after 5m
  defaults
    mode http
    # A request that a crashed process refuses goes to another.
    retries 2
    option redispatch 1
    option idle-close-on-response
    timeout connect 2s
    timeout client 30s
    timeout server 30s
  listen api
    # Leave out the address to serve the network.
    bind 127.0.0.1:${ref:process#/ports/http}
    monitor-uri /lb-health
    {{#instances shop/api}}
    server {{name}} {{addresses.http}}
    {{/instances}}
