import { AgentError } from './errors.js'

/** Throws E_UNSUPPORTED on every system but Linux, because the agent finds and measures processes in /proc. */
export function requireLinux(platform: NodeJS.Platform = process.platform): void {
  if (platform !== 'linux')
    throw new AgentError('E_UNSUPPORTED', 'the agent needs Linux: run it on a Linux host, or use `keeper exec` here')
}
