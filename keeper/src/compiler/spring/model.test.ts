/** Compares random files with a model of Spring: the last document that counts gives a field its whole value. */

import { expect, test } from 'vitest'
import type { Random } from '../../base/random.js'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { compiled, effective } from '../testing/effective.js'
import { isObject, type Json, withValue } from '../text/json.js'

type Entry = readonly [name: string, value: string | readonly string[]]

interface ModelCondition {
  readonly text: string
  holds(active: ReadonlySet<string>): boolean
}

interface ModelDocument {
  readonly condition: ModelCondition | undefined
  readonly entries: readonly Entry[]
}

const profiles = ['dev', 'prod', 'db', 'eu']
const spellings = [['port'], ['pool.max-size', 'pool.maxSize'], ['data-source.tls.key', 'dataSource.tls.key']]

const pick = <T>(random: Random, items: readonly T[]): T => items[random.below(items.length)] as T

function randomCondition(random: Random, depth: number): ModelCondition {
  const kind = depth === 0 ? 'name' : pick(random, ['name', 'name', '!', '&', '|'])
  const name = pick(random, profiles)
  if (kind === 'name') return { text: name, holds: (active) => active.has(name) }
  const a = randomCondition(random, depth - 1)
  if (kind === '!') return { text: `!${a.text}`, holds: (active) => !a.holds(active) }
  const b = randomCondition(random, depth - 1)
  return {
    text: `(${a.text} ${kind} ${b.text})`,
    holds: (active) => (kind === '&' ? a.holds(active) && b.holds(active) : a.holds(active) || b.holds(active)),
  }
}

function randomDocument(random: Random, index: number): ModelDocument {
  const condition = random.below(5) < 3 ? randomCondition(random, 2) : undefined
  const values: Entry[] = [
    ...spellings.map((names): Entry => [pick(random, names), `v${index}`]),
    ['pool.hosts', Array.from({ length: 1 + random.below(3) }, (_, at) => `h${index}${at}`)],
  ]
  const choices: Entry[] = [
    [`spring.profiles.group.${pick(random, profiles)}`, [pick(random, profiles), pick(random, profiles)]],
    ['spring.profiles.include', [pick(random, profiles)]],
  ]
  const entries = [...values, ...(condition ? [] : choices)].filter(() => random.below(2) === 0)
  return { condition, entries: [['spring.document', `d${index}`], ...entries] }
}

const bound = (name: string): string => name.replaceAll('-', '').toLowerCase()

const linesOf = ([name, value]: Entry): string[] =>
  typeof value === 'string' ? [`${name}=${value}`] : value.map((item, at) => `${name}[${at}]=${item}`)

function modelLines(documents: readonly ModelDocument[], env: string): string[] {
  const all = documents.flatMap(({ entries }) => entries)
  const active = new Set([env, ...all.flatMap(([name, value]) => (name === 'spring.profiles.include' ? value : []))])
  for (const profile of active)
    for (const member of new Map(all).get(`spring.profiles.group.${profile}`) ?? []) active.add(member)
  const counting = documents.filter(({ condition }) => condition?.holds(active) ?? true)
  const last = new Map(counting.flatMap(({ entries }) => entries.map(([name, value]) => [bound(name), value])))
  return [...last].flatMap(linesOf).sort()
}

const entriesOf = ({ condition, entries }: ModelDocument): Entry[] =>
  condition ? [['spring.config.activate.on-profile', condition.text], ...entries] : [...entries]

/** Nests each key to a random depth. */
function yamlOf(document: ModelDocument, random: Random): string {
  const nested = entriesOf(document).reduce<Json>((all, [name, value]) => {
    const keys = name.split('.')
    const depth = random.below(keys.length)
    return withValue(all, [...keys.slice(0, depth), keys.slice(depth).join('.')], value)
  }, {})
  return JSON.stringify(nested)
}

const keeperLines = (value: Json | undefined, path: readonly string[] = []): string[] =>
  isObject(value)
    ? Object.entries(value).flatMap(([key, part]) => keeperLines(part, [...path, key]))
    : linesOf([bound(path.join('.')), value as Entry[1]])

test.each(['yml', 'properties'])('each env gets the values of the model from a random .%s file', (extension) => {
  for (let seed = 1; seed <= 150; seed++) {
    const random = seededRandom(seed)
    const documents = Array.from({ length: 2 + random.below(5) }, (_, index) => randomDocument(random, index))
    const text =
      extension === 'yml'
        ? documents.map((one) => yamlOf(one, random)).join('\n---\n')
        : documents.map((one) => entriesOf(one).flatMap(linesOf).join('\n')).join('\n#---\n')
    const output = compiled({ [`push/app.${extension}`]: text })
    expect(output.diagnostics, text).toEqual([])
    for (const env of [...profiles, 'other']) {
      const value = effective(output, 'push/app', `cluster=push role=app env=${env}`)
      expect(keeperLines(value).sort(), `seed ${seed}, env=${env}\n${text}`).toEqual(modelLines(documents, env))
    }
  }
})
