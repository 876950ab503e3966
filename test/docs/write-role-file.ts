/** Writes docs/reference/role-file.md from the schema of role files. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { roleSchema } from '../../keeper/src/compiler/source/role-files.js'

export const roleFilePath = join(import.meta.dirname, '../../docs/reference/role-file.md')

interface Schema {
  readonly type?: string | readonly string[]
  readonly description?: string
  readonly unit?: string
  readonly enum?: readonly string[]
  readonly required?: readonly string[]
  readonly properties?: Readonly<Record<string, Schema>>
}

const head = `# The role file

\`_keeper/roles/CLUSTER/ROLE.yaml\` in a config directory says how a role runs. It is a config, so \`check\`, \`plan\`, \`apply\` and \`undo\`
work on it. A duration is written as \`30s\`, a size as \`6GiB\`. \`npm run docs\` writes this page from the file's schema.

The manual explains [slots](../services/lifecycle.md), [agents](../deploying/agents.md), [programs without the SDK](../deploying/programs.md),
[rollouts](../deploying/rollouts.md) and [jobs](../deploying/jobs.md).
`

const typeNames: Readonly<Record<string, string>> = { array: 'list', object: 'map', string: 'text' }

function typeOf({ type = [], unit, enum: choices }: Schema): string {
  if (choices) return choices.map((choice) => `\`${choice}\``).join(', ')
  if (unit) return unit === 'ms' ? 'duration' : 'size'
  return [type]
    .flat()
    .map((name) => typeNames[name] ?? name)
    .join(' or ')
}

function rowOf(key: string, schema: Schema, isRequired: boolean): string {
  if (!schema.description) throw new Error(`the schema of role files has no description of ${key}`)
  const [meaning, byDefault = ''] = schema.description.split(' Default: ')
  return `| \`${key}\` | ${typeOf(schema)} | ${isRequired ? 'required' : byDefault.replace(/\.$/, '')} | ${meaning} |`
}

/** A table of the plain keys of an object, then a section for each object in it. */
function sectionsOf(path: readonly string[], { description, properties = {}, required = [] }: Schema): string {
  const entries = Object.entries(properties)
  const rows = entries.flatMap(([key, one]) => (one.properties ? [] : [rowOf(key, one, required.includes(key))]))
  const nested = entries.flatMap(([key, one]) => (one.properties ? [sectionsOf([...path, key], one)] : []))
  const title = path.length === 0 ? '## Top level' : `## ${path.join('.')}\n\n${description}`
  return `\n${title}\n\n| key | type | default | meaning |\n|---|---|---|---|\n${rows.join('\n')}\n${nested.join('')}`
}

export const roleFilePage = (): string => head + sectionsOf([], roleSchema)

if (process.argv[1] === import.meta.filename) writeFileSync(roleFilePath, roleFilePage())
