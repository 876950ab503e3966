import { parse as parseYaml } from 'yaml'
import { sourceText } from '../../compiler/text/text.js'
import { openArchive } from './archive.js'
import { extensionOf } from './content.js'
import type { ImportEntry, ImportSource } from './item.js'
import { Notes } from './notes.js'
import type { ArchivedFile } from './zip.js'

const metadataFile = '.metadata.yml'
/** Nacos before 2.0.4 writes this file of `group.dataId.app=…` lines. The import ignores it. */
const oldMetadataFile = '.meta.yml'

/** The export has such a value in clear text if the server has the plugin, and as ciphertext if not. */
const encryptedId = /^cipher-./
const encryptedReason =
  'Nacos encrypts it: store its secrets with `keeper secret put`, and write the config with ${secret:NAME}'

/**
 * Opens the ZIP of `GROUP/dataId` files that Nacos' console exports. A group becomes a folder and a dataId a config.
 * The format comes from the extension, as in Spring's client, or else from `.metadata.yml`.
 */
export async function openNacos(from: string): Promise<ImportSource> {
  const files = await openArchive(from)
  return { title: `nacos ${from}`, items: () => items(files), notes: new Notes('nacosBeta', 'nacosLayers') }
}

async function* items(files: readonly ArchivedFile[]): AsyncIterable<ImportEntry> {
  const types = await typesOf(files.find(({ path }) => path === metadataFile))
  for (const file of files) {
    if (file.path === metadataFile || file.path === oldMetadataFile) continue
    const [group = '', ...rest] = file.path.split('/')
    const dataId = rest.join('/')
    const type = extensionOf(dataId) === '' ? types.get(`${group}\0${dataId}`) : undefined
    if (encryptedId.test(dataId)) yield { path: file.path, reason: encryptedReason }
    // Types such as `text` and `html` are not config formats, so their content decides.
    else
      yield await file.read().then(
        (bytes) => ({ path: [group, ...rest], bytes, extension: type ?? '' }),
        ({ message }: Error) => ({ path: file.path, reason: message }),
      )
  }
}

async function typesOf(file: ArchivedFile | undefined): Promise<Map<string, string>> {
  const types = new Map<string, string>()
  if (!file) return types
  const read: unknown = parseYaml(sourceText(await file.read()), { schema: 'failsafe', logLevel: 'silent' })
  const list = (read as { metadata?: unknown } | null)?.metadata
  if (!Array.isArray(list)) return types
  for (const { group, dataId, type } of list.map((one): Record<string, unknown> => one ?? {}))
    if (typeof type === 'string') types.set(`${String(group)}\0${String(dataId)}`, type.toLowerCase())
  return types
}
