"""A service for gunicorn, whose workers do not share their counters. Each FAIL_EVERY-th request fails."""

import itertools
import os
from collections.abc import Callable

from prometheus_client import Counter, generate_latest

requests = Counter("http_requests", "Requests", ["status"])
fail_every = int(os.environ["FAIL_EVERY"])
numbers = itertools.count(1)


def application(request: dict[str, str], respond: Callable[..., object]) -> list[bytes]:
    status = 200
    if request["PATH_INFO"] == "/work":
        status = 500 if fail_every and next(numbers) % fail_every == 0 else 200
        requests.labels(status).inc()
    respond(f"{status} Done", [])
    return [generate_latest()]
