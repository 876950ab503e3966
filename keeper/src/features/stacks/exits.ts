import type { Plain } from '@keeper/proto'
import { asKeeperError, invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readProcess } from '../../model/process.js'
import { readRecord, readRecords } from '../../model/read.js'
import { labelsOf } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { labelsOfPath, parseSelector, selectPaths, selects } from '../../model/selector.js'
import type { Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import { shownExit } from './shown.js'
import type { StacksContext } from './stacks.js'

interface ExitList {
  readonly exits: Plain.KeptExit[]
  readonly missing: string[]
}

const emptyExit = { ageMs: 0, pid: 0, version: '', planned: false, log: '', omittedBefore: 0 }

/**
 * Selects a target's instances whose session has ended, from their final states (`lastword`). With `isSilent`, it
 * selects only those whose session expired, because their processes may be hung.
 */
export function selectEnded(store: StoreReader, target: string, isSilent = false): string[] {
  const selector = parseSelector(target)
  return readRecords(store, namespace, 'lastword').flatMap(({ path, record: { identity, why } }) =>
    selects(selector, labelsOf(identity)) && (!isSilent || why === 'expired') ? [path] : [],
  )
}

/** Returns an instance's exits, newest first. Rejects with E_NOT_FOUND, or E_INVALID_ARGUMENT if several match. */
export async function readExits(
  context: StacksContext,
  target: string,
  rights: Rights,
): Promise<ExitList & { instance: string }> {
  const { store } = context.member
  // Each agent's `ability` record lists the instances for which that agent stores exits.
  const abilities = readRecords(store, namespace, 'ability')
  const selector = parseSelector(target)
  const readable = (paths: string[]): string[] => [...new Set(paths)].filter((one) => rights.may('read', one))
  const kept = (): string[] =>
    abilities.flatMap(({ record }) => record.exits ?? []).filter((one) => selects(selector, labelsOfPath(one)))
  const present = readable(selectPaths(store, target))
  // Look among past instances only if no present one matches.
  const [path, ...others] = present.length > 0 ? present : readable([...kept(), ...selectEnded(store, target)])
  if (path === undefined)
    throw new KeeperError('E_NOT_FOUND', `no process is known as ${target}: \`keeper ps\` lists processes`)
  if (others.length > 0) throw invalidArgument(`${target} is ${others.length + 1} processes: name one, such as ${path}`)
  const { placement } = readProcess(store, path)
  const keeping = abilities.flatMap(({ path: host, record }) => (record.exits?.includes(path) ? [host] : []))
  const hosts = [...new Set([...(placement?.host ? [placement.host] : []), ...keeping])]
  if (hosts.length === 0) return { instance: path, ...lastEnd(store, path) }
  const parts = await Promise.all(hosts.map((host) => atHost(context, host, path)))
  const all = parts.flatMap(({ exits }) => exits).sort((a, b) => b.wallMs - a.wallMs)
  let bytes = 0
  const exits = all.filter((exit) => {
    bytes += Buffer.byteLength(JSON.stringify(exit))
    return bytes <= limits.exitsAnswerBytes
  })
  const cut = exits.length < all.length ? [`${all.length - exits.length} older exits do not fit into the answer`] : []
  return { instance: path, exits, missing: [...parts.flatMap(({ missing }) => missing), ...cut] }
}

/** Queries the host's agent. Without an answer, falls back to the exit times and reasons in its last report. */
async function atHost(
  { member: { store }, ask, maskOf }: StacksContext,
  host: string,
  path: string,
): Promise<ExitList> {
  const reported = (why: string): ExitList => {
    const { placement, run } = readProcess(store, path)
    if (placement?.host !== host) return { exits: [], missing: [`${why}: the exits on that host are missing`] }
    const exits = (run?.exits ?? []).map((exit) => ({ ...emptyExit, ...exit, ageMs: exit.ageMs ?? 0, host }))
    return { exits, missing: [`${why}: log lines, stacks, planned stops and older exits are missing`] }
  }
  try {
    const exits = await ask<Plain.KeptExitList>(host, { kind: 'exits', path })
    const masking = maskOf(host, path)
    // Exits from before the agent kept records of them are only in its report.
    const olderExits = reported('').exits.filter(
      ({ wallMs }) => wallMs < (exits[0]?.wallMs ?? Number.POSITIVE_INFINITY),
    )
    return {
      exits: [...olderExits, ...exits.map((exit) => shownExit({ ...exit, host }, masking))],
      missing: olderExits.length > 0 ? [`${host} has no log lines of its oldest exits`] : [],
    }
  } catch (thrown) {
    return reported(asKeeperError(thrown).message)
  }
}

function lastEnd(store: StoreReader, path: string): ExitList {
  const missing = ['no agent keeps its exits: only the end of its last session is known, without log lines']
  const last = readRecord(store, namespace, 'lastword', path)?.record
  if (!last) return { exits: [], missing }
  const { host, pid, version = '' } = last.identity
  const reason =
    last.reason ||
    { left: 'it left', expired: 'its session expired', replaced: 'another process took its name' }[last.why]
  return {
    exits: [
      {
        ...emptyExit,
        wallMs: last.endedWallMs,
        reason,
        cause: last.cause,
        host,
        pid,
        version,
        planned: last.why === 'left',
      },
    ],
    missing,
  }
}
