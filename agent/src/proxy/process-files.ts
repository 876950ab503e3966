/** Connects the rendered files of one process to the state and the reports of its agent. */

import type { ProgramMemory } from '@keeper/sdk'
import { ConfigFiles } from '../files/config-files.js'
import { type FilesOwner, filesOnDisk } from '../files/rendered.js'
import { limits } from '../limits.js'
import type { Report } from '../protocol.js'
import { keyOf } from '../state/last-good.js'
import type { Launch } from '../state/saved-state.js'

export interface ProcessOptions extends FilesOwner {
  readonly launch: Launch
  /** Saves `saved`, and adds `more` to the report. */
  save(more?: Pick<Report, 'restartFor' | 'keysFault' | 'revision'>): void
  tell(text: string): void
}

/** `ready` is called when the program may start. */
export async function filesOfProcess(
  { host, launch, saved, running, save, tell }: ProcessOptions,
  memory: ProgramMemory | undefined,
  ready: () => void,
): Promise<ConfigFiles> {
  const version = keyOf(launch.order.program)
  const adopted = running()?.started
  if (adopted) adopted.files ??= await filesOnDisk(host, adopted)
  return new ConfigFiles({
    running: adopted?.files,
    passed: saved.checked?.version === version ? saved.checked.files : undefined,
    mayStandBy: () => launch.order.hasSlots,
    memory: launch.order.isJob ? undefined : memory,
    isJob: launch.order.isJob,
    isAlive() {
      const program = running()
      return program !== undefined && !program.exit && !program.started.stop
    },
    tell,
    secrets: () => host.secrets.valuesOf(launch.order.path),
    ready(files) {
      saved.checked = { version, files }
      ready()
    },
    remember(files) {
      if (saved.started) saved.started.files = files
      save()
    },
    restartFor: (reason) => save({ restartFor: reason?.slice(0, limits.reasonChars) ?? saved.started?.restartFor }),
  })
}
