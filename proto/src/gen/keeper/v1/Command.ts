// Original file: proto/keeper/v1/session.proto

import type { ProfileOrder as _keeper_v1_ProfileOrder, ProfileOrder__Output as _keeper_v1_ProfileOrder__Output } from '../../keeper/v1/ProfileOrder.js';
import type { Long } from '@grpc/proto-loader';

export interface Command {
  'id'?: (string);
  'kind'?: (string);
  'payload'?: (Buffer | Uint8Array | string);
  'deadlineUnixMs'?: (number | string | Long);
  'timeoutMs'?: (number);
  'cancel'?: (boolean);
  'profile'?: (_keeper_v1_ProfileOrder | null);
}

export interface Command__Output {
  'id': (string);
  'kind': (string);
  'payload': (Buffer);
  'deadlineUnixMs': (string);
  'timeoutMs': (number);
  'cancel': (boolean);
  'profile': (_keeper_v1_ProfileOrder__Output | null);
}
