#!/bin/sh
# Starts the keeper of the pod POD_NAME. HOSTS lists the host names of all pods, in the order of their numbers.
set -eu
number=0 members='' own=''
for host in $HOSTS; do
  name=${POD_NAME%-*}-$number
  members=${members:+$members,}$name=$host:7401
  if [ "$name" = "$POD_NAME" ]; then own=$host; fi
  number=$((number + 1))
done
: "${own:?HOSTS has no entry for $POD_NAME. More replicas alone add no member: see docs/operating/keepers.md}"

exec keeper serve --closed --name "$POD_NAME" --data-dir /var/lib/keeper/data --initial-cluster "$members" \
  --listen-client 0.0.0.0:7400 --listen-peer 0.0.0.0:7401 --listen-http 0.0.0.0:7480 --advertise-client "$own:7400" \
  --cert-file /etc/keeper/clients.pem --key-file /etc/keeper/clients.key \
  --client-cert-auth --trusted-ca-file /etc/keeper/clients-ca.pem \
  --peer-cert-file /etc/keeper/peers.pem --peer-key-file /etc/keeper/peers.key \
  --peer-trusted-ca-file /etc/keeper/peers-ca.pem "$@"
