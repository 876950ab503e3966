import { expect, test } from 'vitest'
import { Inbox } from './inbox.js'

function inboxWithTicks() {
  const deferred: (() => void)[] = []
  const seen: string[] = []
  const inbox = new Inbox({ defer: (run) => deferred.push(run) })
  /** An event that waits for a write. */
  const push = (name: string) => inbox.take(() => inbox.afterSending(() => seen.push(name)))
  return { inbox, deferred, seen, push }
}

test('goes on in order as soon as the socket has the write', () => {
  const { inbox, seen, push } = inboxWithTicks()
  push('first')
  inbox.take(() => seen.push('second'))
  expect(seen).toEqual([])
  inbox.resume()
  expect(seen).toEqual(['first', 'second'])
})

test('goes on at the end of the tick if the socket takes nothing', () => {
  const { deferred, seen, push } = inboxWithTicks()
  push('first')
  deferred[0]()
  expect(seen).toEqual(['first'])
})

test('does not end a wait with the tick of an earlier one', () => {
  const { inbox, deferred, seen, push } = inboxWithTicks()
  push('first')
  push('second')
  inbox.resume()
  deferred[0]()
  expect(seen).toEqual(['first'])
  deferred[1]()
  expect(seen).toEqual(['first', 'second'])
})
