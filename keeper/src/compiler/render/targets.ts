import { parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../base/codec.js'
import { roleOfFile } from '../../model/role.js'
import { at, isObject } from '../text/json.js'
import type { CompiledConfig, RenderTarget } from '../types.js'

/** An entry of `deploy.render`. `what` is `CONFIG` or `CONFIG#/pointer`. */
export function renderTargetOf(what: string, file: string): RenderTarget {
  const [name = '', pointer = ''] = what.split(/#(.*)/s)
  return { name, pointer, file }
}

/** Empty unless the config is a role file. As in `decodeRole`, its first variant is the role. */
export function renderTargetsOf(
  { name, variants: [variant] }: Pick<CompiledConfig, 'name' | 'variants'>,
  blob: (hash: string) => Uint8Array | undefined,
): RenderTarget[] {
  const bytes = roleOfFile(name) !== undefined && variant ? blob(variant.hash) : undefined
  const render = bytes && at(parseExact(decodeText(bytes)), '/deploy/render')
  return isObject(render) ? Object.entries(render).map(([what, file]) => renderTargetOf(what, String(file))) : []
}
