/** Renders and writes the config files of a program under an agent, as its `deploy` describes them. */

import { constants, lstatSync, renameSync } from 'node:fs'
import { type FileHandle, mkdir, open, readlink, rm } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { FedConfigs } from '@keeper/sdk'
import { codeOf, reasonOf } from '../errors.js'
import type { Host } from '../host.js'
import { environmentOf, expand, upTargetOf } from '../launch/launch.js'
import { limits } from '../limits.js'
import type { InstanceLists } from '../lists/instance-lists.js'
import { allowedFor, pathFrom, pathOf, whyOutOfReach } from '../permissions/allow-list.js'
import { idsOf, mayEnter, removeTree } from '../permissions/as-user.js'
import { isBelow, roleOfName } from '../permissions/bindings.js'
import { workFolderOf } from '../permissions/own-files.js'
import type { Lists, ProcessValues } from '../protocol.js'
import { confirmUp, endsProgram, NotUp } from '../proxy/probe.js'
import type { Launch, Saved, Started } from '../state/saved-state.js'
import type { Running } from '../supervise/running.js'
import type { Check } from './check.js'
import type { FileRules } from './file-rules.js'
import { hashOf, type Rendering } from './file-set.js'
import type { ProgramFiles } from './reader.js'
import { noteWritten } from './secret-files.js'

/** Returns the KEEPER_PROCESS value that marks the check commands of an instance. */
export const checkMarkerOf = (marker: string): string => join(marker, 'check')

/** The same for `verify`, which may run beside a check. */
export const verifyMarkerOf = (marker: string): string => join(marker, 'verify')

