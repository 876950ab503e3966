import { Command } from 'commander'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { shellWord } from '../../base/safe-text.js'
import { authorOf } from '../../client/git/author.js'
import { newToken } from '../../features/access/init-file.js'
import { tokenHash } from '../../model/records/access.js'
import { type Context, withContext } from '../context.js'
import { parseDuration } from '../input/arguments.js'
import { table } from '../output/output.js'
import { plain } from '../output/plain.js'
import type { Several } from '../sites/several.js'

const examples = (...lines: string[]): string =>
  `\nExamples:\n${lines.map((line) => `  keeper token ${line}`).join('\n')}`

export function tokenCommand(): Command {
  return new Command('token')
    .description('Manage the tokens that people and programs authenticate with')
    .addHelpText('after', examples('create oncall-li', 'list', 'revoke oncall-li'))
    .addCommand(
      new Command('create')
        .description('Create a token and print it once. The access file refers to it as token:NAME')
        .argument('<name>', 'the name of the person or program')
        .option('--ttl <duration>', 'how long it is valid', '90d')
        .addHelpText('after', examples('create oncall-li --ttl 12h', 'create ci > ci.token'))
        .action(withContext(create)),
    )
    .addCommand(
      new Command('list')
        .description('List the tokens and when they expire')
        .addHelpText('after', examples('list'))
        .action(withContext(list)),
    )
    .addCommand(
      new Command('revoke')
        .description('Revoke tokens at once, and close their open streams')
        .argument('<names...>', 'the names that `keeper token list` shows')
        .addHelpText('after', examples('revoke oncall-li ci', 'revoke oncall-li --site all'))
        .action(withContext(revoke, { atSites: revokeAtSites })),
    )
}

const bare = (name: string): string => name.replace(/^token:/, '')
const timeOf = (ms: string): string => `${new Date(Number(ms)).toISOString().slice(0, 19)}Z`

async function create({ client, output }: Context, [name]: [string], { ttl }: { ttl: string }): Promise<undefined> {
  const ttlMs = Math.round(parseDuration('--ttl', ttl))
  if (ttlMs === 0) throw invalidArgument('--ttl: every token must expire; expected a time such as 30d')
  const token = newToken()
  // The keeper gets only the hash. The token itself stays in this process.
  const request = { name: bare(name), hash: tokenHash(token), ttlMs, author: await authorOf() }
  const view = await client.call('access', 'CreateToken', request)
  if (output.json) output.value(plain({ ...view, token }))
  else output.line(token)
  if (output.terminal) output.error(`token:${view.name} is valid until ${timeOf(view.endsMs)}. It is not shown again.`)
}

async function list({ client, output }: Context): Promise<undefined> {
  const { tokens } = await client.call('access', 'ListTokens', {})
  const rows = tokens.map((one) => [one.name, one.state, timeOf(one.endsMs), timeOf(one.createdMs), one.author])
  if (output.json) output.value(plain({ tokens }))
  else output.line(table(['NAME', 'STATE', 'ENDS', 'CREATED', 'BY'], rows, 'no tokens'))
}

async function revokeAtSites(several: Several, [names]: [string[]]): Promise<number> {
  const { actEverywhere } = await import('../sites/acting.js')
  // Each site may lack a different one of the tokens.
  if (names.length > 1) throw invalidArgument('at several sites, revoke one token at a time')
  const [name = ''] = names
  const run = (context: Context): Promise<number> => revoke(context, [names])
  return actEverywhere(several, { command: `token revoke ${shellWord(name)}`, target: `valid token ${name}`, run })
}

async function revoke({ client, output }: Context, [given]: [string[]]): Promise<number> {
  const all = given.map(bare)
  // A name in a list that is not valid any more must not keep the others from being revoked.
  const { tokens } = all.length > 1 ? await client.call('access', 'ListTokens', {}) : { tokens: [] }
  const valid = all.filter((name) => tokens.some((token) => token.name === name && token.state === 'valid'))
  const names = valid.length > 0 ? valid : all
  // A keeper of 0.14.0 knows only `name`, and must refuse a list instead of revoking a part of it.
  const view = await client.call('access', 'RevokeToken', { name: names.join(' '), names, author: await authorOf() })
  if (output.json) output.value(plain(view))
  else output.line(names.map((name) => `token ${name} is revoked`))
  const others = all.filter((name) => !names.includes(name))
  if (others.length > 0)
    throw new KeeperError('E_NOT_FOUND', `no valid token ${others.join(', ')}; the others are revoked`)
  return 0
}
