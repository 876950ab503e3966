import { parse as parseYaml } from 'yaml'
import { openArchive, readOrSkip } from './archive.js'
import type { ImportEntry, ImportSource } from './item.js'
import type { ArchivedFile } from './zip.js'

const metadataFile = '.metadata.yml'
/** Nacos before 2.0.4 writes this file of `group.dataId.app=…` lines. The import ignores it. */
const oldMetadataFile = '.meta.yml'

/**
 * Opens the ZIP of `GROUP/dataId` files that Nacos' console exports. A group becomes a folder and a dataId a config.
 * The format comes from `.metadata.yml`, or else from the extension.
 */
export async function openNacos(from: string): Promise<ImportSource> {
  const files = await openArchive(from)
  return { title: `nacos ${from}`, items: () => items(files), close: () => {} }
}

async function* items(files: readonly ArchivedFile[]): AsyncIterable<ImportEntry> {
  const types = await typesOf(files.find(({ path }) => path === metadataFile))
  for (const file of files) {
    if (file.path === metadataFile || file.path === oldMetadataFile) continue
    const [group = '', ...rest] = file.path.split('/')
    const dataId = rest.join('/')
    const type = types.get(`${group}\0${dataId}`)
    yield await readOrSkip(file, (bytes) => item([group, ...rest], bytes, type))
  }
}

const item = (path: readonly string[], bytes: Buffer, type: string | undefined): ImportEntry => ({
  path,
  bytes,
  // Types such as `text` and `html` are not config formats, so their content decides.
  ...(type === undefined ? {} : { extension: type }),
})

async function typesOf(file: ArchivedFile | undefined): Promise<Map<string, string>> {
  const types = new Map<string, string>()
  if (!file) return types
  const read: unknown = parseYaml((await file.read()).toString('utf8'), { schema: 'failsafe', logLevel: 'silent' })
  const list = (read as { metadata?: unknown } | null)?.metadata
  if (!Array.isArray(list)) return types
  for (const { group, dataId, type } of list as Record<string, unknown>[])
    if (typeof type === 'string') types.set(`${String(group)}\0${String(dataId)}`, type.toLowerCase())
  return types
}
