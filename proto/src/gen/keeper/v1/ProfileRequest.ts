// Original file: proto/keeper/v1/telemetry.proto

import type { ProfileKind as _keeper_v1_ProfileKind, ProfileKind__Output as _keeper_v1_ProfileKind__Output } from '../../keeper/v1/ProfileKind.js';
import type { Long } from '@grpc/proto-loader';

export interface ProfileRequest {
  'namespace'?: (string);
  'target'?: (string);
  'seconds'?: (number);
  'beforeRevision'?: (number | string | Long);
  'heap'?: (boolean);
  'allowLongPause'?: (boolean);
  'kind'?: (_keeper_v1_ProfileKind);
  'withPprof'?: (boolean);
}

export interface ProfileRequest__Output {
  'namespace': (string);
  'target': (string);
  'seconds': (number);
  'beforeRevision': (string);
  'heap': (boolean);
  'allowLongPause': (boolean);
  'kind': (_keeper_v1_ProfileKind__Output);
  'withPprof': (boolean);
}
