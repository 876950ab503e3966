import { createTestKeeper } from '@keeper/sdk/testing'
import { type OpenSubject, placeOf } from './subject.js'

/** The test keeper, through its public interface and with nothing scripted. */
export const openKit: OpenSubject = async (configs) => {
  const keepers = createTestKeeper({ configs })
  return {
    shortTtlMs: 1_000,
    join: (role, instance, options) => keepers.join({ ...placeOf(role, instance), ...options }),
    publish: async (name, value) => void (await keepers.set(name, value)),
    stop: (keeper) => keepers.drain(keeper),
    start: (keeper) => keepers.start(keeper),
    disconnect: (keeper) => keepers.disconnect(keeper),
    reconnect: (keeper) => keepers.reconnect(keeper),
    close: () => keepers.close(),
  }
}
