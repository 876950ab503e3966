import { commandCases } from './cases/commands.js'
import { eventCases } from './cases/events.js'
import { keyCases } from './cases/keys.js'
import { lockCases } from './cases/locks.js'
import { processCases } from './cases/processes.js'
import { slotCases } from './cases/slots.js'
import type { Case } from './contract.js'
import type { OpenSubject } from './subject.js'

export const cases: readonly Case[] = [processCases, slotCases, lockCases, commandCases, eventCases, keyCases].flat()

/** Runs a case against a keeper of its own. */
export async function runCase(open: OpenSubject, { configs = {}, run }: Pick<Case, 'configs' | 'run'>): Promise<void> {
  const subject = await open(configs)
  try {
    await run(subject)
  } finally {
    await subject.close()
  }
}
