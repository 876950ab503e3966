/** What phones and services say to each other. */

export interface Message {
  readonly id: string
  readonly text: string
}

export interface Session {
  readonly user: string
  readonly room: string
  /** The phone numbers its logins. The greatest wins, so a room that was cut off cannot bring an old session back. */
  readonly login: number
}

/** One choice that a dispatcher offers. */
export interface Route {
  readonly zone: string
  readonly address: string
}

export interface Upstream {
  readonly user: string
  readonly topic: string
  readonly data: string
}

export interface Mailbox {
  readonly user: string
  readonly messages: readonly Message[]
  readonly isCutOff: boolean
}

export type FromPhone =
  | { readonly type: 'hello'; readonly user: string; readonly login: number }
  | { readonly type: 'ping' }
  | { readonly type: 'ack'; readonly id: string }
  | { readonly type: 'upstream'; readonly topic: string; readonly data: string }

export type ToPhone =
  | { readonly type: 'welcome' | 'pong' | 'move' }
  | { readonly type: 'unicast' | 'broadcast'; readonly message: Message }
  | { readonly type: 'bye' | 'error'; readonly reason: string }

/** The calls between services, by the role that answers them. */
export interface Calls {
  'room.push'(args: { user: string; message: Message }): void
  'room.broadcast'(args: { message: Message }): number
  'room.holds'(args: Session): boolean
  'room.kick'(args: { session: Session; reason: string }): boolean
  'room.count'(args: null): number
  'register.put'(args: { epoch: number; sessions: readonly Session[] }): void
  'register.drop'(args: { epoch: number; session: Session }): void
  'register.find'(args: { epoch: number; user: string }): Session | undefined
  'coordinator.upstream'(args: Upstream): void
  'coordinator.kick'(args: { user: string; reason: string; session?: Session }): boolean
  /** False when the user has too many unread messages. */
  'saver.save'(args: { user: string; message: Message }): boolean
  'saver.load'(args: { users: readonly string[] }): readonly Mailbox[]
  'saver.ack'(args: { user: string; id: string }): void
  'saver.count'(args: { user: string }): number
  'backend.upstream'(args: Upstream): void
}

/** Whether a value can be a user or the id of a message. */
export const isName = (value: unknown): value is string => typeof value === 'string' && /^[\w.@-]{1,64}$/.test(value)
