import { readdir } from 'node:fs/promises'
import { join } from 'node:path'

/** Publishes the configs, and starts a process that has applied them. */
export async function watching(scene, sdk, configs, env = {}) {
  const revision = await scene.publish(configs)
  const room = await scene.join(sdk, 'room/a', env)
  for (const name of Object.keys(configs)) {
    await room.ask('watch', { name: scene.name(name) })
    await scene.ledger(name, 'applied', revision)
  }
  return { room, revision, read: (name = 'room') => room.ask('read', { name: scene.name(name) }) }
}

export async function stateFiles({ stateDir }) {
  const entries = await readdir(stateDir, { recursive: true, withFileTypes: true })
  return entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name))
}
