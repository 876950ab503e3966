// The service that `npm run bench -- sdk` measures: node sdk-service.mjs SDK_FILE [ROLE]. It prints its figures as JSON.
// It is plain JavaScript, because a loader of TypeScript would load Node's modules before the SDK does.
const [sdkFile, role] = process.argv.slice(2)
const PICKS = 500

const cpuMs = () => {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1_000
}

/** The CPU time of one call, after as many calls to warm up. */
function microsOf(pick) {
  for (let at = 0; at < PICKS; at++) pick(`warm-${at}`)
  const beganMs = cpuMs()
  for (let at = 0; at < PICKS; at++) pick(`user-${at}`)
  return ((cpuMs() - beganMs) * 1_000) / PICKS
}

/** The resident bytes that no other process shares. The rest is the code of Node. */
const ownBytes = () =>
  1_024 *
  Number(/RssAnon:\s+(\d+)/.exec(process.getBuiltinModule('node:fs').readFileSync('/proc/self/status', 'utf8'))[1])

const before = { ownBytes: ownBytes(), bytes: process.memoryUsage.rss(), cpuMs: cpuMs() }
const { Keeper } = sdkFile.endsWith('.cjs')
  ? process.getBuiltinModule('node:module').createRequire(import.meta.url)(sdkFile)
  : await import(sdkFile)
const keeper = await Keeper.join({ cluster: 'push', role: 'room' })
await keeper.config('push/room')
let figures = {
  firstConfigCpuMs: cpuMs() - before.cpuMs,
  memoryMb: (process.memoryUsage.rss() - before.bytes) / 1e6,
  ownMemoryMb: (ownBytes() - before.ownBytes) / 1e6,
}

if (role) {
  const beganMs = cpuMs()
  const peers = await keeper.discover(role)
  figures = {
    discoverCpuMs: cpuMs() - beganMs,
    pickMicros: microsOf((key) => peers.pick(key)),
    pickManyMicros: microsOf((key) => peers.pickMany(3, { key })),
  }
}
await keeper.leave()
console.log(JSON.stringify(figures))
