/** Takes the files of the config `push/a` through the compiler and a keeper to a host. */

import { parseExact } from '@keeper/proto/wire'
import { variantFor } from '../../model/audience.js'
import { bareSyntaxOf } from '../formats/syntax.js'
import { rendered } from '../render/rendered.js'
import { spellingJobOf, syntaxOfJob } from '../rewrite/spelling.js'
import { compiledAsStored } from './effective.js'

const own = { instance: 'a-1', address: '::1', data: undefined, port: () => 80 }
const noLists = { of: async () => [], leftOut() {} }

/** What a host in the zone bj is sent, and the file that it writes. `isOld` stands for a record of 0.14.0. */
export function through(
  files: Record<string, string | Uint8Array>,
  { secret = '', pointer = '', as = '', env = 'prod', isOld = false } = {},
) {
  const inPush = Object.entries(files).map(([name, text]) => [`push/${name}`, text])
  const output = compiledAsStored({
    '_keeper/settings.yaml': 'formats: {"*.conf": conf}',
    ...Object.fromEntries(inPush),
  })
  if (!output.ok) throw new Error(JSON.stringify(output.diagnostics))
  const config = output.configs.find(({ name }) => name === 'push/a')
  const variant = config && variantFor(config, { cluster: 'push', role: 'a', zone: 'bj', env })
  const base = config?.files[0]
  if (!variant || !base) throw new Error('the files have no config push/a')
  const job = spellingJobOf({ ...config, ...(!isOld && { keepsSource: true }) }, variant, (hash) =>
    output.blobs.get(hash),
  )
  const syntax = job ? syntaxOfJob(job) : bareSyntaxOf(base)
  const stored = Buffer.from(output.blobs.get(variant.hash) ?? []).toString()
  const json = stored.replaceAll(/\$\{secret:s\}/g, () => JSON.stringify(secret).slice(1, -1))
  const fed = { value: parseExact(json), bytes: Buffer.from(json), syntax, isSecret: json !== stored }
  const render = () => rendered({ name: 'push/a', pointer, file: as || base.path }, fed, own, noLists)
  return { syntax, value: fed.value, render, file: async () => (await render()).text }
}
