import { parseArgs } from 'node:util'
import { keeperProcess } from '../harness/command-line.js'
import { ServiceProcess } from '../harness/service-process.js'
import { type TestSite, World } from '../sites/world.js'
import { commonOptions, give, median, positive } from './report.js'

const help = `npm run bench -- sites [--sites 9] [--away 100] [--rounds 15] [--output json]

Wall time of \`keeper status --site all\` as a whole process, in pairs with that for one site. Each site is one keeper with
TLS, an access file and two services. A round trip to it takes --away milliseconds.`

const SERVICES = 2

function serviceAt({ cluster, env, tokens }: TestSite, at: number): ServiceProcess {
  const who = { cluster: 'push', role: 'room', instance: `room-${at}`, token: tokens.room as string }
  const where = { endpoints: [...cluster.endpoints], tls: { ca: env.KEEPER_CACERT as string } }
  return ServiceProcess.start({ ...who, ...where }, async ({ keeper, say }) => {
    await keeper.config('push/room')
    say('ready')
  })
}

/** Throws if the command fails. */
async function timed({ file }: World, site: string): Promise<number> {
  const beganMs = performance.now()
  const { code, stdout, stderr } = await keeperProcess(['status', '--site', site], { KEEPER_SITES: file })
  if (code !== 0) throw new Error(`keeper status ended with ${code}: ${stdout}${stderr}`)
  return performance.now() - beganMs
}

/** The bench of one view of several keeper clusters. */
export async function sitesBench(argv: readonly string[]): Promise<void> {
  const options = {
    sites: { type: 'string', default: '9' },
    away: { type: 'string', default: '100' },
    rounds: { type: 'string', default: '15' },
    output: commonOptions.output,
    help: commonOptions.help,
  } as const
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const [rounds, awayMs] = [positive('rounds', values.rounds), positive('away', values.away)]
  const names = Array.from({ length: positive('sites', values.sites) }, (_, at) => `s${at}`)
  const world = await World.begin(Object.fromEntries(names.map((name) => [name, {}])))
  const services: ServiceProcess[] = []
  try {
    await world.publish({ max: 1 })
    services.push(...world.sites.flatMap((site) => Array.from({ length: SERVICES }, (_, at) => serviceAt(site, at))))
    await Promise.all(services.map((service) => service.says('ready')))
    for (const name of names) world.shape(name, { delayMs: awayMs / 2 })
    // The first run fills the cache of compiled code.
    await timed(world, 'all')
    const pairs: { one: number; all: number }[] = []
    while (pairs.length < rounds) pairs.push({ one: await timed(world, 's0'), all: await timed(world, 'all') })
    const oneMs = median(pairs.map(({ one }) => one))
    const allMs = median(pairs.map(({ all }) => all))
    const ratio = median(pairs.map(({ one, all }) => all / one))
    const text = `keeper status: ${oneMs.toFixed(0)} ms for one site, ${allMs.toFixed(0)} ms for ${names.length}: ${ratio.toFixed(2)} times`
    await give(values, text, { oneMs, allMs, ratio })
  } finally {
    await Promise.all(services.map((service) => service.kill()))
    await world.end()
  }
}
