/** What an import must tell its user: where a process may get another value from Keeper than from the old system. */

const messages = {
  apolloDrafts:
    'Apollo exports the items as they are edited, so unreleased drafts are in the export: release or revoke them, then export',
  apolloGray: 'Apollo exports no gray releases: their processes get the main values',
  apolloClusters:
    'a process needs its Apollo cluster as the label idc, in the same letter case; if it has both apollo.cluster and idc, choose one',
  apolloEmpty:
    'these have no items, so they count as never released and get the cluster default; Apollo would serve an empty release as empty',
  apolloNoDefault: 'the cluster default has no values for these, so they are empty for each process without an overlay',
  apolloLinked:
    'these linked namespaces hold a copy of their owner’s values, which later changes of the owner do not reach',
  apolloNoOwner:
    'these link a public namespace whose owner has no values in this environment of the export, so they hold only their overrides: export the owner too',
  apolloNoMetadata:
    'the export does not say whether these are linked to a public namespace; if so, they lack the owner’s values: export all apps with Apollo 2',
  apolloPublic: 'every process may read these public namespaces; an app that has no link reads them by this name',
  apolloRenamed: 'these keep their extension in the config’s name, because another namespace has the same name',
  yamlVersion: 'these have unquoted values such as `on` or `010`, which YAML 1.1 reads otherwise: check their overlays',
  nacosBeta: 'Nacos exports no beta or gray releases: their processes get the main values',
  nacosLayers:
    'each data id is a config of its own: if a client merges several, as Spring does for profiles and shared configs, use overlays or references',
  consulSessions:
    'an export does not say which keys a session holds, so it may have keys of running processes: import from the server to leave them out',
  zookeeperNodes:
    'ACLs are not imported, so audiences decide who reads a value; a node with a TTL looks persistent and is imported',
  guessedFormat: 'the format of these is guessed from their text, and a process gets the parsed value: check them',
  guessedTypes: 'plain values such as 16 and true are numbers and booleans: quote those that are texts',
  springProfiles:
    'Spring lays NAME,PROFILE over NAME and application, and Keeper does not merge these: turn them into overlays for env',
} as const

export type NoteReason = keyof typeof messages

export interface Note {
  readonly reason: NoteReason
  readonly message: string
  /** The values that the note is about; none if it is about the whole import. */
  readonly paths: readonly string[]
}

export class Notes {
  readonly #paths = new Map<NoteReason, Set<string>>()

  /** `general` are the notes about the whole import. */
  constructor(...general: readonly NoteReason[]) {
    for (const reason of general) this.add(reason)
  }

  add(reason: NoteReason, path?: string): void {
    const paths = this.#paths.get(reason) ?? new Set()
    this.#paths.set(reason, path === undefined ? paths : paths.add(path))
  }

  list(): Note[] {
    return Array.from(this.#paths, ([reason, paths]) => ({ reason, message: messages[reason], paths: [...paths] }))
  }
}
