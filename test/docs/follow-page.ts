import { existsSync } from 'node:fs'
import { test } from 'vitest'
import { hasGo } from '../harness/go.js'
import { stepsOf } from './blocks.js'
import { Follower } from './follower.js'
import { textOf } from './pages.js'

const servers = ['/usr/sbin/nginx', '/usr/sbin/haproxy']

/** Declares the test that follows `page`, if the page has steps. It is skipped without the programs that the page needs. */
export function testByFollowing(page: string): void {
  const steps = stepsOf(textOf(page))
  if (steps.length === 0) return
  const needsGo = steps.some((step) => step.kind === 'file' && step.path.endsWith('.go'))
  const needed = servers.filter((one) => steps.some((step) => step.kind === 'file' && step.text.includes(one)))
  const lacksProgram = (needsGo && !hasGo) || !needed.every((one) => existsSync(one))
  test.skipIf(lacksProgram)(`${page} does what it says`, async () => {
    const follower = await Follower.begin()
    try {
      for (const step of steps) await follower.follow(step)
    } finally {
      await follower.close()
    }
  })
}
