conf: |
  # Debian's default paths belong to root. These lie in the folder of the process.
  pid nginx.pid;
  error_log stderr notice;
  events {}
  http {
    client_body_temp_path body.tmp;
    proxy_temp_path proxy.tmp;
    fastcgi_temp_path fastcgi.tmp;
    uwsgi_temp_path uwsgi.tmp;
    scgi_temp_path scgi.tmp;
    access_log /dev/stdout;
    include /etc/nginx/mime.types;
    server {
      # Leave out the address to serve the network.
      listen 127.0.0.1:${ref:process#/ports/http};
      root public;
      add_header X-Served-By ${ref:process#/instance};
      location = /healthz { access_log off; return 204; }
    }
  }
