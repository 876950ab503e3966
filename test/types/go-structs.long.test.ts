import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { decodeText } from '../../keeper/src/base/codec.js'
import { IncrementalCompiler } from '../../keeper/src/compiler/config/compiler.js'
import { outputOf } from '../../keeper/src/compiler/config/result.js'
import { tree } from '../../keeper/src/compiler/testing/tree.js'
import { hasGo } from '../harness/go.js'

const seed = process.env.SEED ?? '1'
const count = Number(process.env.CASES ?? 600)

async function structs(step: 'files' | 'judge', input?: unknown) {
  const running = promisify(execFile)('go', ['run', '.', step, seed, String(count)], {
    cwd: join(import.meta.dirname, 'go-structs'),
    env: { ...process.env, CGO_ENABLED: '0', TZ: 'Asia/Shanghai' },
    maxBuffer: 256 * 1024 * 1024,
  })
  running.child.stdin?.end(JSON.stringify(input))
  return JSON.parse((await running).stdout)
}

test.skipIf(!hasGo)(
  'a struct gets from Keeper what its own library reads from the file, or Keeper says why not',
  async () => {
    const compiler = new IncrementalCompiler()
    const cases: Record<string, string>[] = await structs('files')
    // As stored files, so that the decoder also gets the ambiguous values.
    const compiled = cases.map((files) => {
      const { configs, blobs, diagnostics } = outputOf(compiler.compile({ ...tree(files), stored: Object.keys(files) }))
      return {
        json: decodeText(blobs.get(configs[0]?.variants[0]?.hash ?? '') ?? new Uint8Array()),
        error: diagnostics.find(({ severity }) => severity === 'error')?.message,
        warnings: diagnostics.filter(({ file }) => !file.endsWith('.schema.json')).map(({ pointer }) => pointer ?? ''),
      }
    })
    const verdicts: { outcome: string; library: string; detail: string }[] = await structs('judge', compiled)
    const having = (outcome: string) => verdicts.filter((verdict) => verdict.outcome === outcome)
    expect(having('wrong').slice(0, 3)).toEqual([])
    // One value in four has a rare spelling, such as .inf. Most warnings are for an integer in an `any`.
    expect(having('refused').length).toBeLessThan(count * 0.06)
    expect(having('changed by viper').length).toBeLessThan(count * 0.05)
    expect(having('warned').length).toBeLessThan(count * 0.15)
    const decided = [...having('equal'), ...having('changed by viper')]
    for (const library of ['toml', 'yaml', 'mapstructure'])
      expect(decided.filter((verdict) => verdict.library === library).length).toBeGreaterThan(count * 0.12)
  },
)
