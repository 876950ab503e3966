/** Where Keeper lies on a host. `install.sh` of every release relies on these paths. It does no I/O. */

/** The units run this link. It leads to `bin/keeper` of one version. */
export const COMMAND = '/usr/local/bin/keeper'
export const HOME = '/opt/keeper'
/** It has a folder for each version, with `bin/keeper`, `node/bin/node` and the npm package as `lib`. */
export const VERSIONS: string = `${HOME}/versions`
/** A link to the command that `COMMAND` led to before. */
export const PREVIOUS: string = `${HOME}/previous`
/** It describes an install that has changed the links and has not ended, so that the next one can finish it. */
export const UNFINISHED: string = `${HOME}/unfinished.json`
export const SETTINGS = '/etc/keeper'

export const KEEPER_UNIT = 'keeper.service'
export const AGENT_UNIT = 'keeper-agent.service'

/** `bin/keeper` of a version. */
export const launcherScript: string = `#!/bin/sh
# The links are resolved once, so a running command loads no file of another version. The PATH stays as it is, so the
# programs that it starts do not get this Node.
keeper_folder=$(command -p readlink -f "$0")
keeper_folder=\${keeper_folder%/bin/keeper}
exec "$keeper_folder/node/bin/node" "$keeper_folder/lib/keeper/bin/keeper.js" "$@"
`
