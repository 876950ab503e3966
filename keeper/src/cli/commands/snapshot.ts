import { existsSync } from 'node:fs'
import { open, rename, rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import type { SnapshotPiece__Output } from '@keeper/proto'
import { Command } from 'commander'
import { asKeeperError, invalidArgument, KeeperError } from '../../base/errors.js'
import { syncFile, syncFolder } from '../../base/platform.js'
import { untilStopped } from '../../client/until-stopped.js'
import type { SnapshotHeader } from '../../node/snapshots/format.js'
import { type Context, withContext } from '../context.js'
import { parseCluster, requireOut } from '../input/arguments.js'
import { loadSealingKeys } from '../input/sealing-keys.js'
import type { Output } from '../output/output.js'

export const snapshotCommand = (): Command =>
  new Command('snapshot')
    .description('Save a snapshot of all state, show its status, or restore it')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper snapshot save --out keeper.snapshot\n  keeper snapshot restore keeper.snapshot --data-dir ./data',
    )
    .addCommand(saveCommand())
    .addCommand(statusCommand())
    .addCommand(restoreCommand())

/** The file may also be an argument, because the backup scripts that `keeper init` has put on hosts give it so. */
function saveCommand(): Command {
  return new Command('save')
    .usage('--out <file>')
    .argument('[file]')
    .option('-o, --out <file>', 'the file to write; must not exist')
    .description('Write everything that the running cluster has acknowledged to a file')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper snapshot save --out keeper-2026-11-25.snapshot\n  keeper snapshot save --out /backup/now --endpoints 10.0.0.2:7400\n\nOnce the file is written and verified, the cluster records it as its last backup. `keeper status` shows that.',
    )
    .action(
      withContext<{ out?: string }, [string | undefined]>(
        async (context, [file], { out }) => {
          if (file !== undefined && out !== undefined) throw invalidArgument('give only one file, with --out')
          return save(context, requireOut(out ?? file, 'FILE'))
        },
        { takesAnyRelease: true },
      ),
    )
}

function statusCommand(): Command {
  return new Command('status')
    .argument('<file>', 'a snapshot')
    .description('Show what a snapshot file holds, and verify its checksums')
    .addHelpText('after', '\nExamples:\n  keeper snapshot status keeper.snapshot --output json')
    .action(
      withContext<object, [string]>(async ({ output }, [file]) => {
        const { examineSnapshot } = await import('../../main.js')
        const found = await examineSnapshot(file, (count, of) => output.progress(`${count} of ${of} records`))
        if (output.json) output.value(found)
        else
          output.line(
            `${file} · whole · cluster ${found.clusterId} epoch ${found.storeEpoch} · r${found.systemRevision}, keys r${found.userRevision} · ` +
              `entry ${found.index} of term ${found.term} · ${found.records} records · by ${found.memberName} ${found.version} at ${new Date(found.wallMs).toISOString()}`,
          )
      }),
    )
}

interface RestoreFlags {
  dataDir: string
  name: string
  initialCluster?: string
  epoch?: string
  secretKeyFile?: string
  allowUnreadableSecrets?: boolean
}

function restoreCommand(): Command {
  return new Command('restore')
    .argument('<file>', 'a snapshot')
    .description('Create a data folder for a new cluster from a snapshot; no member of that cluster may be running')
    .requiredOption('--data-dir <dir>', 'the folder to create; must be empty or not exist')
    .option('--name <name>', 'the name of this member', 'n1')
    .option('--initial-cluster <name=host:port,…>', 'all members of the new cluster; give the same to each restore')
    .option('--epoch <n>', 'with several members: the time of this restore, the same for each member')
    .option(
      '--secret-key-file <file>',
      'the keepers’ keys, which must open the snapshot’s secrets; or env KEEPER_SECRET_KEY',
    )
    .option(
      '--allow-unreadable-secrets',
      'restore the rest if the key of some secrets is lost; put those anew afterwards',
    )
    .addHelpText(
      'after',
      '\nExamples:\n  keeper snapshot restore keeper.snapshot --data-dir ./data --name n1 --secret-key-file secret.key\n  keeper snapshot restore keeper.snapshot --data-dir ./data --name n2 --epoch "$epoch" \\\n    --initial-cluster n1=10.0.0.1:7401,n2=10.0.0.2:7401,n3=10.0.0.3:7401\n\nThe cluster gets a new id and a later epoch, so clients accept its values whatever revisions they saw before.\nWithout --epoch, the restore of the first member prints one. A script can take epoch=$(date +%s)0000.\nIf keeper-sites.yaml has the old id, put the new one there.\n`keeper sites --site NAME --trust` then lets this machine send its token to the new cluster.',
    )
    .action(withContext<RestoreFlags, [string]>(({ output }, [file], flags) => restore(output, file, flags)))
}

