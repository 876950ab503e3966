/** Removes what a step has left. A stopped test runs no clean-up, and deployed programs are built to outlive their agent. */

import { execFileSync } from 'node:child_process'
import { readFile, rm } from 'node:fs/promises'
import { otherPids, signal } from '../../agent/src/system/proc.js'

const readProc = (file: string): Promise<string> => readFile(`/proc/${file}`, 'utf8').catch(() => '')

/** Ends the processes whose environment names the step's temporary folder, and removes it with its mounts. */
export async function removeLeftovers(folder: string): Promise<void> {
  // A process may start another one before it is killed.
  for (let isAnyLeft = true; isAnyLeft;) {
    isAnyLeft = false
    for (const pid of otherPids())
      if ((await readProc(`${pid}/environ`)).includes(`=${folder}`) && signal(pid, 'SIGKILL')) isAnyLeft = true
  }
  const mounts = (await readProc('self/mounts')).split('\n').map((line) => line.split(' ')[1])
  for (const mount of mounts.reverse()) if (mount?.startsWith(`${folder}/`)) execFileSync('umount', ['--lazy', mount])
  await rm(folder, { recursive: true, force: true, maxRetries: 5 })
}
