conf: |
  # Add the address of the host to serve the network.
  bind 127.0.0.1
  port ${ref:process#/ports/redis}
  # The password must hold no double quote and no backslash.
  requirepass "${secret:shop/redis-password}"
  dir "${ref:process#/data}"
  save 300 1
  # Redis refuses writes before it reaches the role's memory limit.
  maxmemory 240mb
