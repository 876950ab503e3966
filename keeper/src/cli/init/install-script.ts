/** The text of `install.sh`. The script unpacks and copies. `cli/install/` of the unpacked version restarts the units and checks them. */

import { limits } from '../../base/limits.js'
import { versionNumber } from '../../base/version.js'
import { AGENT_UNIT, COMMAND, HOME, KEEPER_UNIT, launcherScript, SETTINGS, VERSIONS } from '../install/layout.js'

const usage = `Usage: sh install.sh [--replace] [--force] [ARCHIVE | PACKAGE | --back]

Installs this folder on its host, starts the units, and waits until they are ready. Run it as root.

  ARCHIVE    keeper-VERSION-linux-ARCH.tar.gz, with its .sha256 file beside it. Units of another version restart.
  PACKAGE    keeper-VERSION.tgz does the same, but needs Node, npm and a registry.
  --back     go back to the version before
  --force    also restart a unit that is not ready, or a keeper that the quorum or an old SDK or agent needs
  --replace  overwrite the options, units and secret.key of the host

Examples:
  sh install.sh keeper-${versionNumber}-linux-x64.tar.gz   # install or upgrade
  sh install.sh                                  # renewed certificates; nothing restarts`

const freeKilobytes = limits.installFreeBytesMin / 1024

/** Each function leaves a whole version in `$draft/$top`. */
const unpacking = `unpack_archive() {
  say "unpacking $package"
  tar -xzof "$package" -C "$draft" || fail "cannot unpack $package: it is damaged, or the disk is full"
}

unpack_package() {
  advice='use keeper-VERSION-linux-ARCH.tar.gz, which needs no Node, npm or registry'
  { command -v npm && command -v node; } >/dev/null || fail "$package needs node and npm on the PATH: $advice"
  say 'asking the npm registry, for at most ${limits.installRegistryMs / 1000} s'
  timeout ${limits.installRegistryMs / 1000} npm cache add --fetch-retries=0 level@10 </dev/null || fail "the npm registry does not answer: $advice"
  say 'running npm install, for at most ${limits.installNpmMs / 60_000} minutes'
  mkdir -p "$draft/$top/bin" "$draft/$top/node/bin"
  timeout ${limits.installNpmMs / 1000} npm install --prefix "$draft/$top" --no-audit --no-fund --fetch-retries=1 --loglevel=http \\
    "$(realpath "$package")" </dev/null || fail "npm install failed: $advice"
  ln -s node_modules/keeper "$draft/$top/lib"
  # The units cannot reach a Node in a home folder, such as that of nvm.
  node=$(node -p process.execPath)
  case $node in
    /usr/*) ln -s "$node" "$draft/$top/node/bin/node" ;;
    *) cp "$node" "$draft/$top/node/bin/node"; chmod 755 "$draft/$top/node/bin/node" ;;
  esac
  cat > "$draft/$top/bin/keeper" <<'END'
${launcherScript}END
  chmod 755 "$draft/$top/bin/keeper"
}

check_archive() {
  [ -r "$package.sha256" ] || fail "$package.sha256 is missing: copy it with the archive"
  grep -Eq '[0-9A-Fa-f]{64}' "$package.sha256" || fail "$package.sha256 holds no SHA-256 checksum: copy it again"
  grep -qi "$sum" "$package.sha256" ||
    fail "$package does not match its checksum: it is cut or damaged, so copy both files again"
  case $(uname -m) in x86_64) arch=x64 ;; aarch64) arch=arm64 ;; *) arch=$(uname -m) ;; esac
  case $top in
    keeper-*-linux-"$arch") ;;
    keeper-*-linux-*) fail "$package is for \${top##*-}, and this host is $arch: npm run package -- --arch $arch" ;;
    *) fail "$package is not an archive of Keeper" ;;
  esac
}

# Sets \`command\`. The checksum is part of a version's name, because two builds can have one number.
add_version() {
  [ -f "$package" ] || fail "there is no file $package"
  say "checking $package"
  sum=$(sha256sum < "$package" | cut -c 1-64)
  top=$(tar -tzf "$package" 2>/dev/null | head -n 1 | cut -d / -f 1)
  if [ "$top" = package ]; then kind=package name=npm; else check_archive; kind=archive name=\${top#keeper-}; fi
  folder=${VERSIONS}/$name-$(echo "$sum" | cut -c 1-12)
  command=$folder/bin/keeper
  if [ -d "$folder" ]; then return; fi
  [ "$(df -Pk ${VERSIONS} | awk 'END { print $4 }')" -ge ${freeKilobytes} ] ||
    fail 'the disk of ${HOME} is too full: free ${freeKilobytes / 1024} MiB'
  mkdir "$draft"
  if [ $kind = archive ]; then unpack_archive; else unpack_package; fi
  "$draft/$top/bin/keeper" --version >/dev/null ||
    fail "the command in $package does not run here: an archive needs glibc 2.28, libstdc++ and libatomic, a package Node 26"
  sync -f "$draft" 2>/dev/null || sync
  mv "$draft/$top" "$folder"
}`

