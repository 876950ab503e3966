/**
 * The only module that knows the data folders of earlier releases. It runs once, at the agent's start.
 *
 * On disk it only sets modes and owners, adds links, and removes what nothing uses. It moves nothing, because a running
 * process knows its paths. Each step is atomic and can be repeated, so a kill at any point does no harm. A state only
 * gains fields, and reaches the disk with its next save. So the previous release can still read the folder.
 */

import { existsSync, lstatSync } from 'node:fs'
import { chmod, chown, readdir, stat, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { giveTo, nameOf, ownNameOf, possibleUsers, reachOfRole } from '../artefacts/artefacts.js'
import { wantedBy } from '../artefacts/wanted.js'
import { reasonOf } from '../errors.js'
import { filesOf } from '../files/owners.js'
import type { Machine } from '../machine.js'
import type { AgentOptions } from '../options.js'
import type { AllowList, User } from '../permissions/allow-list.js'
import { removeTree } from '../permissions/as-user.js'
import { roleOfName } from '../permissions/bindings.js'
import { workFolderOf } from '../permissions/own-files.js'
import type { Explained, ProcessCause, Program, Report, WantedArtefact } from '../protocol.js'
import { OTHER } from '../protocol.js'
import { keyOf } from './last-good.js'
import type { Launch, Saved, Started } from './saved-state.js'
import { folderOf, readStates } from './state-file.js'

type Lacking<Today, Keys extends keyof Today> = Omit<Today, Keys> & Partial<Pick<Today, Keys>>

/** A process as any release has stored it. */
interface StoredProcess extends Lacking<Omit<Started, 'launch'>, 'monotonicMs'> {
  readonly launch: Lacking<Launch, 'address' | 'lastGoodKey' | 'needsKeepers'>
}

/** A state file of any release. Those up to 0.12.0 have no causes beside their sentences. */
interface Stored extends Lacking<Omit<Saved, 'started'>, 'versions'> {
  readonly started?: StoredProcess | undefined
  /** The version that owns the last good values of 0.2.0, whose folders have no version in their names. */
  readonly firstVersion?: string | undefined
}

type Migrated = Saved & Pick<Stored, 'firstVersion'>

export interface Migration extends Pick<AgentOptions, 'dataDir' | 'address' | 'causeOf' | 'tell'> {
  readonly machine: Pick<Machine, 'monotonicMs' | 'wallMs' | 'proc'>
  readonly allowed: AllowList
}

/** Brings the data folder to today's form, and returns its states. A step that fails is reported, and left out. */
export async function migrate(migration: Migration): Promise<Saved[]> {
  const states = readStates(migration.dataDir, migration.tell).map((stored) => migrateState(migration, stored))
  for (const step of [closeInstanceFolders, closeSharedCopies, linkCopies, linkLastGood])
    await step(migration, states).catch((error: unknown) =>
      migration.tell(`cannot bring --data-dir up to date, and tries again at its next start: ${reasonOf(error)}`),
    )
  return states
}

function migrateState(migration: Migration, stored: Stored): Migrated {
  const { order, report } = stored
  const { exits, job, ended } = report
  const filled = <One extends Explained>(one: One): One => ({ ...one, cause: migration.causeOf(one) })
  const started = stored.started && migrateProcess(migration, stored, stored.started)
  return {
    ...stored,
    ...versionsOf(stored),
    order: { ...order, cause: causeOfWhy(migration, order) },
    report: {
      ...filled(report),
      exits: exits.map(filled),
      job: job ? filled(job) : uncountedAttemptOf(started),
      ended: ended && filled(ended),
      restartFor: report.restartFor ?? started?.restartFor,
    },
    started,
    ownFiles: stored.ownFiles ?? (started && filesOf(started.launch)),
  }
}

const causeOfWhy = (
  { causeOf }: Migration,
  { why, cause }: { readonly why: string; readonly cause?: ProcessCause | undefined },
): ProcessCause => causeOf({ reason: why, cause })

function migrateProcess(migration: Migration, stored: Stored, started: StoredProcess): Started {
  const { machine, address } = migration
  const { launch, stop, parent, wallMs } = started
  return {
    monotonicMs: machine.monotonicMs() - Math.max(0, machine.wallMs() - wallMs),
    ...(!parent && withoutParent(migration, stored, started)),
    ...started,
    launch: { address, lastGoodKey: stored.lastGoodKey, needsKeepers: false, ...launch },
    ...(stop && { stop: { ...stop, cause: causeOfWhy(migration, stop) } }),
  }
}

/**
 * A process that 0.2.0 started has no parent shell, and writes its log itself. So the agent asks the keepers for its
 * restart. A job runs to its end instead, and its result is then unknown.
 */
function withoutParent(
  { machine }: Migration,
  { order: { holder }, session }: Stored,
  { launch }: StoredProcess,
): Pick<Started, 'hasSdk' | 'restartFor'> {
  const restartFor = 'an agent of 0.2.0 started it, so its log is not rotated and its exit code is lost'
  // A session that the earlier agent kept for the program has the pid of that agent, which has ended.
  const hasSdk = holder !== undefined && holder.session === session && machine.proc.exists(holder.pid)
  return { ...(hasSdk && { hasSdk }), ...(!launch.order.isJob && { restartFor }) }
}

/** 0.2.0 did not count the attempts of a job. Without a count, the agent would repeat a run that may have succeeded. */
const uncountedAttemptOf = (started: Started | undefined): Report['job'] =>
  started?.launch.order.isJob
    ? { attempts: 1, failures: 0, startedWallMs: started.wallMs, reason: '', cause: OTHER }
    : undefined

/** 0.2.0 had one folder of last good values for all versions. It goes to the version that used it last, if that is known. */
function versionsOf({
  versions,
  order,
  report,
  started,
  session,
}: Stored): Pick<Migrated, 'versions' | 'firstVersion'> {
  if (versions) return { versions }
  const { state, restarts, generation } = report
  const hasRun =
    session !== undefined ||
    (generation === order.generation && (restarts > 0 || ['running', 'stopping', 'stopped', 'done'].includes(state)))
  const firstVersion = keyOf((started?.launch.order ?? order).program)
  return hasRun ? { versions: [firstVersion], firstVersion } : { versions: [] }
}

const programsOf = ({ order, started }: Saved): Program[] => [order.program, started?.launch.order.program ?? []].flat()

const isThere = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined

/** Links the folders of `firstVersion` to today's names. Removes them once that version is forgotten. */
async function linkLastGood({ dataDir }: Migration, states: readonly Migrated[]): Promise<void> {
  for (const state of states) {
    const { order, started, versions, firstVersion = '' } = state
    const folder = folderOf(dataDir, order.path)
    const isKept = [...versions, ...programsOf(state).map(keyOf)].includes(firstVersion)
    for (const name of await readdir(folder)) {
      if (!/^(?:configs|state-.+)$/.test(name) || /@\w{16}$/.test(name)) continue
      const link = join(folder, `${name}@${firstVersion}`)
      if (isKept && !isThere(link)) await symlink(name, link)
      if (isKept || started?.launch.stateDir === join(folder, name)) continue
      for (const path of [link, join(folder, name)]) await removeTree(path)
    }
  }
}

/** 0.2.0 left the folders and logs of instances readable by all users, and owned their work folders. */
async function closeInstanceFolders({ dataDir }: Migration, states: readonly Saved[]): Promise<void> {
  const processes = join(dataDir, 'processes')
  const launches = new Map(states.map(({ order, started }) => [folderOf(dataDir, order.path), started?.launch]))
  for (const folder of (await readdir(processes)).map((name) => join(processes, name))) {
    if (!(await stat(folder)).isDirectory()) continue
    await chmod(folder, 0o711)
    for (const name of await readdir(folder)) if (/^log(?:\.\d+)?$/.test(name)) await chmod(join(folder, name), 0o600)
    const work = workFolderOf(folder)
    const launch = launches.get(folder)
    // The work folder of a program that runs as root keeps its mode.
    if (!lstatSync(work, { throwIfNoEntry: false })?.isDirectory() || launch?.user.uid === 0) continue
    if (launch?.cwd === work) await chown(work, launch.user.uid, -1)
    await chmod(work, 0o700)
  }
}

/** 0.2.0 made one copy of an artefact for all users. Its name lacks the `.uid` of today's copies. */
const sharedNameOf = (artefact: WantedArtefact): string => nameOf(artefact)
const isSharedName = (name: string): boolean => /-[0-9a-f]{16}$/.test(name)

/**
 * Restricts the shared copies. A copy goes to the user whose processes use it, because they may run in it and its source
 * may be gone. A copy that root or several users use stays open until it is pruned.
 */
async function closeSharedCopies({ dataDir, allowed }: Migration, states: readonly Saved[]): Promise<void> {
  const folder = join(dataDir, 'artefacts')
  const used = states.flatMap(programsOf).flatMap((program) => wantedBy(program) ?? [])
  for (const name of (await readdir(folder)).filter(isSharedName)) {
    const path = join(folder, name)
    if (((await stat(path)).mode & 0o001) === 0) continue
    const users = used.flatMap((one) => (sharedNameOf(one) === name ? possibleUsers(allowed, one) : []))
    // An unused copy goes to the only allowed user, unless that is root. Otherwise only the agent may enter it.
    const [owner, other] = new Set(users.length > 0 ? users : allowed.users)
    if (owner && !other && owner.uid !== 0) await giveTo(owner, path)
    else if (users.length === 0) await chmod(path, 0o700)
  }
}

/**
 * Links the copies that instances have run in to today's names, because their source may have changed or be gone. Such
 * a copy is a shared one, or one from before each `version` had its own.
 */
async function linkCopies({ dataDir, allowed }: Migration, states: readonly Saved[]): Promise<void> {
  const folder = join(dataDir, 'artefacts')
  for (const artefact of states.flatMap(artefactsOf))
    for (const user of possibleUsers(allowed, artefact)) {
      const reach = reachOfRole(allowed, artefact)
      const link = join(folder, ownNameOf(artefact, user, reach))
      const own = ownNameOf({ ...artefact, version: undefined }, user, reach)
      const shared = sharedNameOf(artefact)
      if (isThere(link)) continue
      if (existsSync(join(folder, own))) await symlink(own, link)
      else if (reach.length === 0 && mayEnter(user, join(folder, shared))) await symlink(shared, link)
    }
}

/** The artefacts for which an earlier copy may be reused. Of those with a `version`, only the one that ran last qualifies. */
function artefactsOf(state: Saved): WantedArtefact[] {
  const { order, started, report } = state
  const wanted = (program: Program): WantedArtefact | [] => wantedBy(program, roleOfName(order.path)) ?? []
  const { program } = started?.launch.order ?? order
  // The report has the version of the last start. The order may have a newer one, which has not run.
  const ran = program.version !== undefined && report.version !== '' ? [{ ...program, version: report.version }] : []
  const withoutVersion = programsOf(state)
    .flatMap(wanted)
    .filter(({ version }) => version === undefined)
  return [...ran.flatMap(wanted), ...withoutVersion]
}

function mayEnter({ uid }: User, folder: string): boolean {
  const found = lstatSync(folder, { throwIfNoEntry: false })
  return found !== undefined && (found.uid === uid || (found.mode & 0o001) !== 0)
}
