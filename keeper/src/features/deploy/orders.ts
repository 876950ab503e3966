/** `agent.follow`: streams a host's orders (the desired state of each instance) to its agent, then each change. */

import { isDeepStrictEqual } from 'node:util'
import type { Following, Inventory, Message, Order, Program } from '@keeper/agent'
import { SECRETS_MARK } from '@keeper/agent/mask'
import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readEnvSecrets } from '../../model/env-secrets.js'
import { currentRun, instanceOf, isAgentsSession, readProcess, roleOf } from '../../model/process.js'
import { readRecord, readRecords } from '../../model/read.js'
import { ACCESS_CONFIG } from '../../model/records/access.js'
import type { PlacementRecord } from '../../model/records/deploy.js'
import { hostOfPreflight } from '../../model/records/placing.js'
import { decodeRecord, DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { isProxied, roleDefaults, roleOfFile } from '../../model/role.js'
import { causeOf } from '../../model/sentences.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import { onEachChange } from '../../runtime/record-watch.js'
import type { Actor } from '../../runtime/transact.js'
import type { CallStream } from '../../session/stream/calls.js'
import type { StoreReader } from '../../store/types.js'
import { type DeployedInstance, readInstance } from './fleet.js'
import { jobRulesOf } from './jobs.js'
import { labelsOn } from './masking.js'
import { preflightsOf } from './preflights.js'
import { adopt, adoptRuns, confirm, unclaimed } from './restore.js'
import { type DeployedRole, fits, readDeployedRoles } from './roles.js'
import type { Agent, DeployOptions } from './types.js'

const watched = [
  'placement',
  'instance',
  'life',
  'stopped',
  'config',
  'rollout',
  'host',
  'trial',
  'pin',
  'secret',
] as const

type Orderer = Actor & Pick<DeployOptions, 'masks' | 'fillSecrets'>

const namesSecrets = ({ kind, kv }: RecordChange): boolean =>
  kind === 'secret' || (kind === 'config' && kv !== undefined && Buffer.from(kv.value).includes('"secrets"'))

/** Sends orders until the stream ends. Only an instance's newest order counts, so a slow agent needs no queue. */
export async function sendOrders(
  actor: Orderer,
  claimant: Agent,
  { follows, runs }: Following,
  stream: CallStream<'agent.follow'>,
): Promise<void> {
  const { store } = actor.member
  const { host } = claimant
  const { signal } = stream
  // A member that lags behind must not take an agent back to older orders.
  await actor.member.linearizableRead({ signal })
  await adoptRuns(actor, claimant, runs)
  await adopt(actor, claimant, follows)
  const claimsEndMs = actor.clock.monotonic() + limits.claimMs
  /** The instances that are placed on this host; undefined until they are read. */
  let paths: Set<string> | undefined
  /** The roles whose standbys may start once a process on any host asks for a slot. */
  let coldRoles = new Set<string>()
  const concerns = (change: RecordChange): boolean => {
    const { kind, path, kv } = change
    if (kind === 'life' && coldRoles.has(roleOf(path))) return true
    if (path === ACCESS_CONFIG || namesSecrets(change)) return true
    // A `trial` record requests a preflight check of a program from a host's agent.
    if (kind === 'trial') return hostOfPreflight(path) === host
    const wasHere = paths?.has(path)
    // An empty kind means that any record may have changed.
    if (kind === '') paths = undefined
    else if (kind === 'placement' && kv && decodeRecord('placement', kv.value).host === host) paths?.add(path)
    else if (kind === 'placement') paths?.delete(path)
    const isForAll = kind === 'rollout' || kind === 'stopped' || roleOfFile(path) !== undefined
    return isForAll || wasHere || paths?.has(path) || path === host
  }
  let sent = new Set<string>()
  for await (const againIn of onEachChange(actor, { kinds: watched, concerns, signal })) {
    paths ??= new Set(
      readRecords(store, namespace, 'placement').flatMap(({ path, record }) => (record.host === host ? [path] : [])),
    )
    // After a restore, an instance that no agent has claimed may have moved. Give its new host time to report that.
    const unconfirmed = unclaimed(actor, paths)
    const leftMs = claimsEndMs - actor.clock.monotonic()
    if (unconfirmed.length > 0 && leftMs > 0) againIn(leftMs)
    else if (unconfirmed.length > 0) await confirm(actor, host, unconfirmed)
    const own = [...paths].filter((path) => claimant.mayRun(roleOf(path)))
    const secrets = own.flatMap((path) => secretsFor(actor, host, path))
    const all = [...secrets, ...messagesFor(actor, claimant, own, new Set(unconfirmed))]
    coldRoles = new Set(all.flatMap(({ order }) => (order?.startsInSlot ? roleOf(order.path) : [])))
    const messages = new Map(all.map((one) => [JSON.stringify(one), one]))
    for (const [text, message] of messages) if (!sent.has(text) && !stream.send(message)) await stream.writable()
    sent = new Set(messages.keys())
  }
}

/** Returns the secrets to mask in an instance's log, but only if the agent could read them with its credential. */
function secretsFor({ member: { store }, masks }: Orderer, host: string, path: string): Message[] {
  const placement = readRecord(store, namespace, 'placement', path)?.record
  const labels = labelsOn(store, host, path)
  // The process may still print a value that was replaced while it ran.
  const values = masks.present(namespace, labels, placement?.wallMs)
  // A `stray` placement is known only from the agent's own claim after a restore, so it gets no secrets.
  if (values.length === 0 || placement?.stray) return []
  return [{ secrets: { path, values } }]
}

function messagesFor(
  actor: Orderer,
  agent: Agent,
  paths: readonly string[],
  unconfirmed: ReadonlySet<string>,
): Message[] {
  const { store } = actor.member
  const { host: name, mayRun } = agent
  const roles = readDeployedRoles(store)
  const host = readRecord(store, namespace, 'host', name)?.record
  const orders = paths.flatMap((path) => {
    const role = roles.get(roleOf(path))
    const instance = readInstance(store, path, role)
    const order = unconfirmed.has(path) ? undefined : orderOf(instance, role)
    const secrets = role && envSecretsOf(actor, instance, role)
    const takesCompanion = order?.program.render !== undefined
    const startsInSlot = order?.hasSlots && !isProxied(order.program) && !asksForSlots(store, order)
    if (!order) return []
    const marks = { ...(takesCompanion && { takesCompanion }), ...(startsInSlot && { startsInSlot }) }
    return { ...order, ...marks, ...(secrets && { secrets }) }
  })
  const here = new Set(paths.map(roleOf))
  const fetch = [...roles.values()]
    .filter((role) => here.has(role.name) || (host && fits(role, name, host) && mayRun(role.name)))
    .flatMap(({ newArtefact, oldArtefact }) => [newArtefact ?? [], oldArtefact ?? []].flat())
  const inventory: Inventory = { paths, roles: [...roles.keys()], fetch, trials: preflightsOf(store, agent) }
  return [...orders.map((order) => ({ order })), { inventory }]
}

/** The secrets of `deploy.env`. The role's file decides, because after a restore a placement may come from the agent. */
function envSecretsOf(actor: Orderer, { path, placement }: DeployedInstance, role: DeployedRole): Order['secrets'] {
  const { program } = role.releaseFor(instanceOf(path))
  if (!program.env?.[SECRETS_MARK] || placement?.stray || !isDeepStrictEqual(program.env, placement?.program.env))
    return undefined
  const { version, placeholders } = readEnvSecrets(actor.member.store, path, program)
  try {
    const values = Object.fromEntries(placeholders.map(({ text, awaited }) => [text, actor.fillSecrets(text, awaited)]))
    if (Buffer.byteLength(Object.values(values).join('')) <= limits.envSecretsBytesMax) return { version, values }
    const error = `its secrets have over ${limits.envSecretsBytesMax} bytes: render them to a file`
    return { version, values: {}, error }
  } catch (thrown) {
    return { version, values: {}, error: asKeeperError(thrown).message }
  }
}

/** True if a process of the order's role and command has shown that it works only in a slot. */
function asksForSlots(store: StoreReader, { path, program }: Order): boolean {
  return readRecords(store, namespace, 'life', roleOf(path)).some(({ path: other, record: life }) => {
    const process = readProcess(store, other)
    const isOwnSession = process.live && !isAgentsSession(process.live.identity) && currentRun(process)?.pid
    return (
      isOwnSession && life.state !== 'joined' && isDeepStrictEqual(process.placement?.program.command, program.command)
    )
  })
}

function orderOf(
  { path, placement, holder, stopped, pin }: DeployedInstance,
  role: DeployedRole | undefined,
): Order | undefined {
  if (!placement) return undefined
  const { generation, program, revision, job, storeEpoch } = placement
  const { startMs, stopMs } = role ?? roleDefaults
  const isPinnedElsewhere = program.data === true && pin !== undefined && pin.host !== placement.host
  const settings = { isJob: job !== undefined, hasSlots: role?.hasSlots === true, startMs, stopMs }
  return {
    path,
    generation,
    program: role ? withLogsOf(role, program) : program,
    revision,
    ...settings,
    ...(job && { job: jobRulesOf(placement, role) }),
    ...(storeEpoch && { storeEpoch }),
    ...desiredStateOf(placement, stopped, role, isPinnedElsewhere),
    ...(holder && { holder }),
    ...(causeOf(placement).kind === 'unhealthy' && { wantsStack: true }),
    ...(program.data && pin?.host === placement.host && { pin: pin.isMade ? 'made' : 'new' }),
  }
}

/** Returns the program with the role's newest `logs` setting, which applies at once, even ahead of a rollout step. */
function withLogsOf({ program: { logs } }: DeployedRole, program: Program): Program {
  const { logs: _own, ...rest } = program
  return logs ? { ...program, logs } : rest
}

/** `want: 'leave'` tells the agent to leave the process alone: it neither stops the process nor starts a new one. */
function desiredStateOf(
  placement: PlacementRecord,
  stopped: DeployedInstance['stopped'],
  role: DeployedRole | undefined,
  isPinnedElsewhere: boolean,
): Pick<Order, 'want' | 'why' | 'cause'> {
  const { leaving, job, why } = placement
  const cause = causeOf(placement)
  const other = { kind: 'other' } as const
  if (stopped)
    return {
      want: stopped.atOnce ? 'kill' : 'stop',
      why: `stopped by ${stopped.author}${stopped.reason && `: ${stopped.reason}`}`,
      cause: { kind: 'stopped-by-operator' },
    }
  if (leaving) return { want: 'stop', why, cause }
  if (job && !job.isDue) return { want: 'stop', why: 'it waits for its time', cause: other }
  if (job?.run?.closing) return { want: 'leave', why: 'its run gets no further attempt on this host', cause: other }
  // The scheduler moves the instance some time after its pin. A start on this host would fail meanwhile.
  if (isPinnedElsewhere) return { want: 'leave', why: 'its data has moved to another host', cause: other }
  return role ? { want: 'run', why, cause } : { want: 'leave', why: 'its role has no deploy', cause: other }
}
