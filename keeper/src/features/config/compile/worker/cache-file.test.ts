import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { compileTree, IncrementalCompiler } from '../config/compiler.js'
import { outputOf } from '../config/result.js'
import { tree } from '../testing/tree.js'
import { readCache, writeCache } from './cache-file.js'
import { CompileWorker } from './worker.js'

const folder = mkdtempSync(join(tmpdir(), 'keeper-cache-'))
const cacheFile = join(folder, 'compiled')
afterAll(() => rmSync(folder, { recursive: true }))

const files = {
  '_shared/a.yaml': 'a: 1',
  'push/b.yaml': 'b: ${ref:_shared/a#/a}\nmode: 0644',
  'push/c.properties': 'c.d=1',
}

function save() {
  const first = new IncrementalCompiler()
  first.compile(tree(files))
  writeCache(cacheFile, first.save())
}

test.each<[Record<string, string>, string[]]>([
  [{}, []],
  [{ '_shared/a.yaml': 'a: 2' }, ['_shared/a.yaml', 'push/b.yaml']],
  [{ 'push/c@zone=bj.env': 'e=1' }, ['push/c.properties', 'push/c@zone=bj.env']],
  [{ '_keeper/settings.yaml': 'flatProperties: [push/c]' }, ['push/c.properties']],
  [{ '_keeper/settings.yaml': 'audiences: {push/c: everyone}' }, ['push/c.properties']],
])('a start with the change %j compiles %j alone', (change, wanted) => {
  save()
  const begun = new Set<string>()
  const next = new IncrementalCompiler({ onProgress: (path) => begun.add(path) }, readCache(cacheFile))
  const changed = tree({ ...files, ...change })
  expect(outputOf(next.compile(changed))).toEqual(compileTree(changed))
  expect([...begun]).toEqual(wanted)
})

test('a damaged cache is not used', () => {
  save()
  writeFileSync(cacheFile, readFileSync(cacheFile, 'latin1').replace('{"a":1}', '{"a":7}'), 'latin1')
  expect(readCache(cacheFile)).toBeUndefined()
})

test('a worker saves many configs, and the next one has nothing to add', async () => {
  const many = tree(Object.fromEntries(Array.from({ length: 200 }, (_, at) => [`push/c${at}.json`, `[${at}]`])))
  const start = async () => {
    const worker = new CompileWorker({ cacheFile: join(folder, 'many') })
    return [await worker.compile(many).finally(() => worker.close()), statSync(join(folder, 'many')).mtimeMs]
  }
  expect(await start()).toEqual(await start())
})
