/** A new program has no earlier values, so it starts with one that its role has refused. */

import { join } from 'node:path'
import { test } from 'vitest'
import { writeTree } from '../harness/tree.js'
import { scene } from './files-scene.js'

const service = `import { Keeper } from '@keeper/sdk'
  const keeper = await Keeper.join({ handleSignals: true })
  const config = await keeper.config('shop/app')
  const check = ({ text }) => { if (text === 'wrong' && !process.env.ACCEPTS) throw new Error('no') }
  check(config.value)
  config.onUpdate(check)
  keeper.run()`
const warning = /shop\/app gets another program while it refuses shop\/app.*keeper undo shop\/app/
const role = (more) => ({ deploy: { command: ['node', 'service.mjs'], count: 2, ...more } })

async function refusing(expect) {
  const all = await scene(expect)
  const { site, change, eventually } = all
  await writeTree(site.folder, { 'srv/service.mjs': service })
  expect(await change({ text: 'one' }, role())).toMatchObject({ code: 0 })
  expect(await change({ text: 'wrong' })).toMatchObject({ code: 5 })
  const plan = async (text, more) => {
    const files = {
      'shop/app.json': JSON.stringify({ text }),
      '_keeper/roles/shop/app.json': JSON.stringify(role(more)),
    }
    const { stdout, stderr } = await site.keeper('plan', await writeTree(join(site.folder, 'config'), files))
    return stdout + stderr
  }
  await eventually(() => plan('wrong', { env: { A: 'b' } })).toMatch(warning)
  return { ...all, plan }
}

test.concurrent('a new program beside a refused config gets a warning, and costs only the budget', async ({
  expect,
}) => {
  const { site, plan, change } = await refusing(expect)
  expect(await plan('mended', { env: { A: 'b' } })).not.toMatch(warning)
  expect(await plan('wrong', { count: 3 })).not.toMatch(warning)
  const [, { pid }] = await site.until('shop/app')
  const { code, text } = await change({ text: 'wrong' }, role({ env: { A: 'b' } }))
  expect([code, text]).toEqual([5, expect.stringMatching(warning)])
  expect(await site.placements('app-1')).toMatchObject([{ up: true, pid }])
})

test.concurrent('a program that accepts the refused value ends the warning', async ({ expect }) => {
  const { plan, change } = await refusing(expect)
  const cure = { ...role({ env: { ACCEPTS: '1' } }), rollout: { watch: '1s' } }
  expect(await change({ text: 'wrong' }, cure)).toMatchObject({ code: 0 })
  expect(await plan('wrong', { env: { ACCEPTS: '2' } })).not.toMatch(warning)
})
