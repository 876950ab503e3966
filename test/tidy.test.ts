import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path/posix'
import { describe, expect, test } from 'vitest'
import { withSlashes } from '../keeper/src/base/platform.js'

/**
 * The rules that a compiler does not know: which module may import which, and what the pure ones may not touch.
 * Each failure says what to do instead.
 */

const root = join(withSlashes(import.meta.dirname), '..')

/** Module → the modules that it may import. Imports go one way: no module imports one that imports it. */
const platform: Record<string, readonly string[]> = {
  base: [],
  raft: ['base'],
  store: ['base'],
  storage: ['base', 'raft', 'store'],
  transport: ['base', 'raft'],
  model: ['base', 'store'],
  compiler: ['base', 'store', 'model'],
  node: ['base', 'raft', 'store', 'storage', 'transport', 'model'],
  runtime: ['base', 'store', 'model', 'node'],
  session: ['base', 'store', 'model', 'node', 'runtime'],
  http: ['base', 'model', 'node', 'session'],
}

/** Imports that still break the rules: importing file → imported files, both without their ending. */
const exceptions: Record<string, readonly string[]> = {}

/** Package → the only folders that may use it. */
const packageFolders: Record<string, readonly string[]> = {
  level: ['storage'],
  'classic-level': ['storage'],
  ajv: ['compiler', 'features/control'],
  'ajv-formats': ['compiler'],
  yaml: ['compiler', 'cli/', 'client/sites/file.ts'],
  chokidar: ['compiler'],
  mustache: ['compiler'],
  'smol-toml': ['compiler'],
  'lru-cache': ['store/blobs', 'compiler', 'cli/output/width.ts', 'features/config'],
  'string-width': ['cli/output/width.ts'],
  'dot-properties': ['compiler'],
  'fastest-levenshtein': ['compiler'],
  '@grpc/grpc-js': ['session/grpc', 'client/'],
  pino: ['base/json-logger.ts'],
  'prom-client': ['http'],
  preact: ['web'],
  diff: ['web', 'compiler/diff/matching.ts'],
  'cross-spawn': ['cli'],
  yauzl: ['cli/import/zip.ts'],
  'isomorphic-git': ['client/git/without-git.ts'],
  commander: ['cli'],
  '@peculiar/x509': ['cli/init/authority.ts'],
  'reflect-metadata': ['cli/init/authority.ts'],
  asn1: ['features/access/revocation-lists.ts'],
  '@prometheus-io/lezer-promql': ['model/metric-selector.ts'],
  croner: ['compiler', 'features/control', 'features/deploy'],
  'jsonc-parser': ['compiler', 'cli'],
}

/** What a pure module may not touch: time, chance and effects are handed in, so that the simulator owns them. */
const impure =
  /\b(?:Date\.now|new Date\(\)|performance\.now|Math\.random|setTimeout|setInterval|setImmediate|process\.(?:env|hrtime)|queueMicrotask)\b|from 'node:(?:fs|net|http|http2|timers|child_process|worker_threads)[/']/
const isPure = (path: string): boolean =>
  /^(?:raft|store|model)\//.test(path) || (path.startsWith('compiler/') && !/\/(?:source|worker)\//.test(path))

function filesBelow(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.tsx?$/.test(entry.name) && !withSlashes(entry.parentPath).includes('/gen'))
    .map((entry) => join(withSlashes(entry.parentPath), entry.name))
    .filter((file) => !/node_modules|\/dist\//.test(file))
}

