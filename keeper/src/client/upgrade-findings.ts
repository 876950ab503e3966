/** Finds what an upgrade to this release would refuse or stop. */

import { ownFileAdvice, sharedPathsOf } from '@keeper/agent/programs'
import { briefList } from '../base/brief-list.js'
import { groupBy } from '../base/lists.js'
import { isAgentsSession, roleOf } from '../model/process.js'
import { ACCESS_CONFIG } from '../model/records/access.js'
import type { PlacementRecord } from '../model/records/deploy.js'
import {
  DEFAULT_NAMESPACE,
  decodeRecord,
  type RecordKind,
  type RecordTypes,
  recordPath,
  recordRange,
} from '../model/records.js'
import { isProxied, roleFileName } from '../model/role.js'
import { type Outdated, outdatedOf } from '../model/versions.js'
import { decodeSnapshot } from '../node/snapshots/format.js'
import { systemKeysIn } from '../store/tables.js'
import type { CommandClient } from './lazy-client.js'
import { untilStopped } from './until-stopped.js'

export interface UpgradeFindings {
  readonly outdated: readonly Outdated[]
  /** For people: the deployed programs that would be stopped, or not be started again. */
  readonly programs: readonly string[]
  readonly hasAccessFile: boolean
}

type Placements = readonly (readonly [path: string, placement: PlacementRecord])[]

/**
 * Reads a snapshot, because no other call of 0.14.0 shows the SDKs of the sessions. That needs the permission `backup`.
 * The snapshot is not kept, and does not count as a backup. Rejects as the client does.
 */
export async function findForUpgrade(
  client: CommandClient,
  signal: AbortSignal,
  onProgress?: (records: number) => void,
): Promise<UpgradeFindings> {
  async function* download(): AsyncGenerator<Uint8Array> {
    const call = await client.watch('snapshots', 'Save', { needsConfirm: true })
    for await (const piece of untilStopped(call, signal, 'stopped before the check was complete')) {
      onProgress?.(Number(piece.records))
      yield piece.bytes
    }
  }
  const rangeOf = await systemKeysIn((await decodeSnapshot(download())).records)
  const read = <Kind extends RecordKind>(kind: Kind): Map<string, RecordTypes[Kind]> =>
    new Map(
      rangeOf(recordRange(DEFAULT_NAMESPACE, kind)).map(({ key, value }) => [
        recordPath(key).path,
        decodeRecord(kind, value),
      ]),
    )
  const placements = [...read('placement')].filter(([, { host }]) => host !== '')
  const lives = [...read('life')].filter(([, { state }]) => state !== 'joined')
  const withLifecycle = new Set(lives.map(([path]) => roleOf(path)))
  const runs = read('run')
  const plain = placements.filter(
    ([path, { program }]) => runs.get(path)?.pid && !isProxied(program) && !withLifecycle.has(roleOf(path)),
  )
  const accessFile = read('config').get(ACCESS_CONFIG)
  return {
    outdated: [...read('instance').values()].flatMap(({ identity }) =>
      isAgentsSession(identity) ? [] : (outdatedOf(identity) ?? []),
    ),
    programs: [...(await withoutSlots(client, plain)), ...sharedFiles(placements)],
    hasAccessFile: accessFile !== undefined && !accessFile.removed,
  }
}

async function withoutSlots(client: CommandClient, placements: Placements): Promise<string[]> {
  const found: string[] = []
  for (const role of new Set(placements.map(([path]) => roleOf(path)))) {
    const { valueJson } = await client.call('configs', 'Get', { name: roleFileName(role) })
    if (JSON.parse(valueJson || '{}')?.slots)
      found.push(
        `${role} has \`slots\`, and its programs ask for none. A new agent stops them, and runs one in each slot`,
      )
  }
  return found
}

function sharedFiles(placements: Placements): string[] {
  const files = placements.flatMap(([path, { host, program }]) =>
    sharedPathsOf(program).map((file) => ({ path, host, file })),
  )
  return [...groupBy(files, ({ host, file }) => `${host} ${file}`).values()].flatMap((some) => {
    const [{ host, file }] = some
    const paths = some.map(({ path }) => path)
    return paths.length > 1
      ? `${briefList(paths)} share ${file} on ${host}. They run on, but only one starts again: ${ownFileAdvice(file)}`
      : []
  })
}
