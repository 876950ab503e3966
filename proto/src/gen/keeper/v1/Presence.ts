// Original file: proto/keeper/v1/life.proto

import type { Peer as _keeper_v1_Peer, Peer__Output as _keeper_v1_Peer__Output } from '../../keeper/v1/Peer.js';

export interface Presence {
  'role'?: (string);
  'delta'?: (Buffer | Uint8Array | string);
  'whole'?: (boolean);
  'peers'?: (_keeper_v1_Peer)[];
  'slots'?: (number);
  'more'?: (boolean);
  'incomplete'?: (boolean);
}

export interface Presence__Output {
  'role': (string);
  'delta': (Buffer);
  'whole': (boolean);
  'peers': (_keeper_v1_Peer__Output)[];
  'slots': (number);
  'more': (boolean);
  'incomplete': (boolean);
}
