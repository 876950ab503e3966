/** The cases that share one keeper. Each works under a cluster name of its own. */

import { readdirSync } from 'node:fs'
import { join, parse } from 'node:path'
import { afterAll, beforeAll } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { folder, shared } from './declare.js'

/** Declares the timed cases of `cases/`, or all others, with their keeper. */
export async function declareCases({ isTimed }: { readonly isTimed: boolean }): Promise<void> {
  let keeper: KeeperProcess | undefined
  beforeAll(async () => {
    const key = join(folder(), 'secret.key')
    await keeperCommand(['secret', 'keygen', key])
    // It advertises a closed port, so that a process cannot go around a link that a case has cut.
    const extra = ['--advertise-client', await freeAddress(), '--secret-key-file', key]
    keeper = await KeeperProcess.start({ dataDir: join(folder(), 'data'), extra })
    shared.endpoint = keeper.endpoint
  })
  afterAll(() => keeper?.kill('SIGKILL'))

  shared.isTimed = isTimed
  for (const { name } of readdirSync(join(import.meta.dirname, 'cases')).map((file) => parse(file))) {
    shared.topic = name
    await import(`./cases/${name}.ts`)
  }
}
