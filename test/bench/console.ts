import { parseArgs } from 'node:util'
import type { Browser } from 'playwright-core'
import { launchBrowser, type Visit, visit } from '../console/browser.js'
import { roomConfig, Scene, services } from '../console/scene.js'
import { cpuSeconds, withFolder } from '../harness/keeper-process.js'
import { commonOptions, give, median, pause, positive, progress } from './report.js'
import { table } from './table.js'

const help = `npm run bench -- console [OPTIONS]

Three keepers, and sessions of the SDK with two configs each; one in sixty refuses a revision. Measures in Chromium how soon
the first view names the refusals, and how much more CPU their keeper takes while five pages are open.

  --sessions N      (3000)
  --seconds N       without pages, and as long with them (40)
  --output json     the figures as JSON instead of the table`

export async function consoleBench(argv: readonly string[]): Promise<void> {
  const { json, output } = commonOptions
  const { values } = parseArgs({
    args: [...argv],
    options: {
      sessions: { type: 'string', default: '3000' },
      seconds: { type: 'string', default: '40' },
      json,
      output,
      help: commonOptions.help,
    },
  })
  if (values.help) return console.log(help)
  const [sessions, seconds] = [positive('sessions', values.sessions), positive('seconds', values.seconds)]
  const figures = await withFolder(async (folder) => {
    const browser = await launchBrowser()
    const scene = await Scene.begin(folder)
    try {
      return await measure(browser, scene, sessions, seconds)
    } finally {
      await browser.close()
      await scene.end()
    }
  })
  await give(
    values,
    table(
      ['WHAT', 'FIGURE'],
      Object.entries(figures).map(([what, figure]) => [what, figure.toFixed(1)]),
    ),
    figures,
  )
}

async function measure(
  browser: Browser,
  scene: Scene,
  sessions: number,
  seconds: number,
): Promise<Record<string, number>> {
  const refusing = Math.ceil(sessions / 60)
  const all = [
    ...services('room', 0, refusing, 'bj', { refusal: 'too many' }),
    ...services('room', refusing, sessions - refusing, 'sh'),
  ]
  progress(`${sessions} sessions join`)
  await Promise.all(
    scene.cluster.names.map((name, third) =>
      scene.start(
        name,
        all.filter((_, at) => at % 3 === third),
      ),
    ),
  )
  // Without --now the change would go back at the first refusal.
  await scene.publish('more', roomConfig(250_000, 64), '--now')
  await pause(10_000)
  const cpuPercent = async (what: string): Promise<number> => {
    progress(`${seconds} s ${what}`)
    const { pid } = scene.cluster.process('n1')
    const before = await cpuSeconds(pid)
    await pause(seconds * 1_000)
    return (((await cpuSeconds(pid)) - before) / seconds) * 100
  }
  const without = await cpuPercent('without pages')
  let countedMs: number | undefined
  const drawnMs: number[] = []
  for (const path of ['', '', 'processes', 'config/push/room', 'process/room-0']) {
    const tab = await visit(browser, scene.http)
    await tab.go('')
    drawnMs.push(await whenShown(tab, `${refusing} of ${sessions.toLocaleString('en')} processes refuse`))
    countedMs ??= await whenShown(tab, 'processes are fine')
    if (path) await tab.go(path)
  }
  await pause(2_000)
  return {
    'Now, first page, ms': drawnMs[0] ?? 0,
    '– its count of fine processes, ms': countedMs ?? 0,
    'Now, further pages, ms': median(drawnMs.slice(1)),
    'keeper without pages, % of a core': without,
    'five pages add, % of a core': (await cpuPercent('with five pages')) - without,
  }
}

/** Milliseconds from the start of the navigation to the first frame that has the text. */
const whenShown = ({ page }: Visit, text: string): Promise<number> =>
  page.evaluate(`new Promise(function look(resolve, reject) {
    if (document.body.textContent.includes(${JSON.stringify(text)})) resolve(performance.now())
    else if (performance.now() > 60000) reject(new Error(document.body.textContent))
    else requestAnimationFrame(() => look(resolve, reject))
  })`)
