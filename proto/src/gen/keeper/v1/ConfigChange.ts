// Original file: proto/keeper/v1/session.proto

import type { ConfigChange as _keeper_v1_ConfigChange, ConfigChange__Output as _keeper_v1_ConfigChange__Output } from '../../keeper/v1/ConfigChange.js';
import type { Long } from '@grpc/proto-loader';

export interface ConfigChange {
  'name'?: (string);
  'revision'?: (number | string | Long);
  'hash'?: (string);
  'value'?: (Buffer | Uint8Array | string);
  'removed'?: (boolean);
  'committedUnixMs'?: (number | string | Long);
  'secret'?: (boolean);
  'baseHash'?: (string);
  'delta'?: (Buffer | Uint8Array | string);
  'check'?: (Buffer | Uint8Array | string);
  'startOnly'?: (string)[];
  'syntax'?: (string);
  'isWayBack'?: (boolean);
  'shortSecrets'?: (string)[];
  'lastRun'?: (_keeper_v1_ConfigChange | null);
  'isLastStart'?: (boolean);
}

export interface ConfigChange__Output {
  'name': (string);
  'revision': (string);
  'hash': (string);
  'value': (Buffer);
  'removed': (boolean);
  'committedUnixMs': (string);
  'secret': (boolean);
  'baseHash': (string);
  'delta': (Buffer);
  'check': (Buffer);
  'startOnly': (string)[];
  'syntax': (string);
  'isWayBack': (boolean);
  'shortSecrets': (string)[];
  'lastRun': (_keeper_v1_ConfigChange__Output | null);
  'isLastStart': (boolean);
}
