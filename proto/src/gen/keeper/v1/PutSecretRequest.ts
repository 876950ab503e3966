// Original file: proto/keeper/v1/secrets.proto

import type { Wave as _keeper_v1_Wave, Wave__Output as _keeper_v1_Wave__Output } from '../../keeper/v1/Wave.js';

export interface PutSecretRequest {
  'namespace'?: (string);
  'name'?: (string);
  'value'?: (Buffer | Uint8Array | string);
  'author'?: (string);
  'reason'?: (string);
  'mustExist'?: (boolean);
  'wave'?: (_keeper_v1_Wave | null);
  'now'?: (boolean);
}

export interface PutSecretRequest__Output {
  'namespace': (string);
  'name': (string);
  'value': (Buffer);
  'author': (string);
  'reason': (string);
  'mustExist': (boolean);
  'wave': (_keeper_v1_Wave__Output | null);
  'now': (boolean);
}
