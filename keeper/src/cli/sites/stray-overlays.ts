import { type SitesFile, unknownSite } from '../../client/sites/file.js'
import type { SourceTree } from '../../compiler/types.js'

/** Warns of each overlay for a site that the file of sites lacks, because a misspelt one would change nothing. */
export const strayOverlays = ({ files }: SourceTree, { sites }: SitesFile): string[] =>
  files.flatMap(({ path }) => {
    const [, stem] = /@site=([^/]+)$/.exec(path) ?? []
    const name = stem?.replace(/\.[^.]*$/, '')
    const isStray = name !== undefined && !sites.some((site) => site.name === name || site.name === stem)
    return isStray ? `warning · ${path} changes no site: ${unknownSite(name, sites)}` : []
  })
