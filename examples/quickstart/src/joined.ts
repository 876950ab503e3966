// What both services do: join, take the configs of their role, and say how they stand with their keeper.
import { type Config, type Connection, Keeper, silentLogger } from '@keeper/sdk'

/** A demonstration's processes do not stay behind for ever when nobody starts the keeper again. */
const awayMaxMs = 5 * 60_000

export const instance = process.argv[2] ?? 'room-1'

export const say = (text: string): boolean => process.stdout.write(`  ${instance.padEnd(11)} ${text}\n`)

export async function join(role: string, address: string): Promise<Keeper> {
  const keeper = await Keeper.join({
    cluster: 'push',
    role,
    instance,
    addresses: { http: address },
    endpoints: [process.argv[3] ?? '127.0.0.1:7400'],
    // So long the keepers wait for a silent process before they give its slot away.
    ttlMs: 3_000,
    handleSignals: true,
    // It tells of the connection itself, below.
    logger: silentLogger,
  })
  // For main.ts, which may have been killed.
  process.send?.('joined', () => {})
  return keeper
}

/** Prints the revisions of `configs`, and each change of the connection. */
export function tell(keeper: Keeper, configs: readonly Config<unknown>[]): void {
  let leaveTimer: NodeJS.Timeout | undefined
  const notice = ({ state, error }: Connection) => {
    clearTimeout(leaveTimer)
    if (state === 'away') {
      say(`keeper away, running on r${Math.max(...configs.map((config) => config.status.revision))}`)
      leaveTimer = setTimeout(() => process.exit(0), awayMaxMs)
    } else if (state === 'live') {
      say('keeper back')
    } else if (state === 'fenced') {
      say(`ended: ${error?.message ?? 'a newer process took its place'}`)
      process.exit(0)
    }
  }
  keeper.onConnection(notice)
  say(configs.map(({ name, status }) => `${name} r${status.revision} applied`).join(' · '))
  // Started from its last good values, with no keeper there: that is no change of the connection, but just as away.
  if (keeper.status.state === 'away') notice(keeper.status)
}
