import { execFile } from 'node:child_process'
import { closeSync, fsync, openSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { promisify } from 'node:util'
import { AgentError } from './errors.js'
import { limits } from './limits.js'

/** Throws E_UNSUPPORTED on every system but Linux, because the agent finds and measures processes in /proc. */
export function requireLinux(platform: NodeJS.Platform = process.platform): void {
  if (platform !== 'linux')
    throw new AgentError('E_UNSUPPORTED', 'the agent needs Linux: run it on a Linux host, or use `keeper exec` here')
}

/** Opens a file until the end of a `using` block. */
export function openFile(...args: Parameters<typeof openSync>): Disposable & { readonly fd: number } {
  const fd = openSync(...args)
  return { fd, [Symbol.dispose]: () => closeSync(fd) }
}

/** Makes an open file durable. `handle.sync()` would throw under Yarn's Plug'n'Play. */
export const syncFile = ({ fd }: { readonly fd: number }): Promise<void> => promisify(fsync)(fd)

/** Makes the entries of a folder survive a power failure. */
export async function syncFolder(folder: string): Promise<void> {
  const handle = await open(folder, 'r')
  await syncFile(handle).finally(() => handle.close())
}

/** Whether systemd is shutting the host down. The agent must ask, because a restart sends it the same signal. */
export const isHostStopping = (): Promise<boolean> =>
  new Promise((resolve) => {
    const options = { timeout: limits.systemdMs }
    execFile('systemctl', ['is-system-running'], options, (_error, state) => resolve(state.trim() === 'stopping'))
  })
