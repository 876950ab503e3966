import type { HostPort } from '../../base/address.js'

export interface ZooKeeperOptions {
  readonly listen: HostPort
  /**
   * `mutual` also requests client certificates. The default is the gRPC port's mode. A plain port beyond loopback
   * needs an explicit `off`.
   */
  readonly tlsMode?: 'off' | 'on' | 'mutual' | undefined
  /** The largest request, as `jute.maxbuffer`. Default: one byte below `limits.zkFrameBytesMax`. */
  readonly requestBytesMax?: number | undefined
  /** The longest session timeout that a client gets. */
  readonly timeoutMsMax?: number | undefined
  /** `user:base64(sha1(user:password))` of the user that passes every ACL. */
  readonly superDigest?: string | undefined
  /** The passwords of SASL's users, by name. Without them SASL is off. */
  readonly users?: ReadonlyMap<string, string> | undefined
  /** The users of SASL that pass every ACL. */
  readonly superUsers?: readonly string[] | undefined
}
