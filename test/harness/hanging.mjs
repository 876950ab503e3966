// A service that hangs in the way that the file `<instance>.hang` in its folder names, until that file is gone.
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { Keeper } from '@keeper/sdk'

const file = `${process.env.KEEPER_INSTANCE}.hang`
const ways = {
  spin() {
    const password = 'the value of a variable'
    for (let n = 1; n % 1e7 !== 0 || existsSync(file);) n++
    return password
  },
  allocate() {
    const kept = []
    for (let n = 1; n % 1e4 !== 0 || existsSync(file); n++) kept[n % 5e4] = JSON.parse(JSON.stringify({ n }))
  },
  wait() {
    while (existsSync(file)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500)
  },
  backtrack() {
    while (existsSync(file)) /^(a+)+$/.test(`${'a'.repeat(23)}b`)
  },
  async starve() {
    while (existsSync(file)) await Promise.resolve()
  },
  breakpoint() {
    // biome-ignore lint/suspicious/noDebugger: a capture must not leave the program paused here
    while (existsSync(file)) debugger
  },
  native() {
    execFileSync('sh', ['-c', 'while [ -e "$0" ]; do sleep 0.1; done', file])
  },
  exit() {
    ways.spin()
    process.exit(7)
  },
}

function wantedWay() {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    // A test may remove the file at any moment.
    return ''
  }
}

Keeper.join().then(() => {
  console.log('joined')
  setInterval(async () => {
    const way = wantedWay()
    if (!way) return
    console.log(`begins to ${way}`)
    await ways[way]()
    console.log(`goes on after ${way}`)
  }, 50)
})
