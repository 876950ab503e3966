import { existsSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'
import { briefList } from '../../base/brief-list.js'
import { shellWord } from '../../base/safe-text.js'
import type { FullReading, Lack } from '../../client/sites/catching-up.js'
import type { SitesFile } from '../../client/sites/file.js'
import type { Several } from './several.js'

export type AdvisedLack = Lack & { readonly command: string }

/** `all` are the sites that have a quorum. */
export function withCommands(several: Several, lacks: readonly Lack[], all: readonly FullReading[]): AdvisedLack[] {
  const words: Readonly<Record<Lack['kind'], (name: string) => string[]>> = {
    secret: (name) => ['secret', 'put', name],
    undo: (name) => ['undo', name],
    source: (name) => ['apply', ...directoryOf(several.choice.file, name)],
    token: (name) => ['token', 'revoke', name],
  }
  return lacks.map(({ kind, name, sites }) => {
    // A publish goes to all sites, so that it gets the id that the other sites have. The next comparison recognises it by that id.
    const where = several.nameOf(kind === 'source' ? all.map(({ site }) => site) : sites)
    const command = `keeper ${words[kind](name).map(shellWord).join(' ')} --site ${where}${several.output.siteOption}`
    return { kind, name, sites, command }
  })
}

/** The arguments of `keeper apply`. Unless the file names it, the directory is a folder of that name beside the file. */
function directoryOf({ path, source: named }: SitesFile, source: string): string[] {
  const dir = named?.name === source ? named.dir : resolve(dirname(path), source.replace(/^dir:/, ''))
  const shown = existsSync(dir) ? relative(process.cwd(), dir) || '.' : 'DIRECTORY'
  return named?.name === source ? [shown] : [shown, '--source', source]
}

/** What is wrong with the label `site` of a site's keepers and agents, with the remedy. */
export function labelWarnings({ site, status, hosts = [] }: FullReading): string[] {
  const remedy = `restart each with --label site=${site}`
  const has = status.labels.site === undefined ? 'lack the label' : `have site=${status.labels.site} in place of`
  const agents = hosts.flatMap(({ name, labels }) => (labels.site === site ? [] : name))
  return [
    ...(status.labels.site === site
      ? []
      : [
          `its keepers ${has} site=${site}, so its overlays do not apply: ${remedy}${status.labels.site ? ', or correct the entry' : ''}`,
        ]),
    ...(agents.length > 0 ? [`the agents of ${briefList(agents)} lack the label site=${site}: ${remedy}`] : []),
  ]
}
