/** The service: it answers each request with the page of its artefact. Its agent says who it is and where it listens. */

import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { Keeper } from '@keeper/sdk'

const page = readFileSync('page.txt')
const server = createServer((_request, response) => response.end(page))
const keeper = await Keeper.join({ handleSignals: true })

keeper.run({
  async start() {
    await once(server.listen(Number(process.env.KEEPER_PORT_HTTP), '127.0.0.1'), 'listening')
    console.log(`${process.env.KEEPER_INSTANCE} serves ${process.env.KEEPER_VERSION}`)
  },
  // Nobody picks this process any more, but requests may still be on their way.
  drain: () => sleep(1_000),
  async stop() {
    await once(server.close(), 'close')
  },
})
