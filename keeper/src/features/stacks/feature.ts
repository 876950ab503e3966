import { type ExitsResponse, type StacksHandlers, services, type TakeStacksResponse } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readHealth } from '../../model/health.js'
import { readProcess, roleOf } from '../../model/process.js'
import { selectPaths } from '../../model/selector.js'
import type { Calls } from '../../session/grpc/calls.js'
import { causeOnWire } from '../../session/grpc/cause-on-wire.js'
import type { Rights } from '../../session/rights.js'
import type { Feature, Platform } from '../feature.js'
import { readExits, selectEnded } from './exits.js'
import { Offers } from './offers.js'
import type { StacksContext, StacksOptions } from './stacks.js'
import { StackFetcher } from './stacks.js'

/** Serves stack traces of hung processes, and the exit history of instances. */
export function stacksFeature(platform: Platform, options: StacksOptions): Feature {
  const context = { ...platform, ...options }
  const offers = new Offers(platform)
  const stacks = new StackFetcher(context, offers)
  const handlers = (calls: Pick<Calls, 'unary'>): StacksHandlers => ({
    Take: calls.unary(async ({ target }, { rights, signal }) => {
      await platform.quorum.read({ orOld: true, signal })
      const paths = await ranked(context, stacks, target, rights)
      // Refuse if profiling is off for every process. The empty path tests the switch for the whole cluster.
      const offs = (paths.length > 0 ? paths : ['']).map(options.switchedOff)
      if (offs.every(Boolean)) throw offs[0]
      const taken = await Promise.all(paths.slice(0, limits.profileProcessesMax).map((path) => stacks.take(path)))
      return { stacks: taken, processes: paths.length } as TakeStacksResponse
    }),
    Exits: calls.unary(async ({ target, orOld }, { rights, signal }) => {
      const oldSinceMs = await platform.quorum.read({ orOld, signal })
      const list = await readExits(context, target, rights)
      const exits = list.exits.map((exit) => ({ ...exit, cause: causeOnWire(exit) }))
      return { ...list, exits, oldSinceMs } as ExitsResponse
    }),
    Offer: calls.unary((request, { signal }) => offers.hold(request, signal)),
  })
  return {
    services: [{ definition: services.stacks, handlers: (calls) => handlers(calls.inDefaultNamespace()) }],
    sessions: {
      calls: {
        'agent.stack'(session, { path }) {
          const { host, mayRun } = options.agentOf(session)
          if (readProcess(platform.member.store, path).placement?.host !== host || !mayRun(roleOf(path)))
            throw new KeeperError('E_NOT_FOUND', `${path} is not placed on ${host}`)
          return stacks.take(path)
        },
      },
    },
    stop: () => offers.stop(),
  }
}

/** A target's instances that the client may profile. Instances that are known to hang come first. */
async function ranked(
  { member: { store }, quorum }: StacksContext,
  stacks: StackFetcher,
  target: string,
  rights: Rights,
): Promise<string[]> {
  const allowed = (paths: string[]): string[] => paths.filter((path) => rights.may('command', path))
  const [present, ended] = [allowed(selectPaths(store, target)), allowed(selectEnded(store, target, true))]
  const all = [...new Set([...present, ...ended])]
  if (all.length < 2) return all
  const blocked = await stacks.blocked()
  const moment = quorum.moment()
  // The order is: blocked, not healthy, healthy, not running.
  const rankOf = (path: string): number => {
    if (blocked.has(path)) return 0
    const process = readProcess(store, path)
    if (!process.live && !process.run?.pid) return 3
    return readHealth(store, process, moment).state === 'healthy' ? 2 : 1
  }
  return all
    .map((path) => ({ path, rank: rankOf(path) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ path }) => path)
}
