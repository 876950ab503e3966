/** Finds breaking changes in the .proto files, with `buf breaking`. */

import { spawnSync } from 'node:child_process'
import { createRequire } from 'node:module'
import { join } from 'node:path'

const buf = createRequire(import.meta.url).resolve('@bufbuild/buf/bin/buf')

/** FILE is the strictest rule set: it guards the wire, the JSON form and generated code. */
const config = JSON.stringify({ version: 'v2', breaking: { use: ['FILE'] } })

/** buf's exit code when it has findings. A file that does not compile is a finding. */
const foundSomething = 100

export function protoBreaks(released: string, changed: string): string[] {
  const args = ['breaking', '--config', config, '--against', join(released, 'proto'), '--against-config', config]
  const { status, stdout, stderr, error } = spawnSync(process.execPath, [buf, ...args], {
    cwd: join(changed, 'proto'),
    encoding: 'utf8',
  })
  if (status === 0) return []
  if (status !== foundSomething) throw new Error(`buf failed: ${error ?? stderr}`)
  return `${stdout}${stderr}`.trim().split('\n')
}
