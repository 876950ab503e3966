/** Lints the access file: finds parts that have no effect, or another effect than they seem to have. Pure. */

import { type AccessLine, fits, kindOf, type NameKind, type Permission, permissions } from './records/access.js'

export interface AccessWarning {
  /** Index of the line. */
  readonly line: number
  /** JSON pointer of the part, within its line. */
  readonly at: string
  readonly message: string
  /** True if the line allows more than it seems to. A new file is refused for that. */
  readonly givesMore: boolean
}

type LineWarning = readonly [at: string, message: string]

/** The permissions that apply to each kind of name. `plain` names have no prefix: configs, roles and processes. */
const permissionsOn: Readonly<Record<NameKind | 'plain', readonly Permission[]>> = {
  plain: ['read', 'publish', 'undo', 'approve', 'command', 'deploy', 'agent'],
  kv: ['read', 'write'],
  zk: ['read', 'write'],
  secret: ['read', 'publish', 'write', 'undo', 'approve'],
  source: ['read', 'publish', 'undo', 'approve', 'deploy'],
  strategy: ['command'],
}

/** Returns the warnings for an access file. It skips lines that do not fit the schema. */
export function accessWarningsOf(lines: readonly unknown[]): AccessWarning[] {
  const wide = lines.filter(isLine).filter(({ may, on }) => !on && may.includes('agent'))
  return lines.flatMap((one, line) => {
    if (!isLine(one)) return []
    const found = (givesMore: boolean, ...all: LineWarning[][]): AccessWarning[] =>
      all.flat().map(([at, message]) => ({ line, at, message, givesMore }))
    return [
      // A ban whose `who` matches nobody does not shut its principal out.
      ...found(one.may.length === 0, checkInvisible(one), checkWho(one)),
      ...found(true, checkUnlimited(one), checkHostScope(one, wide)),
      ...found(false, checkAs(one), checkOn(one)),
    ]
  })
}

export function isLine(value: unknown): value is AccessLine {
  const { who, may, on = [], as = '' } = (value ?? {}) as Partial<AccessLine>
  return Array.isArray(may) && Array.isArray(on) && [who, as, ...on].every((one) => typeof one === 'string')
}

const invisibleChar = /(?! )[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}]|^ | $/u

function checkInvisible({ who, as = '', on = [] }: AccessLine): LineWarning[] {
  const texts: LineWarning[] = [['/who', who], ['/as', as], ...on.map((name, at): LineWarning => [`/on/${at}`, name])]
  return texts.flatMap(([at, text]): LineWarning[] => {
    const code = invisibleChar.exec(text)?.[0].codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')
    if (code === undefined) return []
    const shown = text.replace(new RegExp(invisibleChar, 'gu'), '·')
    const fault = `has the invisible character U+${code}, so it does not match the name that it looks like`
    return [[at, `"${shown}" ${fault}: remove it`]]
  })
}

function checkWho({ who }: AccessLine): LineWarning[] {
  if (invisibleChar.test(who)) return []
  if (who.startsWith('token:') && !/^token:[\p{L}\p{N}_.@*-]+$/u.test(who)) {
    const rule = 'a name has letters, digits, "_", ".", "@" and "-", and each needs its own line'
    return [['/who', `no token can be ${who}: ${rule}`]]
  }
  if (who.startsWith('role:') && !who.includes('*') && !/^role:[^/]+\/[^/]+$/.test(who))
    return [['/who', `no process is ${who}: write role:CLUSTER/ROLE or role:CLUSTER/*`]]
  return []
}

function checkUnlimited({ may, on, as }: AccessLine): LineWarning[] {
  const others = may.filter((one) => one !== 'join').join(', ')
  if (as === undefined || on || others === '') return []
  const effect = may.includes('all') ? 'makes an administrator' : `gives ${others} on all names`
  return [['/as', `\`as\` limits only \`join\`, so this line ${effect}: add \`on: [${as}]\`, or write \`may: [join]\``]]
}

function checkAs({ may, on, as }: AccessLine): LineWarning[] {
  if (as === undefined) return []
  if (may.length === 0) return [['/as', '`as` has no effect: an empty `may` shuts the principal out of everything']]
  return may.includes('join') || !on
    ? []
    : [['/as', '`as` has no effect without `join`: `on` limits the other permissions']]
}

function checkOn({ may, on }: AccessLine): LineWarning[] {
  if (!on) return []
  if (may.length === 0) return [['/on', '`on` has no effect: an empty `may` shuts the principal out of everything']]
  if (may.every((one) => one === 'join'))
    return [['/on', '`on` has no effect on `join`, which is for the role in `as`']]
  if (may.includes('backup')) return [['/on', '`backup` has no effect with `on`: a snapshot holds all names']]
  const applicable = (name: string): readonly Permission[] => permissionsOn[kindOf(name) ?? 'plain']
  const names = on.flatMap((name, at): LineWarning[] => {
    const isUsed = may.includes('all') || applicable(name).some((one) => may.includes(one))
    const fault = faultOf(name) ?? (isUsed ? undefined : `it takes ${applicable(name).join(', ')}`)
    return fault === undefined ? [] : [[`/on/${at}`, `${name} has no effect in this line: ${fault}`]]
  })
  // Find the permissions that apply to none of the names. `all` and `join` are exempt, and so are unknown ones.
  const unused = may.flatMap((one, at): LineWarning[] => {
    const isExempt = one === 'all' || one === 'join' || !permissions.includes(one)
    if (isExempt || on.some((name) => applicable(name).includes(one))) return []
    const purpose = one === 'write' ? 'kv:, zk: and secret:' : 'configs and roles'
    return [[`/may/${at}`, `\`${one}\` has no effect on these names: it is for ${purpose}`]]
  })
  return names.length > 0 ? names : unused
}

/** Warns if a host's `on` has no effect. `wide` are the lines that grant `agent` without `on`, so for every role. */
function checkHostScope({ who, may, on }: AccessLine, wide: readonly AccessLine[]): LineWarning[] {
  const wider = on && may.includes('agent') ? wide.find((one) => fits(one.who, who)) : undefined
  if (!wider) return []
  const reason = `the line of ${wider.who} lets it run every role`
  return [['/on', `\`on\` does not limit this host: ${reason}. Give that line \`on\` too`]]
}

/** Why this name can never match anything; undefined if it can. */
function faultOf(name: string): string | undefined {
  const kind = kindOf(name)
  if (kind === 'zk')
    return /^zk:(?:\/|$)/.test(name) ? undefined : 'a path of ZooKeeper begins with a slash, as in zk:/app'
  if (kind !== undefined) return undefined
  if (/^[^/]*:/.test(name)) return 'the kinds of names are kv:, zk:, secret:, source: and strategy:'
  if (/^\.?\/|\/\/|,/.test(name)) return 'write one name such as push/ or push/room'
  if (name.startsWith('_keeper/roles')) return 'name the role itself, which covers its file'
  // Below `_keeper/`, `on` can name only the agents, the strategies and the settings.
  if (/^_keeper\/(?!agent|strategies|settings|$)/.test(name)) return 'the files of the cluster need `all` without `on`'
  return undefined
}
