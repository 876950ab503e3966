/** Turns a config into the text of a file, for `keeper exec` and for agents. */

import type { Lists, ProcessValues, RenderedText } from '@keeper/agent'
import type { FedConfigs, Instance } from '@keeper/sdk'
import { KeeperError } from '../../base/errors.js'
import { atPointer } from '../../base/json-pointer.js'
import { hasListMark, hasProcessMark } from '../../model/records/deploy.js'
import { parseSyntax } from '../formats/syntax.js'
import { fillLists } from '../lists/fill.js'
import { listsIn } from '../lists/parse.js'
import { type Lacks, mapTexts, withProcessValues } from '../refs/process.js'
import type { Json } from '../text/json.js'
import type { RenderTarget } from '../types.js'
import { printed } from '../worker/printing.js'

export type RenderedConfig = Pick<FedConfigs[string], 'value' | 'bytes' | 'syntax'> & { readonly isSecret?: boolean }

const underAgent: Lacks = {
  address: 'its agent has given it no address',
  data: 'its role has no data folder: add `data: true` to deploy',
  port: (name) => `deploy.ports has no port named ${name}`,
}

/**
 * Renders the content of a file. Rejects with E_NOT_FOUND if the value has nothing at the pointer, and with
 * E_INVALID_ARGUMENT if it refers to a value that the process lacks, if no instance fits a list, or if the format
 * cannot hold a value.
 */
export async function rendered(
  target: RenderTarget,
  { value, bytes, syntax, isSecret = false }: RenderedConfig,
  own: ProcessValues,
  lists: Lists,
  lacks = underAgent,
): Promise<RenderedText> {
  const partOf = (whole: unknown): Json => {
    const part = atPointer(whole, target.pointer)
    if (part !== undefined) return part as Json
    throw new KeeperError('E_NOT_FOUND', `${target.name} has nothing at ${target.pointer} for ${target.file}`)
  }
  const filled = async (json: Uint8Array): Promise<Json> => {
    const instances = new Map<string, readonly Instance[]>()
    // The first pass only finds the roles, because their instances may have to be asked for.
    mapTexts(json, partOf, (text) => {
      for (const { role } of listsIn(String(withProcessValues(text, own, lacks)))) instances.set(role, [])
      return text
    })
    await Promise.all([...instances.keys()].map(async (role) => instances.set(role, await lists.of(role))))
    const source = { instancesOf: (role: string) => instances.get(role) ?? [], leftOut: lists.leftOut.bind(lists) }
    return mapTexts(json, partOf, (text) => {
      const mine = withProcessValues(text, own, lacks)
      return typeof mine === 'string' ? fillLists(mine, source) : mine
    })
  }
  const hasMarks = hasProcessMark(bytes) || hasListMark(bytes)
  const part = hasMarks ? await filled(bytes) : partOf(value)
  // A config of the format `text` is written as it is, whatever the file's extension.
  if (typeof value === 'string') return { text: String(part) }
  const { file, pointer } = target
  return await printed({ file, pointer, value: part, syntax: parseSyntax(syntax), isFilled: hasMarks || isSecret })
}