/** All files are written before the first is renamed, so that a full disk cannot leave a new key with an old certificate. */
const copying = `add_user() { id -u "$1" >/dev/null 2>&1 || useradd --system --user-group --shell /usr/sbin/nologin "$1"; }
# put OWNER MODE FILE FOLDER
put() {
  drafts="$drafts $4/$3.new"
  rm -f "$4/$3.new"
  (umask 077 && cat "$here/$3" > "$4/$3.new" && chown "$1" "$4/$3.new" && chmod "$2" "$4/$3.new") ||
    fail "cannot write $4/$3"
}
put_once() {
  if [ $replace = yes ] || [ ! -e "$4/$3" ]; then put "$@"
  elif ! cmp -s "$here/$3" "$4/$3"; then say "$4/$3 differs and stays; --replace overwrites it" >&2; fi
}

copy_files() {
  # The agent's processes read the CA, so all users may enter the folder.
  mkdir -p ${SETTINGS} /usr/local/bin && chmod 755 ${SETTINGS}
  drafts=${SETTINGS}/cluster-id.new
  echo "$cluster" > ${SETTINGS}/cluster-id.new || fail 'cannot write ${SETTINGS}/cluster-id'
  put root 644 clients-ca.pem ${SETTINGS}
  if [ -e "$here/${KEEPER_UNIT}" ]; then
    add_user keeper
    for file in clients.key peers.key backup.key; do put keeper 600 $file ${SETTINGS}; done
    for file in clients.pem peers.pem peers-ca.pem backup.pem; do put root 644 $file ${SETTINGS}; done
    put_once keeper 600 secret.key ${SETTINGS}
    put_once root 644 keeper.yaml ${SETTINGS}
    put_once root 755 keeper-backup /usr/local/bin
    for file in ${KEEPER_UNIT} keeper-backup.service keeper-backup.timer; do put_once root 644 $file /etc/systemd/system; done
  fi
  if [ -e "$here/${AGENT_UNIT}" ]; then
    while read -r user; do add_user "$user"; done < "$here/agent-users"
    while IFS= read -r dir; do mkdir -p "$dir"; done < "$here/agent-dirs"
    put root 600 agent.key ${SETTINGS}
    put root 644 agent.pem ${SETTINGS}
    put_once root 644 ${AGENT_UNIT} /etc/systemd/system
  fi
  sync -f ${SETTINGS} 2>/dev/null || sync
  for file in $drafts; do mv -f "$file" "\${file%.new}"; done
}`

/** Builds `install.sh`. It installs the units next to it, so it fits every host, also after `keeper init add`. */
export const installScript = (clusterId: string): string => `#!/bin/sh
# Installs this folder on its host. \`keeper init renew\` replaces this script.
set -eu
usage() {
  cat <<'END'
${usage}
END
}
say() { echo "install.sh: $1"; }
fail() { say "$1" >&2; exit 1; }

${unpacking}

${copying}

here=$(dirname "$0") cluster='${clusterId}' draft=${HOME}/draft
replace=no force='' back='' package='' command='' drafts=''
for word; do
  case $word in
    --replace) replace=yes ;;
    --force) force=--force ;;
    -h | --help) usage; exit 0 ;;
    --back) [ -z "$package" ] || { usage >&2; exit 2; }; back=--back ;;
    -* | '') usage >&2; exit 2 ;;
    *) [ -z "$package$back" ] || { say "give one archive, not $package$back and $word" >&2; exit 2; }; package=$word ;;
  esac
done
set --
for unit in ${KEEPER_UNIT} ${AGENT_UNIT}; do
  if [ -e "$here/$unit" ]; then set -- "$@" $unit; fi
done
[ $# -gt 0 ] || fail "$here has no unit: keep this script in the folder that keeper init wrote"
[ "$(id -u)" = 0 ] || fail 'run it as root'
[ -d /run/systemd/system ] || fail 'this host does not run systemd'
if [ $replace = no ] && [ -e ${SETTINGS}/clients-ca.pem ] && ! grep -qsx "$cluster" ${SETTINGS}/cluster-id; then
  fail '${SETTINGS} belongs to another cluster; --replace overwrites it'
fi
[ -n "$package$back" ] || [ -x ${COMMAND} ] || fail '${COMMAND} is missing: give the path of keeper-VERSION-linux-ARCH.tar.gz'

# A user who could read the lock could also hold it.
umask 077
exec 9>/run/keeper-install.lock
umask 022
if command -v flock >/dev/null; then flock -n 9 || fail 'another install.sh runs on this host'; fi
clean_up() { for file in $draft $drafts; do rm -rf "$file"; done; }
trap clean_up EXIT
trap 'fail "stopped before its end: run it again"' HUP INT TERM
# A killed run may have left its draft.
clean_up
mkdir -p ${VERSIONS}
if [ -n "$package" ]; then add_version; fi

installer=$(readlink -f "\${command:-${COMMAND}}")
"$installer" init-host >/dev/null 2>&1 || fail "$installer does not run, or is too old for this script: give the archive of a newer release"

copy_files
systemctl daemon-reload
systemctl --quiet enable "$@"
"$installer" init-host \${command:+--command "$command"} $back $force "$@"
if [ -e "$here/${KEEPER_UNIT}" ]; then systemctl --quiet enable --now keeper-backup.timer; fi
`
