/** What the sessions of the crowd and of the push have in common. The Go generators have the same values. */

/** The config that every session reads. */
export const configName = 'push/room'
/** Its node in ZooKeeper. */
export const configPath = '/push-room'

/** A keeper's default. */
export const ttlMs = 15_000

export const attachPath = '/keeper.v1.Sessions/Attach'

/** Version `seq` of the config. */
export const roomValue = (seq: number, bytes: number): Buffer =>
  Buffer.from(JSON.stringify({ payload: 'x'.repeat(bytes), seq }))

export const seqOf = (value: Buffer): number => JSON.parse(value.toString()).seq
