import { createReadStream } from 'node:fs'
import { addAbortSignal } from 'node:stream'
import { type KeyValue__Output, type RangeRequest, rangePages } from '@keeper/proto'
import { Command } from 'commander'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readInput } from '../../base/read-input.js'
import { exact } from '../../client/exact.js'
import { followStream } from '../../client/repeating.js'
import { prefixEnd } from '../../store/keys/kv-codec.js'
import { withContext } from '../context.js'
import { parseWhole } from '../input/arguments.js'
import type { Output } from '../output/output.js'

interface RangeOptions {
  prefix?: boolean
  limit: string
  keysOnly?: boolean
  revision: string
}

interface WatchOptions extends RangeOptions {
  epoch: string
}

export function kvCommand(): Command {
  const kv = new Command('kv').description('Read, write and watch your own keys, in a store with etcd’s data model')
  for (const command of [putCommand(), getCommand(), removeCommand(), watchCommand()]) kv.addCommand(command)
  return kv.addHelpText(
    'after',
    '\nExamples:\n  keeper kv put job/leader node-3\n  keeper kv get job/ --prefix\n  keeper kv watch job/ --prefix',
  )
}

function putCommand(): Command {
  return new Command('put')
    .description('Set a key')
    .argument('<key>')
    .argument('[value]', 'the value; - reads standard input')
    .option('--from-file <file>', 'read the value from a file; - reads standard input')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper kv put job/leader node-3\n  keeper kv put job/list --from-file list.json\n  sort hosts | keeper kv put job/hosts -',
    )
    .action(
      withContext<{ fromFile?: string }, [string, string | undefined]>(
        async ({ client, output, signal }, [key, given], { fromFile }) => {
          const value = await valueToPut(given, fromFile, signal)
          const txn = { success: [{ put: { key: Buffer.from(key), value } }] }
          const { revision } = await client.call('kv', 'Txn', { txn })
          if (output.json) output.value({ key, revision: Number(revision) })
          else output.line(`r${revision}`)
        },
      ),
    )
}

async function valueToPut(given: string | undefined, file: string | undefined, signal: AbortSignal): Promise<Buffer> {
  if (given === undefined && file !== undefined) return readValue(file, signal)
  if (given === undefined || file !== undefined) throw invalidArgument('give either a value or --from-file')
  // If nothing is piped in, `-` is a literal value.
  const piped = given === '-' && !process.stdin.isTTY ? await readValue('-', signal) : undefined
  return piped?.length ? piped : Buffer.from(given)
}

const readValue = (file: string, signal: AbortSignal): Promise<Buffer> =>
  readInput(
    addAbortSignal(signal, file === '-' ? process.stdin : createReadStream(file)),
    limits.valueBytesMax,
    file,
  ).catch((error: KeeperError) => {
    if (error.code !== 'E_TOO_LARGE') throw error
    const advice = 'split it over several keys, or publish it as a config'
    throw new KeeperError(error.code, `a value has at most ${limits.valueBytesMax} bytes: ${advice}`)
  })

function getCommand(): Command {
  return new Command('get')
    .description('Print the value of a key, or all keys with a prefix')
    .argument('<key>')
    .option('--prefix', 'match all keys that begin with <key>')
    .option('--limit <n>', 'the maximum number of results', '0')
    .option('--keys-only', 'print keys without values')
    .option('--revision <n>', 'read at this revision', '0')
    .action(
      withContext<RangeOptions, [string]>(async ({ client, output }, [key], options) => {
        const request = {
          ...range(key, options.prefix),
          limit: parseWhole('--limit', options.limit),
          revision: parseWhole('--revision', options.revision),
          keysOnly: options.keysOnly ?? false,
        }
        const ask = (page: RangeRequest) => client.call('kv', 'Range', page)
        for await (const { kvs } of rangePages(exact<RangeRequest>()(request), ask)) {
          if (!options.prefix && kvs.length === 0) throw new KeeperError('E_NOT_FOUND', `no key ${key}`)
          for (const kv of kvs) printKey(output, kv, options.prefix === true, options.keysOnly === true)
        }
      }),
    )
}

/** Deleting millions of keys takes longer than the default timeout. */
const largeDeleteMs = 3_600_000

