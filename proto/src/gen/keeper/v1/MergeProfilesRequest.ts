// Original file: proto/keeper/v1/telemetry.proto

import type { ProfileKind as _keeper_v1_ProfileKind, ProfileKind__Output as _keeper_v1_ProfileKind__Output } from '../../keeper/v1/ProfileKind.js';
import type { Long } from '@grpc/proto-loader';

export interface MergeProfilesRequest {
  'namespace'?: (string);
  'target'?: (string);
  'kind'?: (_keeper_v1_ProfileKind);
  'sinceMs'?: (number | string | Long);
  'untilMs'?: (number | string | Long);
  'beforeRevision'?: (number | string | Long);
  'withPprof'?: (boolean);
}

export interface MergeProfilesRequest__Output {
  'namespace': (string);
  'target': (string);
  'kind': (_keeper_v1_ProfileKind__Output);
  'sinceMs': (string);
  'untilMs': (string);
  'beforeRevision': (string);
  'withPprof': (boolean);
}
