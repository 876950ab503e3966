import { mkdtempDisposable, readdir } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Command } from 'commander'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { systemRandom } from '../../base/random.js'
import { newSealingKey, readSealingKeys } from '../../base/sealing.js'
import { KeeperClient } from '../../client/client.js'
import type { RunningKeeper } from '../../main.js'
import { labelText } from '../../model/selector.js'
import { type Context, withContext } from '../context.js'
import { Child } from '../exec/child.js'
import { compileDirectory } from '../files/compiled.js'
import { readDirectory } from '../files/read-directory.js'
import { collect, parseDuration, parseLabelOption } from '../input/arguments.js'
import { processIdentity } from '../input/as-process.js'
import { configPollOption, parseConfigPoll } from '../input/config-poll.js'
import { keepNewlineOption, readSecret, withoutNewline } from '../input/secret-input.js'
import { Narrator } from '../output/narrator.js'
import { createOutput } from '../output/output.js'

interface Options {
  as?: string
  configPoll?: string
  keepNewline?: boolean
  killAfter: string
  secret: string[]
}

export function devCommand(): Command {
  return new Command('dev')
    .description('Run a command against a temporary keeper that watches a config directory')
    .usage('[options] <dir> -- <command> [args…]')
    .argument('<dir>', 'the config directory')
    .argument('<command...>', 'the command and its arguments, run without a shell')
    .option('--as <who>', 'the command’s identity: cluster=push,role=room[,instance=room-1][,zone=bj]')
    .option('--secret <name=file>', 'a secret that the configs refer to as ${secret:NAME}; repeatable', collect, [])
    .addOption(keepNewlineOption())
    .addOption(configPollOption())
    .option('--kill-after <duration>', 'the delay between SIGTERM and SIGKILL', `${limits.childKillAfterMs / 1_000}s`)
    .addHelpText(
      'after',
      '\nExamples:\n  keeper dev ./config -- node server.js\n  keeper dev ./config --as cluster=push,role=room,zone=bj -- npm test\n  keeper dev ./config --secret redis/password=pw.txt -- node server.js\n\nThe command gets the keeper’s address in KEEPER_ENDPOINTS, and its identity in KEEPER_CLUSTER, KEEPER_ROLE, KEEPER_INSTANCE\nand KEEPER_LABELS. The identity comes from --as, or from the directory if it has only one cluster and role.\n`keeper dev` exits with the command’s exit code.',
    )
    .action(withContext<Options, [string, string[]]>(dev, { outlivesReader: true }))
}

async function dev({ output, signal }: Context, [dir, command]: [string, string[]], options: Options): Promise<number> {
  const killAfterMs = parseDuration('--kill-after', options.killAfter)
  const configPollMs = parseConfigPoll(options.configPoll, dir)
  const identity = await identityOf(dir, options.as)
  const secrets = await devSecrets(dir, options)
  await using cleanup = new AsyncDisposableStack()
  const { path: folder } = cleanup.use(await mkdtempDisposable(join(tmpdir(), 'keeper-dev-')))
  // Standard output belongs to the command.
  const errorOutput = createOutput(output.json, process.stderr, process.stderr)
  const keeper = await startDevKeeper(dir, folder, environmentOf(identity.KEEPER_LABELS), configPollMs)
  cleanup.defer(() => keeper.close())
  // It listens from the start, because the first publish has the warnings about the files.
  const printer = new Narrator(keeper, errorOutput)
  await firstPublish(keeper, secrets)
  printer.ready()
  const env = { ...process.env, ...identity, ...keeperVariables(keeper, folder) }
  const child = await Child.start(command, { env, killAfterMs, log: (line) => errorOutput.error(`keeper: ${line}`) })
  if (signal.aborted) void child.stop()
  return await child.ended.finally(() => printer.stop())
}

/** Returns the temporary keeper's labels: the command's `env` label, because no other process joins it. */
const environmentOf = (labels = ''): Record<string, string> => {
  const { env } = labels === '' ? {} : parseLabelOption('--as', labels)
  return env === undefined ? {} : { env }
}

async function startDevKeeper(
  dir: string,
  folder: string,
  labels: Readonly<Record<string, string>>,
  configPollMs: number | undefined,
): Promise<RunningKeeper> {
  const { startKeeper, createLogger } = await import('../../main.js')
  const anywhere = { host: '127.0.0.1', port: 0 }
  return await startKeeper({
    name: 'dev',
    dataDir: join(folder, 'data'),
    configDir: dir,
    configPollMs,
    neverTakesBack: true,
    labels,
    listenClient: anywhere,
    listenPeer: anywhere,
    listenHttp: anywhere,
    sealingKeys: readSealingKeys(newSealingKey(systemRandom), systemRandom),
    logger: createLogger('error', process.stderr.isTTY === true),
  })
}

