import { hostname, userInfo } from 'node:os'
import { resolve } from 'node:path'
import { attempt } from './attempt.js'

/** `user@host`, for the history. A user without a name, common in containers, appears as the uid. */
export const author = (): string => `${userName()}@${hostname()}`

/** Identifies a folder as `host:/absolute/path`. */
export const placeOf = (dir: string): string => `${hostname()}:${resolve(dir)}`

const userName = (): string => attempt(() => userInfo().username) ?? String(process.getuid?.() ?? 'unknown')