const importsOf = (text: string): string[] =>
  [...text.matchAll(/(?:\bfrom\s+|\bimport\s*\(?\s*)'([^'\n]+)'/g)].map((match) => match[1] as string)

const packageOf = (specifier: string): string =>
  specifier
    .split('/')
    .slice(0, specifier.startsWith('@') ? 2 : 1)
    .join('/')

const keeperSource = join(root, 'keeper/src')
const product = filesBelow(keeperSource)
  .filter((file) => !/\.test\.ts$|\/testing\//.test(file))
  .map((file) => ({ path: relative(keeperSource, file), text: readFileSync(file, 'utf8') }))

const linesWith = (pattern: RegExp, files: typeof product): string[] =>
  files.flatMap(({ path, text }) =>
    text.split('\n').flatMap((line, at) => (pattern.test(line) ? [`${path}:${at + 1}`] : [])),
  )

/** `features/kv` of `features/kv/feature.ts`; `base` of `base/clock.ts`. */
const moduleOf = (path: string): string =>
  path
    .split('/')
    .slice(0, path.startsWith('features/') ? 2 : 1)
    .join('/')

/** May a file of the keeper import another one? */
function isAllowed(from: string, to: string): boolean {
  const [module, target] = [moduleOf(from), moduleOf(to)]
  if (module === target) return true
  if (['main.ts', 'assemble.ts', 'types.ts'].includes(module)) return target !== 'client' && target !== 'cli'
  if (target === 'main.ts') return module === 'cli'
  if (module === 'cli') return true
  if (module === 'client') return target in platform || /^features\/[^/]+\/types\.ts$/.test(to)
  if (module === 'web')
    return [
      'features/console/routes.ts',
      'features/console/types.ts',
      'client/sites/overview-types.ts',
      'client/verdict-text.ts',
      'model/difference.ts',
      'model/drain.ts',
      'base/moment.ts',
      'model/problems/sentence.ts',
      'model/problems/texts.ts',
      'base/safe-text.ts',
      'base/profile/comparison.ts',
      'base/profile/ranking.ts',
      'base/limits/console.ts',
    ].includes(to)
  if (module.startsWith('features/'))
    return target in platform || to === 'features/feature.ts' || /^features\/[^/]+\/types\.ts$/.test(to)
  return platform[module]?.includes(target) ?? false
}

describe('the modules', () => {
  test('import only downwards', () => {
    const breaches = product.flatMap(({ path, text }) =>
      importsOf(text)
        .filter((specifier) => specifier.startsWith('.'))
        .map((specifier) => join(dirname(path), specifier).replace(/\.js$/, '.ts'))
        .filter((target) => !isAllowed(path, target) && !exceptions[path]?.includes(target))
        .map((target) => `${path} imports ${target}`),
    )
    expect(
      breaches,
      'a module must work without those that use it, as compiler/ without features and client/ without cli/: move the code to its owner, or hand it in',
    ).toEqual([])
  })

  test('have no exception that is not needed', () => {
    const needless = Object.entries(exceptions).flatMap(([path, targets]) => {
      const found = importsOf(product.find((file) => file.path === path)?.text ?? '')
      const imported = found.map((specifier) => join(dirname(path), specifier).replace(/\.js$/, '.ts'))
      return targets.filter((target) => !imported.includes(target)).map((target) => `${path} → ${target}`)
    })
    expect(needless, 'take it off the list').toEqual([])
  })

  test('use only the packages that they own', () => {
    const breaches = product.flatMap(({ path, text }) =>
      importsOf(text)
        .filter((specifier) => packageFolders[packageOf(specifier)]?.every((folder) => !path.startsWith(folder)))
        .map((specifier) => `${path} uses ${specifier}`),
    )
    expect(breaches, 'a package has one owner, so that it can be replaced in one place').toEqual([])
  })

  test('that are pure touch no clock, no chance, no file and no socket', () => {
    const breaches = product
      .filter(({ path }) => isPure(path))
      .flatMap(({ path, text }) =>
        text.split('\n').flatMap((line, at) => (impure.test(line) ? [`${path}:${at + 1} ${line.trim()}`] : [])),
      )
    expect(breaches, 'hand it in (base/clock.ts, base/random.ts): the simulator must own it').toEqual([])
  })

  test('are imported by no service: sdk and proto never reach into keeper, the agent only into those two', () => {
    const breaches: string[] = []
    const table: Record<string, RegExp> = {
      sdk: /^(?:\.|node:|@keeper\/proto\/wire$)/,
      proto: /^(?:\.|node:|@grpc\/(?:grpc-js|proto-loader)$)/,
      agent:
        /^(?:\.|node:|@keeper\/(?:sdk|sdk\/host-lock|sdk\/mask|sdk\/seal|proto\/wire)$|(?:tar|yauzl|https-proxy-agent)$)/,
    }
    // they are built into no package
    const ownTests = new Set(['sdk/src/testing/wire-server.ts'])
    for (const [pkg, allowed] of Object.entries(table)) {
      for (const file of filesBelow(join(root, pkg, 'src'))) {
        if (file.endsWith('.test.ts') || ownTests.has(relative(root, file))) continue
        for (const specifier of importsOf(readFileSync(file, 'utf8'))) {
          const outside =
            specifier.startsWith('.') && !join(dirname(file), specifier).startsWith(join(root, pkg, 'src'))
          if (!allowed.test(specifier) || outside) breaches.push(`${relative(root, file)} imports ${specifier}`)
        }
      }
    }
    expect(breaches, 'the sdk lives in other people’s processes').toEqual([])
  })
})

describe('the floors', () => {
  const below = (module: string) => product.filter(({ path }) => moduleOf(path) === module)

  test.each([
    ['compiler/config/a.ts', 'model/role.ts', true],
    ['compiler/config/a.ts', 'features/config/types.ts', false],
    ['client/a.ts', 'compiler/types.ts', true],
    ['client/a.ts', 'features/config/types.ts', true],
    ['client/a.ts', 'features/config/editing.ts', false],
    ['client/a.ts', 'cli/output/output.ts', false],
    ['client/a.ts', 'main.ts', false],
    ['features/config/a.ts', 'client/types.ts', false],
    ['session/a.ts', 'client/types.ts', false],
    ['assemble.ts', 'client/types.ts', false],
  ])('let %s import %s: %s', (from, to, expected) => expect(isAllowed(from, to)).toBe(expected))

  test('client/ prints nothing, and sets no exit code', () => {
    const printing =
      /\bconsole\.\w|\bprocess\.(?:std(?:out|err|in)|exit)|\bExitCode\b|\bkind\.exit\b|node:(?:readline|tty)/
    expect(
      linesWith(printing, below('client')),
      'its caller may have no terminal: return a named state, or notify an event',
    ).toEqual([])
  })

  test('cli/ runs no git', () => {
    const running = /\(\s*['`]git[' `]|client\/git\/run\.js/
    expect(linesWith(running, below('cli')), 'ask client/git/, which runs git without hooks, prompts or locks').toEqual(
      [],
    )
  })
})

describe('a feature', () => {
  const features = product.filter(({ path }) => path.startsWith('features/'))

  test('does not listen for leadership', () => {
    expect(linesWith(/\bonLeadership\b/, features), 'write a Controller (runtime/controller.ts)').toEqual([])
  })

  test('asks no member by itself', () => {
    expect(
      linesWith(/\bonAsk\b|member\.ask\b|'ask' \|| \| 'ask'/, features),
      'use a MemberCall (runtime/member-call.ts)',
    ).toEqual([])
  })

  test('builds no transaction of the system keyspace, but for the publisher', () => {
    const others = features.filter(({ path }) => path !== 'features/config/publish/transaction.ts')
    const built = others.filter(({ text }) =>
      /kind: 'txn',\s*keyspace: (?!'user')|keyspace: 'system',\s*txn\b/.test(text),
    )
    expect(
      built.map(({ path }) => path),
      'use transact (runtime/transact.ts)',
    ).toEqual([])
  })

  test('does not know the name of a role file', () => {
    const running = features.filter(({ path }) => !/^features\/access\//.test(path))
    expect(linesWith(/['`]_keeper\/roles\/|'_keeper', 'roles'/, running), 'use model/role.ts').toEqual([])
  })
})

describe('a sentence for people', () => {
  const sentence = String.raw`\b\w*(?:[rR]eason|[wW]hy|[fF]ault)\)?`
  /** A constant, or a literal with a word outside its placeholders. */
  const wording = String.raw`(?:[A-Z][A-Z_]{3}|'[^']*[a-z]|\x60(?:\$\{[^}]*\}|[^\x60$a-z])*[a-z])`
  const matchings = [
    String.raw`${sentence}\??\.(?:startsWith|endsWith|match|matchAll|search)\(`,
    String.raw`${sentence}\??\.(?:includes|indexOf)\(${wording}`,
    String.raw`\.(?:test|exec)\((?:\w+\??\.)*${sentence}(?:\)| \?\?)`,
    // A single word, such as `why === 'left'`, is the value of an enum.
    `${sentence} [!=]== (?:[A-Z][A-Z_]{3}|'[^']* [^']*')`,
  ].map((source) => new RegExp(source))
  const isMatching = (line: string): boolean => matchings.some((pattern) => pattern.test(line))

  test.each([
    ["exit?.reason.startsWith('killed for')", true],
    ["run.reason.includes('has the name')", true],
    ['/^exit code 0/.test(line.reason)', true],
    ['placement.why === NOT_ADMITTED', true],
    ["why !== 'it waits for its time'", true],
    ["final.why === 'left' && reason !== ''", false],
    ['!reason.includes(text)', false],
  ])('is matched by %s: %s', (line, isMatched) => expect(isMatching(line)).toBe(isMatched))

  test('is matched only in model/sentences.ts', () => {
    const agent = filesBelow(join(root, 'agent/src'))
      .filter((file) => !file.endsWith('.test.ts'))
      .map((file) => ({ path: relative(root, file), text: readFileSync(file, 'utf8') }))
    const breaches = [...product, ...agent]
      .filter(({ path }) => path !== 'model/sentences.ts')
      .flatMap(({ path, text }) =>
        text.split('\n').flatMap((line, at) => (isMatching(line) ? [`${path}:${at + 1}`] : [])),
      )
    expect(breaches, 'decide by data, such as the kind that `causeOf` gives: the wording may change').toEqual([])
  })
})

test('only one table has the numbers of cluster versions', () => {
  const numbered = /const \w+(?:Since|_SINCE) = [1-9]|[cC]lusterVersion(?:\(\))? [<>=!]+ [1-9]/
  expect(
    product.filter(({ text }) => numbered.test(text)).map(({ path }) => path),
    'add a row to base/cluster-versions.ts',
  ).toEqual([])
})

test.each(['keeper', 'sdk', 'agent'])('no two exported types of %s have the same name', (name) => {
  const declarations = filesBelow(join(root, name, 'src'))
    .filter((file) => !file.endsWith('.test.ts'))
    .flatMap((file) =>
      Array.from(
        readFileSync(file, 'utf8').matchAll(/^export (?:abstract )?(?:type|interface|class) (\w+)/gm),
        (match) => ({
          type: match[1],
          path: relative(root, file),
        }),
      ),
    )
  const repeated = [...Map.groupBy(declarations, ({ type }) => type)]
    .filter(([, places]) => places.length > 1)
    .map(([type, places]) => `${type}: ${places.map(({ path }) => path).join(', ')}`)
  expect(repeated, 'share one declaration, or give each a name that says what it is').toEqual([])
})

test('the store knows no roles, rollouts or agents', () => {
  const store = product.filter(({ path }) => path.startsWith('store/'))
  const knowing = store.filter(({ text }) => /@keeper\/agent|\b(?:rollout|placement)s?\b/i.test(text))
  expect(
    knowing.map(({ path }) => path),
    'they belong to model/',
  ).toEqual([])
})

test('only the platform module of a package asks for the operating system, or syncs a file handle', () => {
  const breaches = ['keeper', 'sdk', 'proto', 'agent']
    .flatMap((name) => filesBelow(join(root, name, 'src')))
    .filter((file) => !/\.test\.ts$|\/platform\.ts$/.test(file))
    .filter((file) => /process\.platform|\.(?:data)?sync\(\)/.test(readFileSync(file, 'utf8')))
  expect(breaches, 'use or extend platform.ts').toEqual([])
})

test('no source file imports itself by way of others, not even for a type', () => {
  const files = ['keeper', 'sdk', 'proto', 'agent', 'examples']
    .flatMap((folder) => filesBelow(join(root, folder)))
    .filter((file) => !file.endsWith('.test.ts'))
  const withoutExtension = (file: string) => file.replace(/\.(?:js|tsx?)$/, '')
  const imports = new Map(
    files.map((file) => [
      withoutExtension(file),
      importsOf(readFileSync(file, 'utf8'))
        .filter((specifier) => specifier.startsWith('.'))
        // Users' generated types augment `Configs` in the SDK's entry file, so it must be declared there.
        .filter((specifier) => !(file.endsWith('sdk/src/config.ts') && specifier === './index.js'))
        .map((specifier) => withoutExtension(join(dirname(file), specifier))),
    ]),
  )
  const cycles: string[] = []
  const visited = new Set<string>()
  const visit = (file: string, path: string[]) => {
    if (path.includes(file))
      cycles.push([...path.slice(path.indexOf(file)), file].map((one) => relative(root, one)).join(' → '))
    if (visited.has(file)) return
    visited.add(file)
    for (const next of imports.get(file) ?? []) visit(next, [...path, file])
  }
  for (const file of imports.keys()) visit(file, [])
  expect(cycles, 'move the shared type to the file that owns it, or declare a narrow interface').toEqual([])
})

test('each Go module that users fetch has the licence, because Go copies only its own folder', () => {
  const modules = readdirSync(join(root, 'sdk/go'), { recursive: true, withFileTypes: true })
    .filter(({ name }) => name === 'go.mod')
    .map(({ parentPath }) => parentPath)
  expect(modules.length).toBeGreaterThan(0)
  for (const folder of modules)
    expect(readFileSync(join(folder, 'LICENSE'), 'utf8'), folder).toBe(readFileSync(join(root, 'LICENSE'), 'utf8'))
})