/** Waits until the directory is published. Throws the error with which the keeper refused it. */
async function firstPublish(keeper: RunningKeeper, secrets: ReadonlyMap<string, Uint8Array>): Promise<void> {
  let refusal: KeeperError | undefined
  keeper.onOutcome((outcome) => {
    if (outcome.kind === 'refused') refusal = outcome.error
  })
  await keeper.ready()
  await putSecrets(keeper.addresses.client, secrets)
  await keeper.published()
  if (refusal) throw refusal
}

const keeperVariables = ({ addresses }: RunningKeeper, folder: string): Record<string, string> => ({
  KEEPER_ENDPOINTS: addresses.client,
  KEEPER_HTTP: `http://${addresses.http}`,
  KEEPER_STATE_DIR: join(folder, 'state'),
})

/**
 * The command's KEEPER_* variables: from `--as`, else the environment, else the directory if it has only one candidate.
 */
async function identityOf(dir: string, as: string | undefined): Promise<Record<string, string>> {
  const given = processIdentity(as)
  const cluster = given.cluster ?? (process.env.KEEPER_CLUSTER || (await onlyCluster(dir)))
  const role = given.role ?? (process.env.KEEPER_ROLE || (cluster && (await onlyRole(dir, cluster))))
  return {
    KEEPER_INSTANCE: given.instance ?? (process.env.KEEPER_INSTANCE || 'dev-1'),
    ...(cluster ? { KEEPER_CLUSTER: cluster } : {}),
    ...(role ? { KEEPER_ROLE: role } : {}),
    ...(given.labels && { KEEPER_LABELS: labelText(given.labels) }),
  }
}

async function onlyCluster(dir: string): Promise<string | undefined> {
  // Called only for its clear error if the directory cannot be read.
  await readDirectory(dir)
  const folders = (await readdir(dir, { withFileTypes: true })).filter(
    (each) => each.isDirectory() && isData(each.name),
  )
  return folders.length === 1 ? folders[0]?.name : undefined
}

async function onlyRole(dir: string, cluster: string): Promise<string | undefined> {
  const names = await readdir(join(dir, cluster)).catch(() => [])
  // Config files are named after roles, up to an overlay's `@` or the extension. `common` is not taken for a role.
  const roles = new Set(names.filter(isData).map((name) => name.replace(/[@.].*$/, '')))
  roles.delete('common')
  return roles.size === 1 ? [...roles][0] : undefined
}

/** False for hidden entries and for reserved ones such as `_keeper` and `_shared`. */
const isData = (name: string): boolean => !/^[._]/.test(name)

/**
 * Reads the secrets of `--secret NAME=FILE`. Throws E_SECRET_UNKNOWN if a config in `dir` refers to any other secret,
 * because the command would wait for it forever. The keeper reports errors in the config files.
 */
async function devSecrets(dir: string, options: Options): Promise<ReadonlyMap<string, Uint8Array>> {
  const secrets = new Map(await Promise.all(options.secret.map(readSecretOption)))
  if (!options.keepNewline) for (const [name, bytes] of secrets) secrets.set(name, withoutNewline(bytes))
  const { files } = await readDirectory(dir)
  if (!files.some(({ bytes }) => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).includes('${secret:')))
    return secrets
  const { compiled } = await compileDirectory(dir)
  for (const config of compiled.configs)
    for (const { name } of config.secrets ?? [])
      if (!secrets.has(name))
        throw new KeeperError('E_SECRET_UNKNOWN', `${config.name} names ${name}: give it with --secret ${name}=FILE`)
  return secrets
}

async function readSecretOption(text: string): Promise<[string, Buffer]> {
  const at = text.indexOf('=')
  if (at < 1 || at === text.length - 1)
    throw new KeeperError(
      'E_INVALID_ARGUMENT',
      // The text after `=` is not quoted, because it may be the secret itself.
      `--secret: expected NAME=FILE, got "${text.slice(0, Math.max(at, 0))}…"`,
    )
  return [text.slice(0, at), await readSecret(text.slice(at + 1), '')]
}

async function putSecrets(endpoint: string, secrets: ReadonlyMap<string, Uint8Array>): Promise<void> {
  if (secrets.size === 0) return
  using client = new KeeperClient([endpoint])
  for (const [name, value] of secrets) await client.call('secrets', 'Put', { name, value, author: 'keeper dev' })
}
