import { join } from 'node:path'
import { build } from 'esbuild'
import { freePorts } from '../../../keeper/src/transport/testing/free-address.js'
import { asShipped } from '../../harness/as-shipped.js'
import { dial } from '../clients/grpc-stream.js'
import { authorityOf } from '../clients/line.js'
import type { Blueprint, ServerTls } from './cluster.js'

/** Servers of `floor-server.ts`, on a keeper's Node and with its flags. They know nothing of each other. */
export async function floorBlueprint(folder: string, size: number, tls?: ServerTls): Promise<Blueprint> {
  // A bundle, because the loader of TypeScript would count in the servers' memory.
  const outfile = join(folder, 'floor.cjs')
  const entryPoints = [join(import.meta.dirname, 'floor-server.ts')]
  await build({ entryPoints, outfile, bundle: true, platform: 'node', logLevel: 'error' })
  const ports = await freePorts(size)
  const endpoints = ports.map((port) => `127.0.0.1:${port}`)
  const { argv, env } = asShipped()
  return {
    name: 'floor',
    kind: 'keeper',
    title: 'floor',
    size,
    endpoints,
    ca: tls?.ca,
    launch: (at) => ({ argv: [...argv.with(-1, outfile), `${ports[at]}`, ...(tls ? [tls.cert, tls.key] : [])], env }),
    async probe(at) {
      const connection = await dial(endpoints[at] as string, authorityOf(tls ?? {})).catch(() => undefined)
      connection?.close()
      return connection && { leader: at === 0, term: 0 }
    },
  }
}
