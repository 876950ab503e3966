import type { ConfigView__Output, GetConfigRequest } from '@keeper/proto'
import { parseExact } from '@keeper/proto/wire'
import { Command } from 'commander'
import { briefList } from '../../base/brief-list.js'
import { exact } from '../../client/exact.js'
import { followStream } from '../../client/repeating.js'
import { storedName } from '../../client/stored-name.js'
import { type Context, withContext } from '../context.js'
import { parseAs } from '../input/arguments.js'

export function watchCommand(): Command {
  return new Command('watch')
    .description('Print one JSON line for each update of a config: {"name","revision","value"}')
    .argument('<name>', 'a config, such as push/room')
    .option('--as <who>', 'resolve the value for an instance (room-7) or for labels (cluster=push,role=room,zone=bj)')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper watch push/room\n  keeper watch push/room --as cluster=push,role=room,zone=bj | jq .value',
    )
    .action(
      withContext<{ as?: string }, [string]>(async (context, [given], options) => {
        const name = await storedName(context, given)
        const request = exact<Request>()({ name, namespace: context.namespace, ...parseAs(options.as) })
        await warnIfAbsent(context, name)
        for await (const view of views(context, request)) {
          const revision = Number(view.revision)
          context.output.value(
            view.removed ? { name, revision, removed: true } : { name, revision, value: parseExact(view.valueJson) },
          )
        }
      }),
    )
}

type Request = Pick<GetConfigRequest, 'name' | 'namespace' | 'asInstance' | 'asLabels'>

/** Yields the value and each update exactly once, even across a keeper failure. */
async function* views(context: Context, request: Request): AsyncGenerator<ConfigView__Output> {
  let last: ConfigView__Output | undefined
  let isFirstOfStream = false
  const streamRequest = () => {
    isFirstOfStream = true
    return request
  }
  for await (const view of followStream(context, 'configs', 'Watch', streamRequest)) {
    // A new stream begins with the current value, so the revisions missed during the reconnect come from the history.
    const missed = last && isFirstOfStream ? await viewsBetween(context, request, last, view) : []
    isFirstOfStream = false
    for (const next of [...missed, view]) {
      if (last && isSame(last, next)) continue
      yield next
      last = next
    }
  }
}

const isSame = (one: ConfigView__Output, other: ConfigView__Output): boolean =>
  one.removed === other.removed && one.hash === other.hash

/** The revisions between two views, oldest first. */
async function viewsBetween(
  { client }: Context,
  request: Request,
  last: ConfigView__Output,
  view: ConfigView__Output,
): Promise<ConfigView__Output[]> {
  const { name, namespace } = request
  const { entries } = await client.call('configs', 'History', { name, namespace })
  const between = entries
    .map(({ revision }) => Number(revision))
    .filter((revision) => revision > Number(last.revision) && revision < Number(view.revision))
  const found: ConfigView__Output[] = []
  for (const revision of between.reverse()) found.push(await client.call('configs', 'Get', { ...request, revision }))
  return found
}

/** Warns if the config does not exist: its name may be misspelled, or it may be published later. */
async function warnIfAbsent({ client, output, namespace }: Context, name: string): Promise<void> {
  const prefix = name.slice(0, name.indexOf('/') + 1)
  const { configs } = await client.call('configs', 'List', { namespace, prefix })
  const live = configs.filter(({ removed }) => !removed).map((config) => config.name)
  if (live.includes(name)) return
  const others = live.length > 0 ? `; there is ${briefList(live)}` : ''
  output.error(`no config ${name} yet: waiting for it${others}`)
}
