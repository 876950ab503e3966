"""With an address, a process that registers it. Without, a caller that prints each list. Both end with their input."""

import json
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import NoNodeError

hosts, path, *address = sys.argv[1:]
client = KazooClient(hosts)
client.start()
client.ensure_path(path)


def show(children):
    found = []
    for child in children:
        try:
            found.append(client.retry(client.get, f"{path}/{child}")[0].decode())
        except NoNodeError:
            pass
    print(json.dumps(found), flush=True)


if address:
    client.create(f"{path}/room-", address[0].encode(), ephemeral=True, sequence=True)
else:
    client.ChildrenWatch(path, show)
sys.stdin.read()
client.stop()
