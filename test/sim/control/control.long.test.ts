import { expect, test } from 'vitest'
import { ControlWorld } from './world.js'

test.each(Array.from({ length: 6 }, (_, at) => at + 1))(
  'controllers whose leader is killed between their writes decide nothing twice and forget nothing (seed %i)',
  async (seed) => {
    const { failure, tail, holds } = await new ControlWorld(seed).run()
    expect(failure, tail.join('\n')).toBeUndefined()
    expect(holds).toBeGreaterThan(2)
  },
)
