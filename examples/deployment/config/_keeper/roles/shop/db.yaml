# Debian's PostgreSQL. It refuses to run as root. Its data folder pins it to one host.
start: 5m                  # Also the time that `init` may take.
stop: 5m                   # PostgreSQL writes a checkpoint when it stops.
deploy:
  # This is the folder of Debian 12. `ls /usr/lib/postgresql` shows your version.
  env: { PATH: '/usr/lib/postgresql/15/bin:/usr/bin:/bin' }
  # It runs once, on the empty folder. The role's user becomes the superuser, and logs in by the Unix socket.
  init: [initdb, -D, '{data}', --locale=C.UTF-8, --auth-local=peer, --auth-host=scram-sha-256]
  command: [postgres, -D, '{data}']
  data: true
  ports: { postgres: 18780-18799 }
  up: postgres
  render: { shop/db#/conf: '{data}/postgresql.conf' }  # It is written after `init`, and replaces the file of initdb.
  check: [postgres, -D, '{data}', '--config-file={file}', -C, port]
  onChange: restart        # Settings such as `shared_buffers` need one.
  stopSignal: INT          # The fast shutdown. TERM waits for every client, and so ends in SIGKILL and a recovery.
  limits: { memory: 1GiB } # The shared buffers count once, and the kernel's file cache does not count.
