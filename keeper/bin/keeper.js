#!/bin/sh
':' //; keeper_command=$(for word; do case $word in serve|exec|dev|agent) echo "$word"; break;; esac; done)
':' //; [ "$keeper_command" = serve ] && export MALLOC_MMAP_THRESHOLD_="${MALLOC_MMAP_THRESHOLD_-262144}" MALLOC_TRIM_THRESHOLD_="${MALLOC_TRIM_THRESHOLD_-4194304}" MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX-1}"
':' //; case $keeper_command in exec|dev) KEEPER_ENVIRON=$(base64 2>/dev/null </proc/$$/environ) && [ ${#KEEPER_ENVIRON} -lt 130000 ] && export KEEPER_ENVIRON;; esac
':' //; [ "$keeper_command" = agent ] && exec node --max-semi-space-size=2 ${KEEPER_NODE_FLAGS-} "$0" "$@"
':' //; exec node --max-semi-space-size=32 --heap-growing-percent=200 ${KEEPER_NODE_FLAGS-} "$0" "$@"

// The shell reads the lines above and starts Node. The MALLOC variables make glibc return the memory of large values.
// V8 gets a large young generation, and marks its heap less often: a keeper's data lies in buffers beside the heap,
// which V8 counts against the heap's limit. An agent's heap stays small. KEEPER_NODE_FLAGS adds flags, for profiles.
import { run } from '../dist/cli/program.js'

// A shell drops variables with names like `server.port`, and adds its own. A command gets those that the shell got.
const environ = process.env.KEEPER_ENVIRON
if (environ) {
  for (const name of Object.keys(process.env)) delete process.env[name]
  const entries = Buffer.from(environ, 'base64').toString()
  for (const [, name, value] of entries.matchAll(/([^=\0]+)=([^\0]*)/g)) process.env[name] = value
}

process.exitCode = await run(process.argv.slice(2))
