/** Rules for ZooKeeper paths. They are checked before a write is proposed, so a later version may change them. */

import { limits } from '../base/limits.js'

/** Matches empty segments, `.`, `..`, and any UTF-16 unit that ZooKeeper does not allow. */
const forbidden = /\/\.{0,2}(?:\/|$)|[^\u0020-\u007e\u00a0-\ud7ff\uf900-\uffef]/

export const isValidPath = (path: string): boolean =>
  path === '/' || (path.startsWith('/') && path.length <= limits.zkPathChars && !forbidden.test(path))

/** Nodes that always exist. */
export const builtInPaths: readonly string[] = ['/', '/zookeeper', '/zookeeper/config', '/zookeeper/quota']
