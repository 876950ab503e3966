/** The startup settings that must be equal on all members. */
export interface MemberSettings {
  /** The ids of the member's encryption keys for secrets. The ids reveal no key material. The first key encrypts. */
  readonly sealingKeys: readonly string[]
  readonly labels: Readonly<Record<string, string>>
  readonly heartbeatIntervalMs: number
  readonly electionTimeoutMs: number
  readonly clientTls: 'off' | 'on' | 'mutual'
  /** 0 if no backup is too old. A keeper of 0.12.0 or older lacks it. */
  readonly backupMaxAgeMs?: number
}
