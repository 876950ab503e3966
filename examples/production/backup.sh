#!/bin/sh
# Saves a snapshot in FOLDER and keeps the newest COUNT. A backup that fails deletes nothing.
set -eu
cd "${1:?usage: keeper-backup FOLDER [COUNT]}"
count=${2:-168}
case $count in
  0* | *[!0-9]*) echo "keeper-backup: COUNT must be 1 or more, not $count" >&2; exit 2 ;;
esac

file=keeper-$(date -u +%Y%m%dT%H%M%SZ).snapshot
keeper snapshot save "$file"
ln -sf "$file" latest.snapshot
printf '%s\n' keeper-????????T??????Z.snapshot | grep -vxF "$file" | sort -r | tail -n "+$count" | xargs rm -f