async function restore(output: Output, file: string, flags: RestoreFlags): Promise<undefined> {
  const { dataDir, name, initialCluster, epoch } = flags
  const { restoreSnapshot } = await import('../../main.js')
  const { header, ...restored } = await restoreSnapshot({
    file,
    dataDir,
    name,
    founders: initialCluster === undefined ? [] : parseCluster(initialCluster),
    sealingKeys: await loadSealingKeys(flags.secretKeyFile, process.env),
    allowsUnreadableSecrets: flags.allowUnreadableSecrets,
    onProgress: (count, of) => output.progress(`${count} of ${of} records`),
    ...(epoch !== undefined && { epoch: Number(epoch) }),
  })
  const { clusterId, storeEpoch, tokens, unreadableSecrets } = restored
  const keyFlag = flags.secretKeyFile === undefined ? '' : ` --secret-key-file ${flags.secretKeyFile}`
  const savedAt = new Date(header.wallMs).toISOString()
  const lines = [
    `${dataDir} is ${name} of the new cluster ${clusterId}, epoch ${storeEpoch} · start it: keeper serve --name ${name} --data-dir ${dataDir}${keyFlag}`,
    ...unreadableSecrets.map(
      (one) => `the secret ${one.name} cannot be opened without the key ${one.key}: put it anew`,
    ),
  ]
  if (tokens.length > 0)
    lines.push(
      `these tokens are valid, even if they were revoked after ${savedAt}. Leave out those that you need: keeper token revoke ${tokens.join(' ')}`,
    )
  if (output.json) output.value({ dataDir, name, ...restored, userRevision: header.userRevision })
  else output.line(lines)
}

async function save(context: Context, file: string): Promise<number> {
  const { output } = context
  if (existsSync(file)) throw new KeeperError('E_DATA_EXISTS', `${file} is there already`)
  const partial = `${file}.tmp`
  try {
    const { bytes, records } = await writePieces(partial, download(context), output)
    // Verify the file before the rename, so that only a complete snapshot gets the final name.
    const { examineSnapshot } = await import('../../main.js')
    const header = await examineSnapshot(partial)
    const { systemRevision, userRevision } = header
    await rename(partial, file)
    await syncFolder(dirname(file))
    const recorded = await confirm(context, header)
    if (output.json) output.value({ file, bytes, records, systemRevision, userRevision, recorded })
    else output.line(`${file} · ${records} records, ${bytes} bytes · r${systemRevision}, keys r${userRevision}`)
    return 0
  } catch (thrown) {
    await rm(partial, { force: true })
    throw thrown
  }
}

/** The pieces of a snapshot. The call begins at the first read, so a file that cannot be opened costs no snapshot. */
async function* download({ client, signal }: Context): AsyncGenerator<SnapshotPiece__Output> {
  const call = await client.watch('snapshots', 'Save', { needsConfirm: true })
  yield* untilStopped(call, signal, 'stopped before the snapshot was complete')
}

/** Asks the cluster to record the backup, and returns whether it has. The file is valid either way. */
async function confirm({ client, output }: Context, header: SnapshotHeader): Promise<boolean> {
  const { clusterId, storeEpoch, wallMs } = header
  const failure = await client
    .call('snapshots', 'Confirm', { clusterId, storeEpoch, wallMs: Math.floor(wallMs) })
    .then((answer) => answer.failure, asKeeperError)
  // A cluster with a keeper of 0.12.0 or older records no backups, and misses none.
  if (failure && failure.code !== 'E_UNSUPPORTED')
    output.error(`the file is whole, but the cluster may not have recorded it as a backup: ${failure.message}`)
  return !failure
}

async function writePieces(partial: string, pieces: AsyncIterable<SnapshotPiece__Output>, output: Output) {
  await using handle = await open(partial, 'w', 0o600)
  let [bytes, records, total] = [0, 0, 0]
  for await (const piece of pieces) {
    await handle.writeFile(piece.bytes)
    bytes += piece.bytes.length
    records = Number(piece.records)
    total = Math.max(total, Number(piece.recordsTotal))
    output.progress(`${records} of ${total} records`)
  }
  await syncFile(handle)
  return { bytes, records }
}
