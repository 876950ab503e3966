#!/bin/sh
# The readiness probe. Kubernetes starts a pod only when those before it are ready, but a keeper cannot serve without the
# others. So a keeper that runs also counts as ready while a later pod is missing.
set -eu
ask() { curl -sSf --max-time 2 --noproxy '*' --cacert /etc/keeper/clients-ca.pem "https://$1:7480/$2"; }

# shellcheck disable=SC2086 # Each host becomes an argument.
set -- $HOSTS
shift "${POD_NAME##*-}"
ask "$1" readyz && exit 0
ask "$1" healthz
shift
for later; do
  ask "$later" healthz || exit 0
done
exit 1
