"""Two kazoo clients that compete for a lock and write sequential nodes. Prints a line for each event, in order."""

import logging
import sys
import threading
import time

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import KazooException

logging.disable(logging.CRITICAL)
printing = threading.Lock()


def say(*words):
    with printing:
        print(*words, flush=True)


def hold(zk, name):
    """Keeps the lock for as long as the client trusts its connection."""
    suspended = threading.Event()
    zk.add_listener(lambda state: None if state == KazooState.CONNECTED else suspended.set())
    while True:
        try:
            suspended.clear()
            lock = zk.Lock("/billing/lock", name)
            with lock:
                say("locked", name, lock.node[-10:])
                suspended.wait()
                say("unlocked", name)
        except KazooException:
            # A node of an interrupted attempt must not block the next one.
            zk.retry(forget, zk, lock.prefix)


def forget(zk, prefix):
    for child in zk.get_children("/billing/lock"):
        if child.startswith(prefix):
            zk.delete(f"/billing/lock/{child}")


def write(zk, name):
    while True:
        try:
            # The deleted node raises the counter above what the children show.
            zk.delete(zk.create("/billing/invoices/", sequence=True, makepath=True))
            say("wrote", name, zk.create("/billing/invoices/", name.encode(), sequence=True)[-10:])
        except KazooException:
            pass
        time.sleep(0.05)


# The first holder trusts a silent connection for longer than its rival, which therefore moves first.
for name, timeout in [("slow", 8), ("quick", 4)]:
    retry = {"max_tries": -1, "max_delay": 0.3}
    client = KazooClient(sys.argv[1], timeout=timeout, connection_retry=retry, command_retry=retry)
    client.start()
    for work in (hold, write):
        threading.Thread(target=work, args=(client, name), daemon=True).start()
    while not client.Lock("/billing/lock").contenders():
        time.sleep(0.05)
sys.stdin.read()
