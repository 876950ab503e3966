import { Mask } from '@keeper/agent/mask'
import { pprofOf } from '@keeper/proto/wire'
import { expect, test } from 'vitest'
import { readPprof } from '../../base/profile/pprof.js'
import { unpackProfile } from '../../base/profile/profile.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { makeShop } from '../config/testing/shop.js'
import { Profiles } from './profiles.js'

test('a secret in the name of a function is masked in the answer and in the kept file', async () => {
  const frames = [['connect hunter2-secret', 'app.js', 3]]
  const bytes = pprofOf({ frames, stacks: [[[0], 1_000]], samples: 1, durationMs: 10, pauseMs: 1 })
  const files = []
  const profiles = new Profiles(
    { member: makeShop().member, clock: new ManualClock() },
    { take: async () => ({ bytes, pauseMs: 1 }) },
    { add: async (_about, file) => `p${files.push(file)}` },
    () => new Mask(['hunter2-secret']),
  )
  const { profile } = await profiles.takeHere({ instance: 'shop/web/web-0', seconds: 1 })
  for (const one of [unpackProfile(Buffer.from(profile, 'base64')), readPprof(files[0])])
    expect(one.frames).toEqual([['connect ***', 'app.js', 3]])
})
