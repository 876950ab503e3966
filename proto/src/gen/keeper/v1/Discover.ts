// Original file: proto/keeper/v1/life.proto

import type { Omission as _keeper_v1_Omission, Omission__Output as _keeper_v1_Omission__Output } from '../../keeper/v1/Omission.js';
import type { Long } from '@grpc/proto-loader';

export interface Discover {
  'id'?: (number | string | Long);
  'role'?: (string);
  'strategy'?: (string);
  'options'?: (Buffer | Uint8Array | string);
  'cancel'?: (boolean);
  'withLoad'?: (boolean);
  'inUse'?: (string)[];
  'omissions'?: (_keeper_v1_Omission)[];
}

export interface Discover__Output {
  'id': (string);
  'role': (string);
  'strategy': (string);
  'options': (Buffer);
  'cancel': (boolean);
  'withLoad': (boolean);
  'inUse': (string)[];
  'omissions': (_keeper_v1_Omission__Output)[];
}
