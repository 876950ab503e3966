import { createHash, randomUUID } from 'node:crypto'
import { type FileHandle, mkdir, open, readFile, rename, rm, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { RememberedPeers } from '../control/peer-list.js'
import type { RolePolicy } from '../control/role-policy.js'
import type { Memory, Origin } from '../core/client-deps.js'
import type { SavedVersion } from '../core/config-version.js'
import { hashOf, parseValue } from '../core/values.js'
import { codeOf, KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Logger } from '../logger.js'
import type { ProgramMemory } from '../program-link.js'
import { isSealed, type LastGoodKey, openText, sealText } from './last-good-seal.js'
import { platform, syncFile } from './platform.js'
import { programMemory } from './program-memory.js'

/** Where a process' last good values are kept between its runs. */
export interface LastGoodStore {
  /** Loads the last save; undefined if it is missing or unusable. Never throws. */
  load(): Promise<Memory | undefined>
  /** Saves atomically, and resolves when the data is durable. */
  save(memory: Memory): Promise<void>
  readonly program?: ProgramMemory
}

/** The instance that a file belongs to. All runs of that instance share the file. */
export interface FileIdentity {
  readonly namespace: string
  readonly cluster: string
  readonly role: string
  readonly instance: string
}

/**
 * Returns a store with one file per instance below `folder`, readable only by its owner. With a key the file is
 * encrypted. Without one, values that contain secrets are left out, with one warning for each config.
 */
export function fileStore(folder: string, identity: FileIdentity, log: Logger, key?: LastGoodKey): LastGoodStore {
  const file = join(folder, fileName(identity))
  const warned = new Set<string>()
  return {
    program: programMemory({
      load: (decode) => loadFile(`${file}.program`, decode, log, key),
      save: (text) => saveFile(`${file}.program`, key ? sealText(text, key) : text),
      isSealed: key !== undefined,
    }),
    load: () => loadFile(file, decodeMemory, log, key),
    save: async (memory) =>
      saveFile(file, key ? sealText(encodeMemory(memory), key) : encodeMemory(withoutSecrets(memory, log, warned))),
  }
}

function withoutSecrets(memory: Memory, log: Logger, warned: Set<string>): Memory {
  const left = [...memory.good.values()].filter(({ secret }) => secret).map(({ name }) => name)
  const fresh = left.filter((name) => !warned.has(name))
  for (const name of fresh) warned.add(name)
  if (fresh.length > 0)
    log.warn(
      { configs: fresh },
      `keeper: the last good value of ${fresh.join(', ')} holds secrets and is not kept: set KEEPER_LAST_GOOD_KEY`,
    )
  const good = new Map([...memory.good].filter(([, { secret }]) => !secret))
  return { ...memory, good }
}

export const noStore: LastGoodStore = { load: async () => undefined, save: async () => {} }

/** A readable file name. A hash keeps it unique when names have special characters. */
export function fileName({ namespace, cluster, role, instance }: FileIdentity): string {
  const parts = [cluster, role, instance]
  const readable = parts.map((part) => part.replaceAll(/[^\w-]/g, '_').slice(0, 48)).join('.')
  const unique = createHash('sha256')
    .update(JSON.stringify([namespace, ...parts]))
    .digest('hex')
    .slice(0, 12)
  return `${readable}.${unique}.last-good`
}

async function loadFile<Content>(
  file: string,
  decode: (text: string) => Content,
  log: Logger,
  key: LastGoodKey | undefined,
): Promise<Content | undefined> {
  try {
    const { size } = await stat(file)
    if (size > limits.lastGoodFileBytesMax) throw new KeeperClientError('E_TOO_LARGE', `it has ${size} bytes`)
    const text = await readFile(file, 'utf8')
    return decode(isSealed(text) ? openText(text, key) : text)
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return undefined
    log.warn({ file, error }, `keeper: ignoring the last-good file ${file}: ${messageOf(error)}`)
    return undefined
  }
}

/** Replaces the file atomically: a crash at any point leaves either the old file or the new one. */
async function saveFile(file: string, text: string): Promise<void> {
  const folder = dirname(file)
  await mkdir(folder, { recursive: true, mode: 0o700 })
  const draft = `${file}.${randomUUID()}.draft`
  try {
    await writeDurably(draft, text)
    await rename(draft, file)
  } catch (error) {
    await rm(draft, { force: true })
    throw error
  }
  await syncFolder(folder)
}

async function writeDurably(file: string, text: string): Promise<void> {
  const handle = await open(file, 'wx', 0o600)
  try {
    await handle.writeFile(text)
    await sync(handle)
  } finally {
    await handle.close()
  }
}

async function syncFolder(folder: string): Promise<void> {
  if (!platform.syncsFolders) return
  const handle = await open(folder, 'r').catch((error: unknown) => {
    // `node --permission` may forbid opening the folder.
    if (codeOf(error) === 'ERR_ACCESS_DENIED') return undefined
    throw error
  })
  if (!handle) return
  try {
    await sync(handle)
  } finally {
    await handle.close()
  }
}

/** Calls fsync, and ignores a refusal, because some file systems and `node --permission` allow writes but no fsync. */
async function sync(handle: FileHandle): Promise<void> {
  await syncFile(handle).catch((error: unknown) => {
    if (!syncRefused.has(codeOf(error))) throw error
  })
}

const syncRefused: ReadonlySet<unknown> = new Set(['ERR_ACCESS_DENIED', 'EINVAL', 'ENOSYS', 'ENOTSUP', 'EOPNOTSUPP'])

/**
 * The last-good file: a header line with the checksum of the rest, then one JSON document. Values are stored in it as
 * strings, so that their bytes and hashes are preserved exactly.
 */
const format = 'keeper last-good 1'

interface StoredValue extends Omit<SavedVersion, 'value' | 'bytes' | 'clusterId'> {
  readonly text: string
}

interface Body {
  readonly clusterId: string
  readonly endpoint: string
  readonly configs: readonly StoredValue[]
  /** Absent in files of earlier versions. */
  readonly lists?: readonly (RememberedPeers & { readonly role: string })[]
  readonly policy?: RolePolicy
  readonly origin?: Origin
}

function encodeMemory(memory: Memory): string {
  const configs = [...memory.good.values()].map(encodeValue)
  const lists = [...(memory.lists ?? [])].map(([role, list]) => ({ role, ...list }))
  const { clusterId, endpoint = '', policy, origin } = memory
  const body = JSON.stringify({
    clusterId,
    endpoint,
    configs,
    ...(lists.length > 0 && { lists }),
    ...(policy && { policy }),
    ...(origin && { origin }),
  } satisfies Body)
  return `${format} ${hashOf(Buffer.from(body))}\n${body}\n`
}

/** Throws E_CORRUPT if the checksum does not match. */
function decodeMemory(text: string): Memory {
  const end = text.indexOf('\n')
  const body = text.slice(end + 1, -1)
  if (end < 0 || text.slice(0, end) !== `${format} ${hashOf(Buffer.from(body))}`) {
    throw new KeeperClientError('E_CORRUPT', 'its checksum does not match')
  }
  const { clusterId, endpoint, configs, lists = [], policy, origin } = JSON.parse(body) as Body
  const good = configs.map((config) => [config.name, heldOf(config, clusterId)] as const)
  return {
    clusterId,
    endpoint: endpoint || undefined,
    good: new Map(good),
    ...(policy && { policy }),
    ...(origin && { origin }),
    lists: new Map(lists.map(({ role, ...list }) => [role, list])),
  }
}

function encodeValue(saved: SavedVersion): StoredValue {
  const { name, storeEpoch, revision, hash, bytes, secret, shortSecrets, syntax, isUntried, refusedWith } = saved
  return {
    name,
    storeEpoch,
    revision,
    hash,
    text: bytes.toString('utf8'),
    ...(secret && { secret }),
    ...(shortSecrets && { shortSecrets }),
    ...(syntax && { syntax }),
    isUntried,
    refusedWith,
  }
}

function heldOf({ text, ...fields }: StoredValue, clusterId: string): SavedVersion {
  const bytes = Buffer.from(text)
  return { ...fields, clusterId, bytes, value: parseValue(bytes, fields.hash) }
}
