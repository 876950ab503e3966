/** Whole commands, while the processes run. */

import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { keeperProcess } from '../../harness/command-line.js'
import { writeTree } from '../../harness/tree.js'
import { configName, roomValue } from '../clients/room.js'
import { type Figures, mediansOf, type Stage, timed } from './stage.js'

/** The time of a command, and the keepers' CPU, as `NAMEMs` and `NAMECpuMs`. Throws if it fails. */
async function run(stage: Stage, ...args: [name: string, ...string[]]): Promise<Figures> {
  const { endpoints, ca } = stage.cluster.blueprint
  // With NODE_EXTRA_CA_CERTS, Node parses all root certificates at its start.
  const env = {
    KEEPER_ENDPOINTS: endpoints.join(),
    XDG_CACHE_HOME: stage.folder,
    NODE_EXTRA_CA_CERTS: '',
    ...(ca && { KEEPER_CACERT: ca }),
  }
  const { ms, cpuMs } = await timed(stage, async () => {
    const { code, stdout, stderr } = await keeperProcess(args, env, join(stage.tree, 'keeper/bin/keeper.js'))
    if (code !== 0) throw new Error(`keeper ${args.join(' ')} ended with ${code}: ${stdout}${stderr}`)
  })
  return { [`${args[0]}Ms`]: ms, [`${args[0]}CpuMs`]: cpuMs }
}

export async function applyScene(stage: Stage): Promise<Figures> {
  const others = Array.from({ length: stage.configs - 1 }, (_, at) => [`other/c${at}.json`, `{"at":${at}}`])
  const room = `${configName}.json`
  let seq = 1_000
  const files = { ...Object.fromEntries(others), [room]: String(roomValue(seq, 500)) }
  const dir = await writeTree(join(stage.folder, 'config'), files)
  const source = ['--source', 'bench']
  await run(stage, 'apply', dir, ...source, '--wait', '--takeover')
  return mediansOf(stage, async () => {
    await writeFile(join(dir, room), roomValue(++seq, 500))
    const applied = await run(stage, 'apply', dir, ...source, '--wait')
    await writeFile(join(dir, room), roomValue(++seq, 500))
    return { ...applied, ...(await run(stage, 'plan', dir, ...source)) }
  })
}

export const listsScene = (stage: Stage): Promise<Figures> =>
  mediansOf(stage, async () => ({
    ...(await run(stage, 'ps')),
    ...(await run(stage, 'ledger', configName)),
    ...(await run(stage, 'status')),
    ...(await run(stage, 'discover', configName)),
  }))
