import { accessWarningsOf, isLine } from '../../model/access-warnings.js'
import { AT_PORT, isPortPrincipal, networkBits, withoutHash } from '../../model/port-principals.js'
import { type AccessLine, kindOf } from '../../model/records/access.js'
import { eachTemplate, placeholdersIn } from '../refs/placeholders.js'
import type { Issue } from '../text/finding.js'
import { isArray, isObject, type Json } from '../text/json.js'

export function accessProblems(lines: Json): Issue[] {
  const issues: Issue[] = []
  // With a reference, a publisher of the other config could grant permissions.
  eachTemplate(lines, (text, pointer) => {
    if ([...placeholdersIn(text)].length > 0)
      issues.push({
        rule: 'access/placeholder',
        pointer,
        message: 'the access file takes no ${ref:…} and no ${secret:…}',
      })
  })
  const mayAll = (line: Json): boolean =>
    isObject(line) && isArray(line.may) && line.may.includes('all') && line.on === undefined
  if (isArray(lines) && !lines.some(mayAll))
    issues.push({
      rule: 'access/locked',
      message: 'nobody could change this file afterwards: add a line with `may: [all]` and without `on`',
    })
  for (const [index, line] of (isArray(lines) ? lines : []).entries())
    for (const [at, message] of isLine(line) && isPortPrincipal(line.who) ? portProblems(line) : [])
      issues.push({ rule: 'access/zookeeper', pointer: `/${index}${at}`, message })
  for (const { line, at, message, givesMore } of isArray(lines) ? accessWarningsOf(lines) : []) {
    const kind = givesMore ? { rule: 'access/too-wide' } : ({ severity: 'warning', rule: 'access/no-effect' } as const)
    issues.push({ ...kind, pointer: `/${line}${at}`, message })
  }
  return issues
}

/** The errors of a line for ZooKeeper's clients, each with its JSON pointer. */
function* portProblems({ who, may, on, as }: AccessLine): Generator<readonly [at: string, message: string]> {
  const only = `${withoutHash(who)} counts only at the ZooKeeper port`
  if (who.startsWith(AT_PORT) && networkBits(who.slice(AT_PORT.length)) === undefined)
    yield ['/who', 'expected an address or a network, as in ip:10.0.0.7, ip:10.0.0.0/8 or ip:fd00::/8']
  // A `*` in the line could match the hash of a wrong password.
  if (who.startsWith('digest:') && !/^digest:[^:*]+(?::[A-Za-z0-9+/]{27}=)?$/.test(who))
    yield [
      '/who',
      'expected digest:USER:HASH without *, where HASH is the SHA-1 of USER:PASSWORD in base64; or digest:USER for a user of --zookeeper-jaas-file',
    ]
  if (who === 'anonymous' && may.length === 0)
    yield [
      '/may',
      'this would shut out every client of the ZooKeeper port: remove the line, and anonymous may do nothing',
    ]
  if (!on && may.length > 0) yield ['', `${only}: add \`on\`, as in on: ['zk:/app']`]
  if (as !== undefined) yield ['/as', `${only}: remove \`as\``]
  for (const [at, one] of may.entries())
    if (one !== 'read' && one !== 'write') yield [`/may/${at}`, `${only}: give it read or write`]
  for (const [at, name] of (on ?? []).entries())
    if (kindOf(name) !== 'zk') yield [`/on/${at}`, `${only}: give it names such as zk:/app`]
}