/** Parses `deploy.render`. Each key is a config name with an optional `#` and JSON pointer; its value is the file. */
export const targetsOf = (launch: Launch): { name: string; pointer: string; file: string; written: string }[] =>
  Object.entries(launch.order.program.render ?? {}).map(([what, file]) => {
    const [name = '', pointer = ''] = what.split(/#(.*)/s)
    return { name, pointer, file: resolve(launch.cwd, expand(file, launch)), written: file }
  })

const valuesOf = ({ order, data, address, ports }: Launch): ProcessValues => ({
  instance: order.path.split('/')[2] ?? '',
  data,
  address,
  port: (name) => (Object.hasOwn(ports, name) ? ports[name] : undefined),
})

/** Refuses a list of the own role if each change restarts the program, because each restart would change the list. */
const withoutRestartLoop = ({ order }: Launch, lists: Lists): Lists => ({
  ...lists,
  async of(role) {
    if (order.program.onChange === 'restart' && role === roleOfName(order.path))
      throw new Error(`${role} lists itself, so onChange: restart would never end: use deploy.signal`)
    return await lists.of(role)
  },
})

export interface FilesOwner {
  readonly host: Host
  readonly saved: Saved
  running(): Running | undefined
  save(): void
}

export function rulesOf(
  { host, saved, running, save }: FilesOwner,
  launch: Launch,
  lists: InstanceLists,
  isUnhealthy: () => boolean,
): FileRules {
  const { onChange, check, verify, signal: given } = launch.order.program
  const name = `SIG${given?.replace(/^SIG/, '')}`
  const commandOf = (args: readonly unknown[], marker: string): Check => ({
    command: args.map((arg) => expand(String(arg), launch)),
    cwd: launch.cwd,
    env: environmentOf(host, launch),
    user: idsOf(launch.user),
    marker,
  })
  const renderAll = (configs: FedConfigs, from: Lists): Promise<Rendering[]> =>
    Promise.all(
      targetsOf(launch).map(async (one) => ({
        file: one.file,
        config: one.name,
        ...(await host.render(one, configs[one.name] ?? { value: undefined }, valuesOf(launch), from)),
        isSecret: configs[one.name]?.isSecret ?? false,
      })),
    )
  return {
    settings: JSON.stringify(launch.order.program),
    place: JSON.stringify([launch.cwd, launch.data, launch.address, launch.ports]),
    onChange: onChange ?? (given ? 'signal' : undefined),
    check: check && commandOf(check, checkMarkerOf(launch.marker)),
    verify: verify && commandOf(verify, verifyMarkerOf(launch.marker)),
    render: (configs, purpose) => lists.render(purpose, (from) => renderAll(configs, withoutRestartLoop(launch, from))),
    write: (files) =>
      withDrafts(host, launch, files, async (drafts) => {
        try {
          // Both loops are synchronous, so no other role of this agent can create its file between check and rename.
          for (const draft of drafts) requireReplaceable(launch, draft)
          for (const { rendering, from, to } of drafts) {
            const stats = lstatSync(from)
            renameSync(from, to)
            if (noteWritten(saved, rendering, stats)) save()
          }
        } catch (error) {
          cannotWrite(files)(error)
        }
      }),
    read: async (file) => (await readOnDisk(host, launch, file))?.text,
    withDraft: (one, use) =>
      withDrafts(host, launch, [one], ([draft]) => use(join(dirname(one.file), basename(draft?.from ?? '')))),
    async withFolder(use) {
      const folder = join(launch.marker, 'stage')
      // A killed agent may have left one.
      await removeTree(folder)
      await mkdir(folder, 0o700)
      return await use(folder).finally(() => removeTree(folder))
    },
    reloader() {
      const program = running()
      if (!program || program.started.signalledWallMs !== undefined) return undefined
      return { pid: program.pid, name, send: () => program.signal(name) }
    },
    async confirm(_revision, signal) {
      const program = running()
      // A signal such as SIGTERM is meant to end the program, so there is no health to confirm.
      if (endsProgram(name) || !program) return
      // A probe that failed before the signal says nothing about the new file.
      const target = isUnhealthy() ? undefined : upTargetOf(launch)
      const survives = sleep(limits.reloadMs, undefined, { signal }).then(() => target && confirmUp(target, signal))
      const reason = await Promise.race([survives, program.gone.then(() => undefined)])
      if (program.exit) throw new Error(`the program ended after ${name}: ${program.exit.reason}`)
      if (reason && target) throw new NotUp(`the program is not up after ${name}: ${reason}`, target)
    },
  }
}

/**
 * Reconstructs the hashes for a running program that has none stored, as when its role gets `render` later.
 * A file that is newer than the process is not one that it started with.
 */
export async function filesOnDisk(host: Host, { launch, wallMs }: Started): Promise<ProgramFiles> {
  const [started, told]: [Record<string, string>, Record<string, string>] = [{}, {}]
  const { signal, onChange } = launch.order.program
  for (const { file } of targetsOf(launch)) {
    const found = await readOnDisk(host, launch, file)
    if (!found) continue
    const hash = hashOf(found.text)
    if (found.mtimeMs <= wallMs + 1) started[file] = hash
    if (started[file] || signal || onChange) told[file] = hash
  }
  return { started, told }
}

/** Reads a target. Resolves with undefined unless it is a plain file within the limit. */
async function readOnDisk(
  host: Host,
  launch: Launch,
  file: string,
): Promise<{ readonly text: string; readonly mtimeMs: number } | undefined> {
  const folder = await openFolder(host, launch, file).catch(() => undefined)
  const flags = constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOFOLLOW
  const handle = folder && (await open(join(pathOf(folder), basename(file)), flags).catch(() => undefined))
  await folder?.close()
  try {
    const stats = await handle?.stat()
    if (!handle || !stats?.isFile() || stats.size > limits.renderedBytesMax) return undefined
    return { text: await handle.readFile('utf8'), mtimeMs: stats.mtimeMs }
  } finally {
    await handle?.close()
  }
}

/**
 * Throws unless the role may write into the folder `path`, which leads to `real`. Returns the folder from which its user
 * must reach it.
 */
export function requireInReach(host: Host, launch: Launch, path: string, real: string): string {
  const { data, stateDir, marker, order } = launch
  const own = [workFolderOf(marker), stateDir, data].find((one) => one && isBelow(one, real))
  if (own) return own
  const allowed = allowedFor(host.allowed, roleOfName(order.path))
  const refusal = whyOutOfReach(allowed, host.dataDir, real)
  if (refusal) throw new Error(`${path} ${refusal}`)
  return allowed.folders[0]
}

/** Opens a target's folder. It checks the opened descriptor, because a program may swap the folder for a link. */
async function openFolder(host: Host, launch: Launch, file: string): Promise<FileHandle> {
  const { user } = launch
  const path = dirname(file)
  const handle = await open(path, constants.O_RDONLY | constants.O_DIRECTORY).catch((error: unknown) => {
    throw codeOf(error) === 'ENOENT' ? new Error(`${path} does not exist`) : error
  })
  try {
    const real = await readlink(pathOf(handle))
    const cwd = requireInReach(host, launch, path, real)
    if (idsOf(user) && !(await mayEnter(user, cwd, pathFrom(cwd, real), handle.fd)))
      throw new Error(`user ${user.name} may not enter ${path}`)
    return handle
  } catch (error) {
    await handle.close()
    throw error
  }
}

/** Throws unless the target is missing, or is a file that the program's user owns. */
function requireReplaceable({ user }: Launch, { to }: Draft): void {
  const found = lstatSync(to, { throwIfNoEntry: false })
  if (found?.isDirectory()) throw new Error(`${basename(to)} is a folder`)
  if (found && found.uid !== user.uid)
    throw new Error(`${basename(to)} belongs to uid ${found.uid}: remove it, or give it to user ${user.name}`)
}

const cannotWrite =
  (files: readonly Rendering[]) =>
  (cause: unknown): never => {
    throw new Error(`cannot write ${files.map(({ file }) => file).join(', ')}: ${reasonOf(cause)}`, { cause })
  }

interface Draft {
  readonly rendering: Rendering
  readonly folder: FileHandle
  /** The temporary file and the target. Both paths go through the descriptor of `folder`. */
  readonly from: string
  readonly to: string
}

/**
 * An instance has one name for each draft, so that it replaces the draft of a killed agent. Other users cannot guess
 * the name. It keeps the extension, because a check may detect the format by it.
 */
const draftNameOf = ({ marker, lastGoodKey }: Launch, file: string): string =>
  `.keeper-${hashOf(JSON.stringify([marker, lastGoodKey, file])).slice(0, 32)}-${basename(file).slice(-50)}`

/** Writes all texts to temporary files, then calls `use`. So a full disk leaves the real files unchanged. */
async function withDrafts<Result>(
  host: Host,
  launch: Launch,
  files: readonly Rendering[],
  use: (drafts: readonly Draft[]) => Promise<Result>,
): Promise<Result> {
  const drafts: Draft[] = []
  const write = async (rendering: Rendering): Promise<void> => {
    const { file, text } = rendering
    const folder = await openFolder(host, launch, file)
    const from = join(pathOf(folder), draftNameOf(launch, file))
    const draft = { rendering, folder, from, to: join(pathOf(folder), basename(file)) }
    drafts.push(draft)
    requireReplaceable(launch, draft)
    await rm(from, { force: true })
    const handle = await open(from, 'wx', 0o600)
    await Promise.all([handle.writeFile(text), handle.chown(launch.user.uid, -1)]).finally(() => handle.close())
  }
  try {
    for (const one of files) await write(one).catch(cannotWrite(files))
    return await use(drafts)
  } finally {
    for (const { folder, from } of drafts) await rm(from, { force: true }).finally(() => folder.close())
  }
}
