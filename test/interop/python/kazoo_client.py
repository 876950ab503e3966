"""Answers the requests of libraries.ts with kazoo. Arguments: connect string, session timeout in milliseconds."""

import sys
from queue import Queue

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss
from kazoo.version import __version__

client = KazooClient(sys.argv[1], timeout=int(sys.argv[2]) / 1000, command_retry={"max_tries": -1})
client.start()
locks = {path: client.Lock(path) for path in ("/held", "/busy")}
values: "Queue[bytes]" = Queue()


def lock(path: str) -> str:
    # The recipe gives up after a connection loss.
    while not locks[path].acquire():
        pass
    return "ok"


def append(value: str) -> str:
    try:
        return client.create("/log/entry-", value.encode(), sequence=True)
    except ConnectionLoss:
        return "unknown"


def watch(path: str) -> str:
    client.DataWatch(path, lambda data, stat: values.put(data))
    return values.get().decode()


requests = {
    "version": lambda: f"kazoo {__version__}",
    "session": lambda: client.client_id[0],
    "lock": lock,
    "unlock": lambda path: client.retry(locks[path].release) and "ok",
    "append": append,
    "watch": watch,
    "changed": lambda path: values.get().decode(),
}
for line in sys.stdin:
    name, *arguments = line.split()
    print(requests[name](*arguments), flush=True)
