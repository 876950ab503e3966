#!/bin/sh
# Packs site-VERSION.tar.gz and api-VERSION.tar.gz into a folder.
set -eu
[ $# = 2 ] || { echo "usage: $0 FOLDER VERSION" >&2; exit 2; }
mkdir -p "$1"
out=$(realpath "$1")
version=$2
build=$(mktemp -d)
trap 'rm -rf "$build"' EXIT
cp -R "$(dirname "$0")/." "$build"
cd "$build"

echo "$version" > site/public/version.txt
tar -czf "$out/site-$version.tar.gz" -C site .

# The only dependency is a local tarball, so npm needs no registry.
export npm_config_offline=true npm_config_update_notifier=false npm_config_cache="$build/cache"
npm pack --silent ./serve > /dev/null
cd api
npm pkg set version="$version"
npm install --omit=dev --no-audit --no-fund --loglevel=error > /dev/null
# Without --dereference, because node_modules/.bin must keep its links.
tar -czf "$out/api-$version.tar.gz" .
