import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { stateFiles } from './watching.js'

/** Waits until the last-good file has a value of this revision. */
export function saved(scene, revision) {
  const hasValue = async (file) =>
    !file.endsWith('.draft') && new RegExp(`"revision":${revision}\\b`).test(await readFile(file, 'latin1'))
  return scene.until(
    `r${revision} in the last-good file`,
    async () =>
      existsSync(scene.stateDir) && (await Promise.all((await stateFiles(scene)).map(hasValue))).includes(true),
  )
}

/** Starts the process again, with a callback for the current value of `room`. */
export async function restarted(scene, sdk, env = {}) {
  const room = (await scene.join(sdk, 'room/a', env)).block('value')
  for (const name of ['common', 'room']) await room.ask('watch', { name: scene.name(name) })
  room.ask('onValue', { name: scene.name('room') })
  return room
}

/** Waits for the next call of the callback `value`, which must be for `n`, and ends it. */
export async function called({ expect }, room, n, how = {}) {
  const call = await room.next('value')
  expect(call.value).toEqual({ n })
  await call.end(how)
}
