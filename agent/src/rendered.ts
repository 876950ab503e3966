/** The files of a program under an agent, as the keys of its `deploy` describe them. */

import { randomUUID } from 'node:crypto'
import { type FileHandle, open, rename, rm } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { openBelow, pathOf } from './allow-list.js'
import { type FileRules, hashOf, type ProgramFiles, type Rendering } from './config-files.js'
import { reasonOf } from './errors.js'
import type { Host } from './host.js'
import { environmentOf, expand, type Launch, otherUser, upTargetOf } from './launch.js'
import { limits } from './limits.js'
import { confirmUp, endsProgram } from './probe.js'
import type { ProcessValues } from './protocol.js'
import type { Running, Started } from './running.js'

/** The KEEPER_PROCESS of the checks of a name. */
export const checkMarkerOf = (marker: string): string => join(marker, 'check')

export const targetsOf = (launch: Launch): { name: string; pointer: string; file: string }[] =>
  Object.entries(launch.order.program.render ?? {}).map(([what, file]) => {
    const [name = '', pointer = ''] = what.split(/#(.*)/s)
    return { name, pointer, file: resolve(launch.cwd, expand(file, launch)) }
  })

const valuesOf = ({ order, data, ports }: Launch): ProcessValues => ({
  instance: order.path.split('/')[2] ?? '',
  data,
  port: (name) => (Object.hasOwn(ports, name) ? ports[name] : undefined),
})

export function rulesOf(host: Host, launch: Launch, running: () => Running | undefined): FileRules {
  const { onChange, check, signal: given } = launch.order.program
  const name = `SIG${given?.replace(/^SIG/, '')}`
  return {
    onChange: onChange ?? (given ? 'signal' : undefined),
    check: check && {
      command: check.map((word) => expand(String(word), launch)),
      cwd: launch.cwd,
      env: environmentOf(host, launch),
      user: otherUser(launch.user),
      marker: checkMarkerOf(launch.marker),
    },
    render: (configs) =>
      Promise.all(
        targetsOf(launch).map(async (one) => ({
          file: one.file,
          text: await host.render(one, configs[one.name] ?? { value: undefined }, valuesOf(launch)),
        })),
      ),
    write: (files) =>
      withDrafts(host, launch, files, async (drafts) => {
        for (const { from, to } of drafts) await rename(from, to).catch(cannotWrite(files))
      }),
    withDraft: (one, use) =>
      withDrafts(host, launch, [one], ([draft]) => use(join(dirname(one.file), basename(draft?.from ?? '')))),
    signal: () => running()?.signal(name),
    async confirm(_revision, signal) {
      const program = running()
      if (endsProgram(name) || !program) return
      const target = upTargetOf(launch)
      const survives = sleep(limits.reloadMs, undefined, { signal }).then(() => target && confirmUp(target, signal))
      const reason = await Promise.race([survives, program.gone])
      if (program.exit) throw new Error(`the program ended after ${name}: ${program.exit.reason}`)
      if (reason) throw new Error(`the program is not up after ${name}: ${reason}`)
    },
  }
}

/** An earlier agent has kept no hashes. It told the program of each file, and one that is newer than the program came later. */
export async function filesOnDisk(host: Host, { launch, wallMs }: Started): Promise<ProgramFiles> {
  const [started, told]: [Record<string, string>, Record<string, string>] = [{}, {}]
  const { signal, onChange } = launch.order.program
  for (const { file } of targetsOf(launch)) {
    const handle = await openBelow(foldersOf(host, launch), file).catch(() => undefined)
    const stats = await handle?.stat()
    if (handle && stats?.isFile() && stats.size <= limits.renderedBytesMax) {
      const hash = hashOf(await handle.readFile('utf8'))
      if (stats.mtimeMs <= wallMs + 1) started[file] = hash
      if (started[file] || signal || onChange) told[file] = hash
    }
    await handle?.close()
  }
  return { started, told }
}

const foldersOf = (host: Host, { cwd, data }: Launch): string[] => [
  cwd,
  ...(data ? [data] : []),
  ...host.allowed.folders,
]

const cannotWrite =
  (files: readonly Rendering[]) =>
  (cause: unknown): never => {
    throw new Error(`cannot write ${files.map(({ file }) => file).join(', ')}: ${reasonOf(cause)}`, { cause })
  }

interface Draft {
  readonly folder: FileHandle
  readonly from: string
  readonly to: string
}

/** Writes all texts beside their files before `use`, so that a full disk changes none. Only the program's user can read them. */
async function withDrafts<Result>(
  host: Host,
  launch: Launch,
  files: readonly Rendering[],
  use: (drafts: readonly Draft[]) => Promise<Result>,
): Promise<Result> {
  const drafts: Draft[] = []
  const write = async ({ file, text }: Rendering): Promise<void> => {
    const folder = await openBelow(foldersOf(host, launch), dirname(file))
    // A check may tell the format by the extension.
    const from = join(pathOf(folder), `.keeper-${randomUUID()}-${basename(file).slice(-50)}`)
    drafts.push({ folder, from, to: join(pathOf(folder), basename(file)) })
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
