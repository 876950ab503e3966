// A service whose config can break it in five ways.
import { pbkdf2Sync } from 'node:crypto'
import { Keeper } from '@keeper/sdk'

const keeper = await Keeper.join()
const config = await keeper.config(`shop/${process.argv[2]}`, {
  validate({ pool }) {
    if (pool > 100) throw new Error(`a pool of ${pool} exceeds the database's limit`)
  },
})
const sessions = []
const idle = new Int32Array(new SharedArrayBuffer(4))

function hashPasswords(ms) {
  for (const end = Date.now() + ms; Date.now() < end;) pbkdf2Sync('secret', 'salt', 500, 32, 'sha256')
}

function rememberSessions(count) {
  for (let at = 0; at < count; at++) sessions.push(new Array(1_000).fill(at))
}

// It pauses in each round, so that the test leaves the cores to others.
function splitBatches(size) {
  for (let at = 0; at < 10; at += size) Atomics.wait(idle, 0, 0, 2)
}

function openDatabase(host) {
  if (host !== 'db') throw new Error(`cannot reach the database at ${host}`)
}

setInterval(() => {
  const { hashMs = 5, keep = 0, batch = 10, database = 'db' } = config.value
  hashPasswords(hashMs)
  rememberSessions(keep)
  splitBatches(batch)
  openDatabase(database)
}, 1_000)
keeper.run({})