function removeCommand(): Command {
  return new Command('remove')
    .description('Remove a key, or all keys with a prefix')
    .argument('<key>')
    .option('--prefix', 'match all keys that begin with <key>')
    .action(
      withContext<RangeOptions, [string]>(async ({ client, output }, [key], options) => {
        const request = { txn: { success: [{ delete: range(key, options.prefix) }] } }
        const wait = options.prefix ? largeDeleteMs : undefined
        const { txn, revision } = await client.call('kv', 'Txn', request, wait)
        const deleted = Number(txn?.results[0]?.delete?.deleted ?? 0)
        if (output.json) output.value({ deleted, revision: Number(revision) })
        else output.line(`${deleted} deleted`)
      }),
    )
}

function watchCommand(): Command {
  return new Command('watch')
    .description('Print one JSON line for each change, without gaps')
    .argument('<key>')
    .option('--prefix', 'match all keys that begin with <key>')
    .option('--revision <n>', 'start at this revision; 0 starts now', '0')
    .option(
      '--epoch <n>',
      'the epoch of that revision; fails with E_STORE_EPOCH if the cluster was restored since',
      '0',
    )
    .addHelpText(
      'after',
      '\nEach line has an epoch and a revision. To resume, give the last --epoch, and the last revision plus one as --revision.\n\nExamples:\n  keeper kv watch job/ --prefix\n  keeper kv watch job/ --prefix --revision 18 --epoch 1',
    )
    .action(
      withContext<WatchOptions, [string]>(async (context, [key], options) => {
        const { output } = context
        let startRevision = parseWhole('--revision', options.revision)
        let epoch = parseWhole('--epoch', options.epoch)
        const printed = new EventDeduplicator()
        const request = () => ({ ...range(key, options.prefix), startRevision, storeEpoch: epoch })
        const responses = followStream(context, 'kv', 'Watch', request)
        for await (const { events, created, storeEpoch, revision } of responses) {
          if (created) {
            epoch = Number(storeEpoch)
            printed.streamBegins()
          }
          // The first response carries the newest revision. A watch from an older revision has not reached it yet.
          if (!created || startRevision === 0) startRevision = Number(revision) + 1
          for (const { deleted, kv } of events) {
            if (kv && printed.isNew(Number(kv.modRevision)))
              output.value({
                type: deleted ? 'delete' : 'put',
                key: kv.key.toString(),
                epoch,
                revision: Number(kv.modRevision),
                ...(deleted ? {} : { value: kv.value.toString() }),
              })
          }
        }
      }),
    )
}

/**
 * Drops duplicate events after a reconnect. A new stream replays a whole revision, of which the previous stream may
 * have delivered a part.
 */
class EventDeduplicator {
  /** The last event that was printed. `at` counts the events within its revision. */
  #last = { revision: 0, at: 0 }
  #position = { revision: 0, at: 0 }

  streamBegins(): void {
    this.#position = { revision: 0, at: 0 }
  }

  isNew(revision: number): boolean {
    const last = this.#last
    this.#position = { revision, at: revision === this.#position.revision ? this.#position.at + 1 : 1 }
    if (revision < last.revision || (revision === last.revision && this.#position.at <= last.at)) return false
    this.#last = this.#position
    return true
  }
}

/** The key range as in etcd. A prefix ends before the first key that does not begin with it. */
function range(key: string, prefix = false): { key: Buffer; rangeEnd?: Buffer } {
  const start = Buffer.from(key)
  if (!prefix) return { key: start }
  const rangeEnd = prefixEnd(start)
  if (rangeEnd) return { key: start, rangeEnd }
  // As in etcd, a range end of one zero byte means all keys from the start key on.
  return { key: start.length === 0 ? Buffer.from([0]) : start, rangeEnd: Buffer.from([0]) }
}

function printKey(output: Output, kv: KeyValue__Output, named: boolean, keysOnly: boolean): void {
  if (output.json)
    output.value({
      key: kv.key.toString(),
      value: kv.value.toString(),
      revision: Number(kv.modRevision),
      version: Number(kv.version),
    })
  else if (keysOnly) output.data(kv.key.toString())
  else output.data(named ? `${kv.key.toString()}\t${kv.value.toString()}` : kv.value.toString())
}
