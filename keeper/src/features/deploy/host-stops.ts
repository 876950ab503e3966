/** Ends the stops by `keeper agent stop`. Only the agent stores such a stop, so that it holds without the keepers. */

import { briefList } from '../../base/brief-list.js'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { groupBy } from '../../base/lists.js'
import type { Process } from '../../model/process.js'
import { instanceOf, readProcess } from '../../model/process.js'
import { causeOf } from '../../model/sentences.js'
import type { StoreReader } from '../../store/types.js'
import type { AgentQuestions } from './questions.js'

/** The instances of one host that stay stopped, and why. */
interface Refusal {
  readonly host: string
  readonly paths: readonly string[]
  readonly why: string
}

/** Starts those of the instances that were stopped on their hosts. Rejects with E_CONFLICT if one stays stopped. */
export async function endHostStops(
  store: StoreReader,
  questions: AgentQuestions,
  paths: readonly string[],
): Promise<void> {
  const stopped = paths
    .map((path) => readProcess(store, path))
    .filter(({ run }) => causeOf(run).kind === 'stopped-on-host')
  const byHost = groupBy(stopped, ({ placement }) => placement?.host ?? '')
  const outcomes = await Promise.all(Array.from(byHost, ([host, all]) => startOn(questions, host, all)))
  const refusals = outcomes.filter((one) => one !== undefined)
  const [first] = refusals
  if (!first) return
  const names = refusals.flatMap((one) => one.paths.map(instanceOf))
  throw new KeeperError(
    'E_CONFLICT',
    `${briefList(names)} ${names.length > 1 ? 'stay stopped on their hosts' : 'stays stopped on its host'}, because ${first.why}: run \`keeper agent start ${names[0]}\` on ${first.host}`,
  )
}

async function startOn(questions: AgentQuestions, host: string, all: readonly Process[]): Promise<Refusal | undefined> {
  const paths = all.map(({ path }) => path)
  for (const [at, path] of paths.entries()) {
    try {
      await questions.ask(host, { kind: 'start', path })
    } catch (thrown) {
      return { host, paths: paths.slice(at), why: asKeeperError(thrown).message }
    }
  }
  return undefined
}
