/** Reads `--site`, and passes the site on to advised commands and to child programs. */

import type { Command } from 'commander'
import { invalidArgument } from '../../base/errors.js'
import { type ConnectionOptions, type ConnectionSettings, connectionVariables } from '../../client/connection.js'
import { chooseSites, findSitesFile, noFileError, type SiteChoice } from '../../client/sites/choice.js'
import type { Site } from '../../client/sites/file.js'
import type { JoinContext } from '../../client/sites/joining.js'
import { eventPrinter } from '../output/events.js'
import { createOutput } from '../output/output.js'
import { ioOf, nameOf, rootOf } from '../process-io.js'

export const siteOption = ({ name }: Pick<Site, 'name'>): string => ` --site ${name}`

/** These commands call no keeper of `--endpoints`, so a pipeline's KEEPER_SITE does not concern them. */
const localCommands =
  /^(?:check|dev|types|schema|init|serve|completion|secret keygen|access init|agent .*|snapshot (?!save))/

/** Undefined if the command takes its keepers from `--endpoints`. Rejects with E_INVALID_ARGUMENT. */
export async function choiceOf(command: Command, prefersSites: boolean): Promise<SiteChoice | undefined> {
  const { env, stdout, stderr } = ioOf(command)
  const root = rootOf(command)
  const isTyped = (option: string): boolean => root.getOptionValueSource(option) === 'cli'
  if (!isTyped('site') && (isTyped('endpoints') || localCommands.test(nameOf(command)))) return undefined
  const text: string | undefined = root.getOptionValue('site')
  const path = await findSitesFile(env)
  if (path === undefined && text === undefined) return undefined
  if (path === undefined) throw noFileError()
  const other = root.options.find((one) => one.attributeName() in connectionVariables && isTyped(one.attributeName()))
  if (other) throw invalidArgument(`${other.long} does not go with a site: ${path} says how to reach each site`)
  const choice = await chooseSites(path, text, env, eventPrinter(createOutput(false, stdout, stderr)))
  return prefersSites ? { ...choice, only: undefined } : choice
}

/** Returns the site's options with its checked endpoints, and sets them as this process's variables. */
export async function prepareJoin(
  site: Site,
  connection: ConnectionSettings,
  around: JoinContext,
): Promise<ConnectionOptions> {
  // It loads gRPC, which only a command that joins needs so early.
  const { checkedEndpoints } = await import('../../client/sites/joining.js')
  const options = { ...site.options, endpoints: (await checkedEndpoints(site, connection, around)).join(',') }
  const given = Object.entries(options).map(([key, value]) => [
    connectionVariables[key as keyof ConnectionOptions],
    value === true ? 'on' : value,
  ])
  for (const [variable, value] of [...given, ['KEEPER_TOKEN', connection.token]] as [string, string | undefined][]) {
    if (value) process.env[variable] = value
    else delete process.env[variable]
  }
  return options
}
