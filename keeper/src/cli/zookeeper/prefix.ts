/** A prefix is the node on Keeper that stands for the root of one ensemble. Its clients name it as their chroot. */

import { invalidArgument } from '../../base/errors.js'
import { isValidPath } from '../../model/zookeeper-paths.js'
import { isWithin } from '../../store/tree/tree.js'

export class Prefix {
  /** `/` without a prefix. */
  readonly path: string

  /** Throws E_INVALID_ARGUMENT. */
  constructor(given = '/') {
    this.path = given.replace(/(?<=.)\/$/, '')
    if (!isValidPath(this.path) || isWithin(this.path, '/zookeeper'))
      throw invalidArgument(`--prefix: expected a path such as /chat, got ${given}`)
  }

  get isSet(): boolean {
    return this.path !== '/'
  }

  /** Keeper's path for one of the ensemble. */
  onKeeper(path: string): string {
    return this.isSet ? this.path + (path === '/' ? '' : path) : path
  }

  /** The ensemble's path for one on Keeper. The prefix and its ancestors give the root. */
  inEnsemble(path: string): string {
    return this.isSet ? path.slice(this.path.length) || '/' : path
  }

  /** True for the place of the ensemble's own `/zookeeper`, which never moves. */
  isReserved(path: string): boolean {
    return isWithin(path, this.onKeeper('/zookeeper'))
  }
}
