"""A service with Prometheus's client and no SDK. Each FAIL_EVERY-th request fails."""

import itertools
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from prometheus_client import Counter, Histogram, generate_latest

requests = Counter("http_requests", "Requests", ["status"])
seconds = Histogram("http_request_seconds", "Latency", ["route"])
fail_every = int(os.environ["FAIL_EVERY"])
numbers = itertools.count(1)


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        status, body = 200, str(fail_every).encode()
        if self.path == "/metrics":
            body = generate_latest()
        elif self.path == "/work":
            status = 500 if fail_every and next(numbers) % fail_every == 0 else 200
            requests.labels(status).inc()
            seconds.labels("/work").observe(0.02)
            seconds.labels("/export").observe(7)
        self.send_response(status)
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        pass


ThreadingHTTPServer(("127.0.0.1", int(os.environ["KEEPER_PORT_HTTP"])), Handler).serve_forever()
