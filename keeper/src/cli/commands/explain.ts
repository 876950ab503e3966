import type { ExplainedLayer__Output, ExplainResponse__Output, Explanation__Output } from '@keeper/proto'
import { Command } from 'commander'
import { oneLine } from '../../base/one-line.js'
import { storedName } from '../../client/stored-name.js'
import { labelText } from '../../model/selector.js'
import { withContext } from '../context.js'
import { parseAs } from '../input/arguments.js'
import { type Output, paint } from '../output/output.js'
import { cut } from '../output/path-change.js'
import { plain } from '../output/plain.js'

export function explainCommand(): Command {
  return new Command('explain')
    .description(
      'Show where a live value came from (file and line, overlay, reference or default), and what it overrides',
    )
    .argument(
      '<name#/pointer>',
      'a value of a config, such as push/room#/redis/addr; without a pointer, all its values',
    )
    .option('--as <who>', 'resolve the value for an instance (room-7) or for labels (cluster=push,role=room,zone=bj)')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper explain push/room#/redis/addr --as room-7\n  keeper explain push/room --as cluster=push,role=room,zone=bj',
    )
    .action(
      withContext<{ as?: string }, [string]>(async (context, [which], options) => {
        const { client, output, namespace } = context
        const [given = '', pointer = ''] = which.split(/#(.*)/s)
        const name = await storedName(context, given)
        const request = { namespace, name, pointer, ...parseAs(options.as) }
        const found = await client.call('changes', 'Explain', request)
        if (output.json) output.value(plain(found))
        else print(output, found, name)
      }),
    )
}

function print(output: Output, found: ExplainResponse__Output, name: string): void {
  for (const value of found.values) for (const line of explanationLines(output, value, '')) output.line(line)
  const { revision, action, author, reason, source, wallMs } = found
  const when = wallMs === '0' ? '' : ` since ${new Date(Number(wallMs)).toISOString()}`
  const by = author === '' ? '' : ` · ${action} by ${author}${reason === '' ? '' : `: ${oneLine(reason)}`} (${source})`
  output.line(paint(output, 'dim', `${name} r${revision}${when}${by}`))
}

function explanationLines(
  output: Output,
  { name, pointer, valueJson, layers, refs }: Explanation__Output,
  indent: string,
): string[] {
  // The first layer is the one that decides the value. An indent marks a value that was reached through a reference.
  const [from, ...below] = layers
  const absent =
    indent !== '' && layers.length === 0 ? 'not in the source of the config that refers to it' : 'not there'
  const value = valueJson === '' ? absent : cut(valueJson)
  return [
    `${indent}${paint(output, 'bold', `${indent === '' ? '' : name}${indent === '' && pointer !== '' ? '' : '#'}${pointer}`)} ${value}`,
    ...(from ? [`${indent}  ${from.effect === 'deleted' ? 'deleted in' : 'from'} ${layerText(output, from)}`] : []),
    ...refs.flatMap(({ from: target }) => (target ? explanationLines(output, target, `${indent}    `) : [])),
    ...below.map((layer) => `${indent}  over ${layerText(output, layer)}`),
  ]
}

function layerText(
  output: Output,
  { kind, file, line, column, pointer, when, effect, valueJson }: ExplainedLayer__Output,
): string {
  const place = line > 0 ? `${file}:${line}:${column}` : file
  const labels = labelText(when)
  const notes = [
    kind === 'default' ? 'the default of the schema' : '',
    labels && `overlay ${labels}`,
    effect === 'merged' ? 'merged' : '',
    effect === 'deleted' ? '' : paint(output, 'dim', cut(valueJson)),
  ].filter(Boolean)
  return `${place}${pointer === '' ? '' : ` ${pointer}`}${notes.length > 0 ? `  ${notes.join(' · ')}` : ''}`
}
