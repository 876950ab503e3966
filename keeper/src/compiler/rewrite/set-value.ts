/** Changes one value in the text of a config file, and keeps its comments. */

import { KeeperError } from '../../base/errors.js'
import { type Format, parseConfig } from '../formats/parse.js'
import { isObject, type Json } from '../text/json.js'
import { containerNode, type Node, nodeOf } from './node.js'
import { edited, outlineOf } from './rewrite.js'

function withNode(node: Node | undefined, [key, ...rest]: readonly string[], inner: Json | undefined): Node {
  if (key === undefined) return { ...nodeOf(inner ?? null), model: node }
  const map = node?.kind === 'map' ? node : containerNode('map', [])
  const members = new Map(map.members)
  if (rest.length === 0 && inner === undefined) members.delete(key)
  else members.set(key, withNode(members.get(key), rest, inner))
  return { ...map, members }
}

/** The text with `value` under the keys of `path`; undefined removes the last key. Gives undefined if it cannot hold that. */
export function setInText(
  format: Format,
  text: string,
  path: readonly string[],
  value: Json | undefined,
): string | undefined {
  if (!isObject(parseConfig(format, text).value)) return undefined
  const outline = outlineOf({ format, text })
  try {
    return edited({ format, text }, outline, [withNode(outline.documents[0], path, value)])
  } catch (error) {
    if (error instanceof KeeperError) return undefined
    throw error
  }
}
