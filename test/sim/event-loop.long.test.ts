import { expect, test } from 'vitest'
import { costsAt } from './costs.js'
import { EventLoop } from './event-loop.js'
import { type Owner, VirtualTime } from './virtual-time.js'

/** A process whose `frame` costs 1 ms. `job` makes a callback that notes when it began, and works for so long. */
function scene() {
  const time = new VirtualTime()
  const owner: Owner = { dead: false, pausedUntil: 0 }
  const loop = new EventLoop(time, owner, { ...costsAt(1), frame: 1 })
  owner.loop = loop
  const seen: string[] = []
  const note = (name: string) => () => void seen.push(`${name} ${time.now}`)
  const job = (name: string, ms: number) => () => {
    note(name)()
    loop.spend('frame', ms)
  }
  return { time, owner, loop, seen, note, job }
}

test('timers and input wait while the loop is busy, and other processes do not', async () => {
  const { time, owner, loop, seen, note, job } = scene()
  time.after(0, job('first', 50), owner)
  time.after(5, job('second', 10), owner)
  time.after(10, job('timer', 1), owner, 'timers')
  time.after(20, note('elsewhere'))
  await time.run(100)
  expect(seen).toEqual(['first 0', 'elsewhere 20', 'timer 50', 'second 51'])
  expect(loop.busyMs).toBe(61)
})

test('what a callback sends leaves after the work before it, also from a promise', async () => {
  const { time, owner, loop, seen, note } = scene()
  const callback = async () => {
    time.after(1, note('early'))
    await Promise.resolve()
    loop.spend('frame', 30)
    time.after(1, note('late'))
    time.after(0, note('immediate'), owner, 'immediates')
  }
  time.after(0, callback, owner)
  time.after(2, note('timer'), owner, 'timers')
  await time.run(100)
  expect(seen).toEqual(['early 1', 'immediate 30', 'timer 30', 'late 31'])
})

test('a turn reads all input that waits, but accepts one connection', async () => {
  const { time, owner, seen, job } = scene()
  for (const name of ['a', 'b', 'c']) time.after(0, job(name, 10), owner, 'accept')
  for (const name of ['x', 'y']) time.after(1, job(name, 1), owner)
  await time.run(100)
  expect(seen).toEqual(['a 0', 'x 10', 'y 11', 'b 12', 'c 22'])
})

test('a timer that is cancelled while it waits for the loop does not fire', async () => {
  const { time, owner, seen, job } = scene()
  time.after(0, job('work', 50), owner)
  time.after(20, time.after(10, job('timer', 1), owner, 'timers'))
  await time.run(100)
  expect(seen).toEqual(['work 0'])
})

test('what waits runs after a pause, and never after the death of the process', async () => {
  const { time, owner, seen, job } = scene()
  for (const name of ['a', 'b', 'c']) time.after(0, job(name, 10), owner)
  time.after(5, () => Object.assign(owner, { pausedUntil: 40 }))
  time.after(45, () => Object.assign(owner, { dead: true }))
  await time.run(100)
  expect(seen).toEqual(['a 0', 'b 40'])
})
