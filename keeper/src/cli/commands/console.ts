import { Command } from 'commander'
import { ExitCode } from '../../base/errors.js'
import { KeeperClient } from '../../client/client.js'
import { connectionOf } from '../../client/connection.js'
import { ALL_SITES, UNNAMED_SITE } from '../../client/sites/overview-types.js'
import { SiteReadings } from '../console/readings.js'
import { serveConsole } from '../console/server.js'
import { Upstream } from '../console/upstream.js'
import { type Context, type GlobalOptions, withContext } from '../context.js'
import { parseWhole } from '../input/arguments.js'
import { ioOf } from '../process-io.js'
import type { Several } from '../sites/several.js'

interface Options {
  port: string
}

export function consoleCommand(): Command {
  const command = new Command('console')
  return command
    .description('Serve the web console on this machine, for all sites, with your own credentials')
    .option('--port <number>', 'the port on 127.0.0.1; 0 takes a free one', '0')
    .addHelpText(
      'after',
      `
It prints an address that works once. Without keeper-sites.yaml it serves the keepers of --endpoints.

Examples:
  keeper console
  keeper console --site bj,sh
  keeper console --endpoints k1.example:7400 --cacert ca.pem --token-file token`,
    )
    .action(
      withContext<Options & GlobalOptions, []>((context, _, options) => serveOne(context, options, ioOf(command).env), {
        outlivesReader: true,
        prefersSites: true,
        atSites: (several, _, options) => serveSites(several, options),
      }),
    )
}

const PORT_MAX = 65_535

const portOf = ({ port }: Options): number => parseWhole('--port', port, 0, PORT_MAX)

async function serveOne(context: Context, options: Options & GlobalOptions, env: NodeJS.ProcessEnv): Promise<number> {
  const port = portOf(options)
  const connection = connectionOf(options, env.KEEPER_TOKEN)
  // This call makes wrong options fail here, and not only in the browser.
  await context.client.call('cluster', 'Status', {})
  const dial = async () => {
    const client = new KeeperClient(connection.endpoints, connection)
    return { client, connection, http: [], close: () => client.close() }
  }
  await serveConsole(context, port, { upstreams: new Map([[UNNAMED_SITE, new Upstream(dial)]]), first: UNNAMED_SITE })
  return ExitCode.done
}

async function serveSites(several: Several, options: Options): Promise<number> {
  const { sites } = several.choice
  const upstreams = sites.map((site) => {
    const dial = async () => {
      const context = await several.connect(site)
      return { ...context, http: site.http, close: () => several.disconnect(context) }
    }
    return [site.name, new Upstream(dial)] as const
  })
  const first = sites.length === 1 ? (sites[0]?.name ?? ALL_SITES) : ALL_SITES
  await serveConsole(several, portOf(options), {
    upstreams: new Map(upstreams),
    first,
    readings: new SiteReadings(several),
  })
  return ExitCode.done
}
