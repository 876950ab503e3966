import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { keeperProcess } from '../../../../test/harness/command-line.js'
import { onTerminal } from '../../../../test/harness/terminal.js'
import { writeTree } from '../../../../test/harness/tree.js'

const folder = await mkdtemp(join(tmpdir(), 'keeper-check-'))
afterAll(() => rm(folder, { recursive: true }))

const schema = JSON.stringify({ type: 'object', properties: { max: { type: 'integer' }, mode: {} } })
const configs = Object.fromEntries(
  Array.from({ length: 40 }, (_, at) => [
    [`push/c${at}.yaml`, `max: ${at}\nmode: \${db.mode:x}\n`],
    [`push/c${at}.schema.json`, schema],
  ]).flat(),
)

test('check and types keep their results in the cache folder, and say the same with and without it', async () => {
  const dir = await writeTree(join(folder, 'config'), configs)
  const [kept, none, out] = ['cache', 'a-file', 'types.d.ts'].map((name) => join(folder, name))
  await writeFile(none, '')
  const expectSame = async (code, ...args) => {
    const run = async (cacheHome) => {
      const ended = await keeperProcess(args, { XDG_CACHE_HOME: cacheHome })
      const written = await readFile(out, 'utf8').catch(() => '')
      await rm(out, { force: true })
      return { ...ended, written }
    }
    expect(await run(kept)).toEqual({ ...(await run(none)), code })
  }
  const saved = async () => {
    const [name] = await readdir(join(kept, 'keeper/compiled'))
    return await readFile(join(kept, 'keeper/compiled', name))
  }
  await expectSame(0, 'check', dir)
  const first = await saved()
  await expectSame(0, 'check', dir)
  await expectSame(0, 'types', dir, '--out', out)
  // A compile would have written its entry again, with another nonce.
  expect(await saved()).toEqual(first)
  await writeTree(dir, { 'push/c7.yaml': 'max: lots\n' })
  await expectSame(3, 'check', dir)
})

test('a long check shows its file on a terminal, and ends at Ctrl-C', async () => {
  const dir = await writeTree(join(folder, 'slow'), {
    'push/room.yaml': `name: ${'a'.repeat(50)}!`,
    'push/room.schema.json': JSON.stringify({ properties: { name: { pattern: '^(a+)+$' } } }),
  })
  const prompt = 'compiling · file 2 of 2 · push/room.yaml'
  const { shown } = await onTerminal(['check', dir], { XDG_CACHE_HOME: folder }, { prompt, typed: '\x03' })
  expect(shown).toContain(prompt)
  expect(shown).toContain('E_INTERRUPTED')
})
