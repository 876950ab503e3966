"""Runs kazoo's recipes against the server at argv[1], and prints what each one gave."""

import sys
from queue import Queue

from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError
from kazoo.security import make_digest_acl


def connect() -> KazooClient:
    client = KazooClient(sys.argv[1])
    client.start()
    return client


first, second = connect(), connect()

first.create("/app/config", b"one", makepath=True)
values: "Queue[bytes]" = Queue()
second.DataWatch("/app/config", lambda data, stat: values.put(data))
first.set("/app/config", b"two")
print("watch", values.get().decode(), values.get().decode())

transaction = first.transaction()
transaction.create("/app/half")
transaction.check("/app/config", 0)
print("transaction", type(transaction.commit()[1]).__name__, first.exists("/app/half"))

first.create("/app/private", b"secret", acl=[make_digest_acl("user", "password", all=True)])
try:
    second.get("/app/private")
except NoAuthError:
    second.add_auth("digest", "user:password")
    print("acl", second.get("/app/private")[0].decode())

for job in (b"a", b"b"):
    first.Queue("/jobs").put(job)
print("queue", second.Queue("/jobs").get().decode(), second.Queue("/jobs").get().decode())

print("lock", first.Lock("/lock").acquire(), second.Lock("/lock").acquire(blocking=False))
first.stop()
print("lock after its holder left", second.Lock("/lock").acquire())
second.stop()
