import { Command, Option } from 'commander'
import { invalidArgument } from '../../base/errors.js'
import { authorOf } from '../../client/git/author.js'
import { type Context, oneSiteError, withContext } from '../context.js'
import { addSealingKey } from '../input/sealing-keys.js'
import { keepNewlineOption, readSecret, withoutNewline } from '../input/secret-input.js'
import { parseWait, type WaitOptions, waitingOptions } from '../input/waiting.js'
import { refuseWaveOptions, type WaveOptions, waveOptions } from '../input/waves.js'
import { ago, table } from '../output/output.js'
import { plain } from '../output/plain.js'
import { printPublished } from '../output/published.js'
import { atOnceNotes } from '../output/secret-change.js'
import { printWatch } from '../output/watch-view.js'
import type { Several } from '../sites/several.js'
import { waitForPublished, waitForSecret } from '../waiting/change.js'

export function secretCommand(): Command {
  return new Command('secret')
    .description(
      'Manage the secrets that configs refer to as ${secret:NAME}. They are encrypted at rest and never displayed',
    )
    .addHelpText('after', '\nExamples:\n  keeper secret put redis/password\n  keeper secret list')
    .addCommand(putCommand())
    .addCommand(rotateCommand())
    .addCommand(listCommand())
    .addCommand(removeCommand())
    .addCommand(keygenCommand())
}

interface PutOptions extends WaitOptions, WaveOptions {
  rollout?: boolean
  now?: boolean
  fromFile?: string
  keepNewline?: boolean
  reason: string
}

const withInput = (command: Command): Command =>
  waveOptions(waitingOptions(command))
    .option('--rollout', 'send the new value by the steps of each role’s `rollout`, and take it back if processes fail')
    .addOption(
      new Option(
        '--now',
        'send it to all processes at once, even in roles with `rollout`, and keep it if they fail',
      ).conflicts('rollout'),
    )
    .option(
      '--from-file <file>',
      'read the value from a file, or from standard input (-); one trailing newline is removed',
    )
    .addOption(keepNewlineOption())
    .option('--reason <text>', 'the reason, shown in `keeper history`', '')

function putCommand(): Command {
  return withInput(new Command('put'))
    .description('Create or update a secret. If a role with `rollout` uses it, give --rollout or --now')
    .argument('<name>', 'letters, digits, and . _ - / between them')
    .addHelpText(
      'after',
      `
Examples:
  keeper secret put redis/password                       # prompts for the value
  keeper secret put redis/password --from-file pw.txt
  keeper secret put deploy/key --from-file id_ed25519
  vault kv get -field=pw redis | keeper secret put redis/password --from-file -`,
    )
    .action(
      withContext<PutOptions, [string]>((context, [name], options) => put(context, name, options, false), {
        atSites: (several, [name], options) => putInWaves(several, name, options, false),
      }),
    )
}

function rotateCommand(): Command {
  return withInput(new Command('rotate'))
    .description('Update an existing secret; without NAME, re-encrypt all secrets with the newest key')
    .argument('[name]')
    .addHelpText(
      'after',
      `
Examples:
  keeper secret rotate redis/password --from-file new.txt
  keeper secret rotate redis/password --from-file new.txt --rollout --wait
  keeper secret rotate redis/password --from-file new.txt --now --site all
  keeper undo redis/password                     # the value before
  keeper secret keygen /etc/keeper/secret.key    # add a key; then restart every keeper with this file
  keeper secret rotate                           # encrypt all secrets with the new key`,
    )
    .action(
      withContext<PutOptions, [string | undefined]>(
        (context, [name], options) =>
          name === undefined ? reseal(context, options) : put(context, name, options, true),
        { atSites: (several, [name], options) => putInWaves(several, name, options, true) },
      ),
    )
}

