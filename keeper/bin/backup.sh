#!/bin/sh
# Saves a snapshot in FOLDER. It keeps the newest COUNT, or fewer if they fill more than PERCENT of the file system.
# A backup that fails deletes no snapshot.
set -eu
cd "${1:?usage: keeper-backup FOLDER [COUNT [PERCENT]]}"
count=${2:-168} percent=${3:-100}
for number in "$count" "$percent"; do
  case $number in
    0* | *[!0-9]*) echo "keeper-backup: COUNT and PERCENT must be 1 or more, not $number" >&2; exit 2 ;;
  esac
done

# A backup that was killed leaves its draft.
find . -maxdepth 1 -name 'keeper-*.snapshot.tmp' -mmin +60 -exec rm -f {} +
file=keeper-$(date -u +%Y%m%dT%H%M%SZ).snapshot
keeper snapshot save "$file"
ln -sf "$file" latest.snapshot

kilobytes_of() { echo $((($(stat -c %s "$1") + 1023) / 1024)); }
room=$(($(df -Pk . | awk 'END { print $2 }') * percent / 100 - $(kilobytes_of "$file")))
printf '%s\n' keeper-????????T??????Z.snapshot | grep -vxF "$file" | sort -r | while read -r older; do
  count=$((count - 1)) room=$((room - $(kilobytes_of "$older")))
  if [ "$count" -lt 1 ] || [ "$room" -lt 0 ]; then rm -f "$older"; fi
done
