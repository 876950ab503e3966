import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { realpathSync } from 'node:fs'
import { delimiter, dirname } from 'node:path'
import { pinnedNode, productionNode } from '../harness/pinned-node.js'

/** Runs `body` if this is the Node that production runs, or that BENCH_NODE names. Otherwise it runs this command again there. */
export async function onProductionNode(body: () => Promise<void>): Promise<void> {
  const node = realpathSync(process.env.BENCH_NODE ?? (await pinnedNode(productionNode)))
  if (node === process.execPath) return body()
  // An agent finds the Node of its programs on the PATH.
  const env = { ...process.env, BENCH_NODE: node, PATH: `${dirname(node)}${delimiter}${process.env.PATH}` }
  const child = spawn(node, ['--import', 'tsx', ...process.argv.slice(1)], { stdio: 'inherit', env })
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => child.kill(signal))
  const [code] = await once(child, 'exit')
  process.exitCode = code ?? 1
}
