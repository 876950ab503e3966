import type { HostPort } from '../../base/address.js'

/** How a keeper serves ZooKeeper's clients. */
export interface ZooKeeperOptions {
  readonly listen: HostPort
  /** The longest session timeout that a client gets. */
  readonly timeoutMsMax?: number | undefined
  /** `user:base64(sha1(user:password))` of the user that passes every ACL. */
  readonly superDigest?: string | undefined
}
