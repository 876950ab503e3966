/** Where this machine has seen each token accepted: one file for each token, in the user's state folder. */

import { createHmac } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { usualStateDir } from '@keeper/sdk/state-dir'
import { safeLine } from '../../base/safe-text.js'
import { writeFiles } from '../init/folder.js'
import type { ProcessIo } from '../process-io.js'

export interface Acceptance {
  /** Absent if the file is damaged. The token then goes nowhere without a confirmation. */
  readonly clusterId?: string | undefined
  /** By a way to authenticate keepers: the addresses that may get the token in that way. */
  readonly addresses: Readonly<Record<string, readonly string[]>>
}

/** It differs from the hash that keepers store, so the name is of no use to a keeper's clients. */
const fileOf = (token: string): string => createHmac('sha256', token).update('accepted-tokens').digest('hex')

/** The memory as one run of a command sees it. */
export class TokenMemory {
  /** The sites whose next change of cluster, CA or address the operator has confirmed. */
  readonly confirmed: Set<string> = new Set()
  readonly #io: ProcessIo
  readonly #unsaved = new Map<string, Acceptance>()

  constructor(io: ProcessIo) {
    this.#io = io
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

  /** If the file cannot be replaced, it warns once, and remembers until the command ends. */
  write(token: string, acceptance: Acceptance): void {
    try {
      writeFiles(this.#folder(), {}, { [fileOf(token)]: `${JSON.stringify(acceptance, undefined, 2)}\n` })
    } catch (cause) {
      const why = (cause as Error).message
      if (this.#unsaved.size === 0)
        this.tell(`this run does not remember where tokens go, so set KEEPER_STATE_DIR: ${why}`)
      this.#unsaved.set(token, acceptance)
    }
  }

  tell(text: string): void {
    this.#io.stderr.write(`keeper: ${safeLine(text)}\n`)
  }

  #folder(): string {
    const { env } = this.#io
    return join(env.KEEPER_STATE_DIR || usualStateDir(env), 'accepted-tokens')
  }
}
