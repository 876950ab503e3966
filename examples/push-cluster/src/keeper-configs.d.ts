// Made by `keeper types`: do not edit, make it again.
import type {} from '@keeper/sdk'

declare module '@keeper/sdk' {
  interface Configs {
    'push/center': {
      /** The largest message. Unit: bytes. */
      readonly textBytesMax: number
    }
    'push/common': {
      /** How long a service waits for another. Unit: ms. */
      readonly callTimeoutMs: number
      /** Unanswered calls on one connection. More are refused. */
      readonly openCallsMax: number
    }
    'push/coordinator': {
      /** The role that gets the upstream data of each topic. */
      readonly topics: {
        readonly [key: string]: string
      }
    }
    'push/dispatcher': {
      /** How many addresses a phone gets. */
      readonly addresses: number
      /** The port of the rooms for each network. */
      readonly networks: {
        readonly [key: string]: "telecom" | "unicom"
      }
      /** The nearest zone of each region. */
      readonly regions: {
        readonly [key: string]: string
      }
    }
    'push/register': {
      /** How many rooms send their sessions to a new holder at a time. */
      readonly roomsAtOnce: number
    }
    'push/room': {
      /** How many phones of a room get a broadcast each second. */
      readonly broadcastsPerSecond: number
      /** A phone that is silent for so long is disconnected. Unit: ms. */
      readonly idleMs: number
      /** A room with so many phones admits only the whitelist. */
      readonly maxConnections: number
      /** The pace of a drain. */
      readonly movesPerSecond: number
      /** How often unacknowledged messages are sent again. Unit: ms. */
      readonly resendMs: number
      /** The largest data that a phone may send. Unit: bytes. */
      readonly upstreamBytesMax: number
      /** Users that a full room admits. */
      readonly whitelist: readonly string[]
    }
    'push/saver': {
      /** How long the user stays cut off. Unit: ms. */
      readonly cutOffMs: number
      /** Resends without any acknowledgement before a user is cut off. */
      readonly resendsMax: number
      /** Unacknowledged messages of one user. More are refused. */
      readonly unreadMax: number
    }
  }
}