/** `rotate` sets `mustExist`, so that it never creates a secret. */
async function put(context: Context, name: string, options: PutOptions, mustExist: boolean): Promise<number> {
  const { client, output, namespace } = context
  refuseWaveOptions(options)
  const wait = parseWait(options, output)
  const value = await readValue(name, options)
  const request = { namespace, name, value, author: await authorOf(), reason: options.reason, mustExist }
  if (options.rollout) {
    const result = await client.call('secrets', 'RollOut', request)
    const code = printPublished(output, result)
    if (!wait) printWatch(output, result)
    return wait ? waitForPublished(context, result, wait) : code
  }
  const done = await client.call('secrets', 'Put', { ...request, now: options.now ?? false })
  if (output.json) output.value({ name, ...(plain(done) as object) })
  else {
    const uses = done.usedBy.length > 0 ? `used by ${done.usedBy.join(', ')}` : 'no config that you may read uses it'
    output.line(`r${done.revision} ${name}  version ${done.version}  ${uses}`)
    for (const note of atOnceNotes(name, done, output.siteOption)) output.error(note)
  }
  if (!wait) printWatch(output, done)
  return wait ? waitForSecret(context, { names: done.usedBy, revision: done.revision }, wait) : 0
}

async function readValue(name: string, { fromFile, keepNewline }: PutOptions): Promise<Buffer> {
  const bytes = await readSecret(fromFile, `${name}: `)
  return keepNewline ? bytes : withoutNewline(bytes)
}

async function putInWaves(
  several: Several,
  name: string | undefined,
  options: PutOptions,
  mustExist: boolean,
): Promise<number> {
  if (name === undefined) throw oneSiteError('`keeper secret rotate` without a name')
  const { secretInWaves } = await import('../waves/commands.js')
  const value = await readValue(name, options)
  return secretInWaves(several, { name, mustExist, value, now: options.now ?? false }, options)
}

/** Re-encrypts ("reseals") all secrets with the newest key. */
async function reseal({ client, output, namespace }: Context, { rollout, now, wait }: PutOptions): Promise<number> {
  if (rollout || now || wait !== undefined)
    throw invalidArgument('--rollout, --now and --wait need the name of the secret that gets a new value')
  const done = await client.call('secrets', 'Reseal', { namespace })
  if (output.json) output.value(plain(done))
  else output.line(`${done.resealed} sealed with the newest key, ${done.already} were already`)
  return 0
}

function listCommand(): Command {
  return new Command('list')
    .description('List the secrets, without their values')
    .addHelpText('after', '\nExamples:\n  keeper secret list\n  keeper secret list --output json')
    .action(
      withContext<object, []>(async ({ client, output, namespace }) => {
        const { secrets } = await client.call('secrets', 'List', { namespace })
        if (output.json) for (const secret of secrets) output.value(plain(secret))
        else {
          // `key` is the id of the key that encrypts a secret. `opens` is true if the answering keeper has that key.
          const rows = secrets.map((secret) => [
            ...[secret.name, secret.version, `r${secret.revision}`, ago(Number(secret.wallMs), Date.now())],
            ...[secret.author, secret.opens ? secret.key : `${secret.key} (not here)`, secret.usedBy.join(', ') || '-'],
          ])
          output.line(table(['NAME', 'VERSION', 'REVISION', 'SINCE', 'BY', 'KEY', 'USED BY'], rows, 'no secrets'))
        }
      }),
    )
}

function removeCommand(): Command {
  return new Command('remove')
    .description('Remove a secret that no config refers to')
    .argument('<name>')
    .addHelpText('after', '\nExample:\n  keeper secret remove redis/password')
    .action(
      withContext<object, [string]>(async ({ client, output, namespace }, [name]) => {
        const { revision } = await client.call('secrets', 'Remove', { namespace, name })
        if (output.json) output.value({ name, revision: Number(revision) })
        else output.line(`r${revision} ${name}  removed`)
      }),
    )
}

function keygenCommand(): Command {
  return new Command('keygen')
    .description('Create a key file for the keepers, or add a new key at the top of one')
    .argument('<file>', 'the key file, readable only by you (mode 600)')
    .addHelpText(
      'after',
      `
Example:
  keeper secret keygen /etc/keeper/secret.key
  keeper serve --secret-key-file /etc/keeper/secret.key

The first key in the file encrypts, and all of them decrypt. To replace a key: run keygen again, restart every keeper
with the file, and run \`keeper secret rotate\`. Leave the old keys in the file, because earlier snapshots need them.
Keep a copy of the file in a safe place.`,
    )
    .action(
      withContext<object, [string]>(async ({ output }, [file]) => {
        const { id, isFirst } = await addSealingKey(file)
        if (output.json) output.value({ file, key: id })
        else output.line(`${file}: key ${id}${isFirst ? '' : ', in front of the others'}`)
      }),
    )
}
