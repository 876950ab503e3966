/** A file beside the last good values, in which a supervisor keeps what its program has run with. */

import type { FedConfigs } from '../core/feed.js'
import { hashOf, parseValue } from '../core/values.js'
import { KeeperClientError } from '../errors.js'
import type { ProgramMemory } from '../program-link.js'

/** Reads and replaces one file. */
export interface TextFile {
  /** Resolves with undefined if the file is missing, or if it or `decode` fails. */
  load<Content>(decode: (text: string) => Content): Promise<Content | undefined>
  save(text: string): Promise<void>
  readonly isSealed: boolean
}

const format = 'keeper program 1'

interface Body {
  readonly configs: readonly {
    readonly name: string
    readonly revision: number
    readonly hash: string
    readonly isSecret: boolean
    readonly shortSecrets?: readonly string[] | undefined
    readonly syntax?: string | undefined
    readonly text: string
  }[]
  readonly text: string
}

export const programMemory = (file: TextFile): ProgramMemory => ({
  load: () => file.load(decode),
  async save({ configs, text }) {
    const all = Object.entries(configs).map(([name, config]) => {
      const { revision = 0, hash = '', isSecret, shortSecrets, syntax, bytes = [] } = config
      return { name, revision, hash, isSecret, shortSecrets, syntax, text: Buffer.from(bytes).toString() }
    })
    if (!file.isSealed && all.some(({ isSecret }) => isSecret))
      throw new KeeperClientError('E_INVALID_ARGUMENT', 'they hold secrets: set KEEPER_LAST_GOOD_KEY')
    const body = JSON.stringify({ configs: all, text } satisfies Body)
    await file.save(`${format} ${hashOf(Buffer.from(body))}\n${body}`)
  },
})

function decode(stored: string): { configs: FedConfigs; text: string } {
  const [header, body = ''] = stored.split('\n')
  if (header !== `${format} ${hashOf(Buffer.from(body))}`)
    throw new KeeperClientError('E_CORRUPT', 'its checksum does not match')
  const { configs, text } = JSON.parse(body) as Body
  const entries = configs.map(({ name, text, ...version }) => {
    const bytes = Buffer.from(text)
    return [name, { ...version, bytes, value: parseValue(bytes, version.hash) }] as const
  })
  return { configs: Object.fromEntries(entries), text }
}
