/** Where this machine has seen each token accepted: one file for each token, in the user's state folder. */

import { createHmac, randomUUID } from 'node:crypto'
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { usualStateDir } from '@keeper/sdk/state-dir'
import type { Notify } from '../types.js'

export interface Acceptance {
  /** Absent if the file is damaged. The token then goes nowhere without a confirmation. */
  readonly clusterId?: string | undefined
  /** For each way to authenticate keepers, such as a CA: the addresses that may get the token. */
  readonly addresses: Readonly<Record<string, readonly string[]>>
}

/** The file name differs from the hash that keepers store, so it is useless in a request to a keeper. */
const fileOf = (token: string): string => createHmac('sha256', token).update('accepted-tokens').digest('hex')

/** Reads and writes those files for one run of a command. */
export class TokenMemory {
  /** The sites whose next change of cluster, CA or address the operator has confirmed. */
  readonly confirmed: Set<string> = new Set()
  readonly notify: Notify
  readonly #env: NodeJS.ProcessEnv
  readonly #unsaved = new Map<string, Acceptance>()

  constructor(env: NodeJS.ProcessEnv, notify: Notify) {
    this.#env = env
    this.notify = notify
  }

  /** Undefined for a token that this machine has not seen accepted. */
  read(token: string): Acceptance | undefined {
    if (this.#unsaved.has(token)) return this.#unsaved.get(token)
    try {
      const { clusterId, addresses } = JSON.parse(readFileSync(join(this.#folder(), fileOf(token)), 'utf8'))
      if (Object.values(addresses).every(Array.isArray)) return { clusterId, addresses }
    } catch (thrown) {
      if ('syscall' in (thrown as Error)) return undefined
    }
    return { addresses: {} }
  }

  /** If the file cannot be replaced, it notifies once, and remembers until the command ends. */
  write(token: string, acceptance: Acceptance): void {
    try {
      this.#replace(fileOf(token), `${JSON.stringify(acceptance, undefined, 2)}\n`)
    } catch (cause) {
      if (this.#unsaved.size === 0) this.notify({ kind: 'tokens-unsaved', error: cause as Error })
      this.#unsaved.set(token, acceptance)
    }
  }

  /** Other commands read the file meanwhile, so it appears by a rename. */
  #replace(name: string, text: string): void {
    const path = join(this.#folder(), name)
    const draft = `${path}.${randomUUID()}`
    mkdirSync(this.#folder(), { recursive: true, mode: 0o700 })
    try {
      writeFileSync(draft, text, { mode: 0o644, flush: true })
      renameSync(draft, path)
    } finally {
      rmSync(draft, { force: true })
    }
  }

  #folder(): string {
    return join(this.#env.KEEPER_STATE_DIR || usualStateDir(this.#env), 'accepted-tokens')
  }
}
