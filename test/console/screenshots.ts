/** `npm run screenshots`: plays a bad night with real keepers and writes the pictures of docs/operating/console.md. */

import { hostname } from 'node:os'
import { join } from 'node:path'
import { withFolder } from '../harness/keeper-process.js'
import { launchBrowser, type Visit, visit } from './browser.js'
import { roomConfig, Scene, services } from './scene.js'
import { Shop } from './shop.js'

const root = join(import.meta.dirname, '../..')

async function shoot({ page, shows }: Visit, name: string, text: string | RegExp): Promise<void> {
  await shows(text)
  // The parts of a view load one by one.
  await page.waitForTimeout(1_000)
  // The pictures do not name the machine that made them.
  await page
    .getByText(hostname(), { exact: true })
    .evaluateAll((all) => all.map((one) => one.firstChild && Object.assign(one.firstChild, { data: 'localhost' })))
  await page.screenshot({ path: join(root, `docs/console/${name}.png`) })
  console.log(`docs/console/${name}.png`)
}

async function takeProfile({ go, page, shows }: Visit): Promise<void> {
  await go('process/room-3')
  await page.getByRole('button', { name: 'Take a CPU profile' }).click()
  await shows('Download pprof')
}

await withFolder(async (folder) => {
  const browser = await launchBrowser()
  const scene = await Scene.begin(folder)
  try {
    await scene.start('n1', services('room', 3, 1, 'bj', { slows: true }))
    await scene.start('n3', [
      ...services('room', 1, 2, 'bj', { refusal: 'not enough memory for so many' }),
      ...services('room', 4, 25, 'bj'),
      ...services('gate', 1, 6, 'bj'),
      ...services('gate', 7, 4, 'gz'),
    ])
    const far = await scene.start('n2', services('room', 29, 12, 'sh'))
    const tab = await visit(browser, scene.http, { viewport: { width: 1280, height: 860 } })
    await scene.publish('Larger gates', { 'push/gate.yaml': 'maxConnections: 8000\n' })
    await takeProfile(tab)
    await tab.page.waitForTimeout(30_000)
    const revision = await scene.publish('More phones for each room', roomConfig(250_000, 1), '--now')
    await takeProfile(tab)
    await tab.page.getByLabel('Compare').selectOption(revision.slice(1))
    await shoot(tab, 'profile', 'it took')
    await tab.go('')
    await tab.shows('is slow')
    far.signal('SIGSTOP')
    await scene.cluster.kill('n2', 'SIGKILL')
    await tab.page.waitForTimeout(10_000)
    for (const [name, path, text] of [
      ['now', '', '3 things are wrong'],
      ['processes', 'processes', '12 unknown'],
      ['process', 'process/room-3', 'connections'],
      ['config', 'config/push/room', 'What changed from'],
      ['rollouts', 'rollouts', 'Configs on their way'],
      ['timeline', 'timeline', 'published'],
    ] as const) {
      await tab.go(path)
      await shoot(tab, name, text)
    }
    const phone = await visit(browser, scene.http, {
      viewport: { width: 380, height: 860 },
      colorScheme: 'dark',
      locale: 'zh-CN',
    })
    await phone.go('')
    await shoot(phone, 'phone', '处异常')
  } finally {
    await browser.close()
    await scene.end()
  }
})

const shop = await Shop.begin(1)
try {
  await shop.open({ ...shop.role('stock', { count: 3 }), 'shop/stock.yaml': 'database: db\npool: 10\nbatch: 10\n' })
  const tab = await shop.logIn('oncall')
  await tab.shows('3 processes are fine')
  await tab.page.setViewportSize({ width: 1280, height: 520 })
  await tab.go('edit/shop/stock')
  await tab.page.getByLabel('Text of').fill('database: db\npool: 40\nbatch: 10\n')
  await tab.page.getByLabel('Reason').fill('More connections for the sale')
  await shoot(tab, 'editor', 'changes 3 processes')
} finally {
  await shop.end()
}
