conf: |
  # Add the address of the host here, and its clients to pg_hba.conf, to serve the network.
  listen_addresses = '127.0.0.1'
  port = ${ref:process#/ports/postgres}
  unix_socket_directories = '/tmp'
  shared_buffers = 128MB
  max_connections = 100
