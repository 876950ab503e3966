// Original file: proto/keeper/v1/life.proto

import type { Long } from '@grpc/proto-loader';

export interface Discover {
  'id'?: (number | string | Long);
  'role'?: (string);
  'strategy'?: (string);
  'options'?: (Buffer | Uint8Array | string);
  'cancel'?: (boolean);
  'withLoad'?: (boolean);
  'inUse'?: (string)[];
}

export interface Discover__Output {
  'id': (string);
  'role': (string);
  'strategy': (string);
  'options': (Buffer);
  'cancel': (boolean);
  'withLoad': (boolean);
  'inUse': (string)[];
}
