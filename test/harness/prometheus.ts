import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'

export const hasPrometheus: boolean = spawnSync('prometheus', ['--version']).status === 0

export interface Prometheus {
  /** The data of `/api/v1/PATH`; undefined while it does not answer. */
  ask<Data>(path: string): Promise<Data | undefined>
  end(): Promise<void>
}

/** Starts the Prometheus on the PATH with `prometheus.yml` of the folder. */
export async function startPrometheus(folder: string): Promise<Prometheus> {
  const address = await freeAddress()
  const args = [`--config.file=${join(folder, 'prometheus.yml')}`, `--storage.tsdb.path=${join(folder, 'tsdb')}`]
  const child = spawn('prometheus', [...args, `--web.listen-address=${address}`], { stdio: 'ignore' })
  const ended = once(child, 'exit')
  return {
    async ask<Data>(path: string) {
      const answer = await fetch(`http://${address}/api/v1/${path}`).catch(() => undefined)
      return answer?.ok ? ((await answer.json()) as { data: Data }).data : undefined
    },
    async end() {
      child.kill()
      await ended
    },
  }
}
