import { open, writeFile } from 'node:fs/promises'
import { cannot, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { platform } from '../../base/platform.js'
import { systemRandom } from '../../base/random.js'
import { newSealingKey, readSealingKeys, type SealingKeys } from '../../base/sealing.js'

/** The encryption keys for secrets, from `file` or else KEEPER_SECRET_KEY, if either is given. Throws E_SECRET_KEY. */
export async function loadSealingKeys(
  file: string | undefined,
  env: NodeJS.ProcessEnv,
): Promise<SealingKeys | undefined> {
  const given = env.KEEPER_SECRET_KEY
  // Child processes and dumps of the environment must not hold the key.
  delete env.KEEPER_SECRET_KEY
  if (file === undefined) return given ? readSealingKeys(given, systemRandom) : undefined
  return readSealingKeys(await readPrivate(file), systemRandom)
}

/** The text of a file that only its owner can read. Throws E_SECRET_KEY. */
async function readPrivate(file: string): Promise<string> {
  await using handle = await open(file, 'r').catch((cause: Error) => {
    throw new KeeperError('E_SECRET_KEY', `cannot read the key file: ${cause.message}`, { file }, { cause })
  })
  const stats = await handle.stat()
  if (!stats.isFile() || stats.size > limits.secretKeyFileBytesMax)
    throw new KeeperError('E_SECRET_KEY', `${file} is not a key file`, { file })
  if ((stats.mode & 0o077) !== 0 && platform.hasFileModes)
    throw new KeeperError('E_SECRET_KEY', `${file} can be read by others: chmod 600 ${file}`, { file })
  return await handle.readFile('utf8')
}

/** Adds a new key at the top of `file`, and creates the file if it is missing. Returns the id of the new key. */
export async function addSealingKey(file: string): Promise<{ readonly id: string; readonly isFirst: boolean }> {
  const line = `${newSealingKey(systemRandom)}\n`
  const { sealsWith: id } = readSealingKeys(line, systemRandom)
  try {
    await writeFile(file, line, { flag: 'wx', mode: 0o600 })
    return { id, isFirst: true }
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== 'EEXIST') throw cannot(`write ${file}`, cause, { file })
  }
  const before = await readPrivate(file)
  // Throws if the existing file is not a valid key file.
  readSealingKeys(before, systemRandom)
  // The first key encrypts. The older keys stay in the file to decrypt existing secrets.
  await writeFile(file, line + before)
  return { id, isFirst: false }
}
