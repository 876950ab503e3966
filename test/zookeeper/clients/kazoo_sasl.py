"""Logs in with SASL, and prints the ACL of a node that only its creator may use."""

import sys

from kazoo.client import KazooClient
from kazoo.security import CREATOR_ALL_ACL

zk = KazooClient(sys.argv[1], sasl_options={"mechanism": "DIGEST-MD5", "username": "kafka", "password": "sécret"})
zk.start()
zk.create("/kazoo", acl=CREATOR_ALL_ACL)
print(*zk.get_acls("/kazoo")[0][0].id)
zk.stop()
