/** `npm run breaking` runs on a copy of the newest release, first with additions and then with breaks as well. */

import { spawnSync } from 'node:child_process'
import { cpSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { hasGoTools } from '../harness/go.js'
import { withFolder } from '../harness/keeper-process.js'
import { buildRelease, isInClone, newestRelease } from '../harness/older-keeper.js'

const copied = [
  'proto/keeper',
  'proto/grpc',
  'proto/src',
  'proto/package.json',
  'sdk/go',
  'sdk/src',
  'sdk/package.json',
]

const secrets = 'proto/keeper/v1/secrets.proto'
const goKv = 'sdk/go/kv.go'
const entry = 'sdk/src/index.ts'
const keeper = 'sdk/src/keeper.ts'
const kv = 'sdk/src/kv.ts'
const options = 'sdk/src/options.ts'
const control = 'sdk/src/control/types.ts'

const additions = [
  [secrets, 'bool must_exist = 6;', 'bool added = 99; $&'],
  [goKv, 'func Stale()', 'func Added() {}\n\nfunc (kv KV) Added() {}\n\n$&'],
  [entry, 'export { Keeper }', 'export const added = 1\n$&'],
  // The test keeper takes a `Keeper` as an argument, so this class is used in both directions.
  [keeper, 'export class Keeper {', '$& #added = 1; private hidden = 1; added(): void {}'],
  [keeper, 'constructor(parts: KeeperParts', '$&, added: number'],
  [options, 'export interface JoinOptions {', '$& readonly added?: number;'],
  [kv, 'txn(txn: Txn, options: CallOptions = {}', 'txn(txn: Txn | string, options: CallOptions = {}, added?: number'],
  [control, 'export interface Firing {', '$& readonly added: number;'],
]

/** Each with a part of the line that reports it. */
const breaks = [
  [secrets, 'bool must_exist = 6;', '', 'field "6" with name "must_exist"'],
  [secrets, 'repeated string used_by = 3;', 'repeated string users = 3;', 'changed name from "used_by" to "users"'],
  [secrets, 'bytes value = 3;', 'uint32 value = 3;', 'changed type from "bytes" to "uint32"'],
  [goKv, 'func KeysOnly(', 'func OnlyKeys(', 'KeysOnly: removed'],
  [goKv, 'func CountOnly()', 'func CountOnly(int)', 'CountOnly: changed'],
  [entry, 'scattered, ', '', 'scattered: @keeper/sdk does not export it'],
  [entry, 'export { Keeper }', 'export type { Keeper }', 'Keeper: @keeper/sdk does not export it'],
  ['sdk/src/testing/index.ts', 'export type { TestSlot }', '//', 'TestSlot: @keeper/sdk/testing does not export it'],
  ['sdk/src/testing/types.ts', '  drain(', '  drainNow(', 'TestKeeper.drain: removed'],
  [kv, '  put(', '  private put(', 'Kv.put: removed'],
  [options, 'readonly lastGoodKey?: string', '', 'JoinOptions.lastGoodKey: removed'],
  [options, 'readonly version?: string', 'readonly version: string', 'JoinOptions.version: became required'],
  [control, 'readonly at: Date', '', 'Firing.at: removed'],
  [control, 'readonly of: number', 'readonly of?: number', 'Slot.of: became optional'],
  [control, "'done' | 'failed'", "$& | 'late'", 'Answer.state: programs get'],
  [control, 'check(epoch?: number)', 'check(epoch: number)', 'check(epoch): became required'],
  [kv, 'get(key: Bytes', 'get(key: string', 'Kv.get(key): programs must pass string'],
  [kv, 'Promise<RangeResult>', 'Promise<RangeResult | undefined>', 'Kv.range(): programs get'],
  ['sdk/src/logger.ts', 'export interface Logger {', '$& debug(): void;', 'Logger.debug: became required'],
  ['sdk/src/config.ts', 'get value(): DeepReadonly<T>', 'get value(): unknown', 'Config.value: programs get unknown'],
  ['proto/src/tls.ts', 'readonly ca?', 'readonly authority?', 'TlsFiles.ca: removed'],
]

function edit(tree, edits) {
  for (const [path, found, replacement] of edits) {
    const text = readFileSync(join(tree, path), 'utf8')
    expect(text, `${path} of the newest release`).toMatch(found)
    writeFileSync(join(tree, path), text.replace(found, replacement))
  }
}

function check(tree) {
  const args = ['--import', 'tsx', join(import.meta.dirname, 'main.ts'), tree]
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  return { status, output: stdout + stderr }
}

/** Runs `body` on a copy of the newest release that has the additions, and one module in another file. */
const withAdditions = (body) =>
  withFolder(async (tree) => {
    const { folder } = await buildRelease(newestRelease)
    for (const path of copied) cpSync(join(folder, path), join(tree, path), { recursive: true })
    edit(tree, additions)
    renameSync(join(tree, 'sdk/src/errors.ts'), join(tree, 'sdk/src/moved.ts'))
    writeFileSync(join(tree, 'sdk/src/errors.ts'), "export * from './moved.js'\n")
    body(tree)
  })

describe.runIf(hasGoTools && isInClone(newestRelease))('the check', () => {
  test('passes additions', () =>
    withAdditions((tree) => {
      const { status, output } = check(tree)
      expect(status, output).toBe(0)
    }))

  test('names each break, and no addition', () =>
    withAdditions((tree) => {
      edit(tree, breaks)
      const { status, output } = check(tree)
      for (const [, , , line] of breaks) expect.soft(output).toContain(line)
      expect(output).not.toMatch(/added|hidden/i)
      expect(status).toBe(1)
    }))
})
