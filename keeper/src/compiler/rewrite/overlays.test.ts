// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the configs have placeholders

import { parseEnv } from 'node:util'
import { parse as parseProperties, stringify as printProperties } from 'dot-properties'
import { parse as parseToml, stringify as printToml } from 'smol-toml'
import { expect, test } from 'vitest'
import { Document, parse as parseYaml, visit } from 'yaml'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { mergePatch } from '../overlays/overlays.js'
import { through } from '../testing/through.js'

const random = seededRandom(Number(process.env.SEED ?? 1))
const pick = <T>(items: readonly T[]) => items[random.below(items.length)] as T
const shuffled = <T>(items: readonly T[]) =>
  items
    .map((item) => [random.below(100), item] as const)
    .sort(([a], [b]) => a - b)
    .map(([, item]) => item)
const someOf = <T>(items: readonly T[]) => shuffled(items).slice(random.below(items.length))

const texts = ['a', '', 'off', '0640', 'a: b # c', ' x ', 'l1\nl2\n', '房', '${secret:s}', 'x${secret:s}y']
const secrets = ['pw', 'no', '0123', 'a"b\'c\n  d: #e\\', '-----BEGIN-----\nx\n', '$a `b`']

/** `shared` has the containers so far. One that is used again becomes an alias in YAML. */
function nested(depth: number, shared: object[] = []): unknown {
  const kind = depth === 0 ? 3 : random.below(depth > 2 ? 2 : 6)
  if (kind < 2) return pick([...texts, 7, -1.5, true])
  if (kind === 5 && shared.length > 0) return pick(shared)
  const members = someOf(['a', 'b', 'c.d', '404', 'on']).map((key) => [key, nested(depth + 1, shared)])
  const value = kind === 2 ? members.map(([, item]) => item) : Object.fromEntries(members)
  shared.push(value)
  return value
}

const flat = (values: readonly string[]) => () =>
  Object.fromEntries(someOf([...'ABCDE']).map((key) => [key, pick(values)]))

function printYaml(value: unknown): string {
  const document = new Document(value, { version: '1.1' })
  visit(document, {
    Node(_, node) {
      if ('items' in node) node.flow = random.below(4) === 0
      else if (random.below(4) === 0) node.comment = ' note'
    },
    Pair(_, pair) {
      // Only a map that is there already can be merged.
      if (pair.key?.value === 'on' && pair.value?.resolve?.(document)?.items?.[0]?.key)
        pair.key = document.createNode('<<')
    },
  })
  return document.toString({
    indent: pick([2, 4]),
    indentSeq: pick([true, false]),
    directives: false,
    lineWidth: pick([0, 20]),
  })
}

const formats = {
  yaml: { make: () => nested(0), print: printYaml, read: (text) => parseYaml(text, { merge: true }) },
  json: { make: () => nested(0), print: (value) => JSON.stringify(value, null, pick([0, 2, '\t'])), read: JSON.parse },
  toml: { make: () => nested(0), print: printToml, read: parseToml },
  properties: { make: flat(texts), print: (value) => printProperties(value, { lineWidth: 12 }), read: parseProperties },
  env: {
    make: flat(['a', '', 'a b # c', '${secret:s}', 'x${secret:s}y']),
    print: (value) =>
      Object.entries(value)
        .map(([key, text]) => `${key}=${pick([`"${text}"`, `'${text}' # note`])}\n`)
        .join(''),
    read: parseEnv,
  },
}

const withDeletions = (value) =>
  typeof value === 'object' && !Array.isArray(value)
    ? Object.fromEntries(
        Object.entries(value).map(([key, part]) => [
          key,
          random.below(4) === 0 ? { $delete: true } : withDeletions(part),
        ]),
      )
    : value

test.each(Object.entries(formats))(
  'the usual parser of %s reads the values of a random overlay, and those of the source for all other keys',
  async (extension, { make, print, read }) => {
    const plain = (text: string) => JSON.parse(JSON.stringify(read(text)))
    for (let round = 0; round < Number(process.env.CASES ?? 150); round++) {
      const base = print(make())
      const isOwn = random.below(2) === 0
      const overlay = isOwn ? print(make()) : JSON.stringify([{ when: { zone: 'bj' }, set: withDeletions(make()) }])
      // Readers of .env differ about escapes, which a text with both quotes needs.
      const secret = pick(secrets.filter((one) => extension !== 'env' || !one.includes("'")))
      const files = { [`a.${extension}`]: base, [isOwn ? `a@zone=bj.${extension}` : 'a.overlays.json']: overlay }
      const text = await through(files, { secret }).file().catch(String)
      const merged = JSON.stringify(mergePatch(plain(base), isOwn ? plain(overlay) : JSON.parse(overlay)[0].set))
      const wanted = JSON.parse(merged.replaceAll('${secret:s}', () => JSON.stringify(secret).slice(1, -1)))
      expect(text, `${base}\n${overlay}`).not.toMatch(/^\w*Error/)
      expect(plain(text), `${base}\n${overlay}\n${text}`).toEqual(wanted)
    }
  },
)
