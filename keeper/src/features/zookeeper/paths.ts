/** Rules for paths. They are checked before the log, so that a later version may change them. */

import { limits } from '../../base/limits.js'

/** Empty names, `.` and `..`, and all characters but those that ZooKeeper allows. It looks at UTF-16 units. */
const forbidden = /\/\.{0,2}(?:\/|$)|[^\u0020-\u007e\u00a0-\ud7ff\uf900-\uffef]/

export const isValidPath = (path: string): boolean =>
  path === '/' || (path.startsWith('/') && path.length <= limits.zkPathChars && !forbidden.test(path))

/** Nodes that always exist. */
export const builtInPaths: readonly string[] = ['/', '/zookeeper', '/zookeeper/config', '/zookeeper/quota']
