// Original file: proto/keeper/v1/telemetry.proto

import type { ProfileKind as _keeper_v1_ProfileKind, ProfileKind__Output as _keeper_v1_ProfileKind__Output } from '../../keeper/v1/ProfileKind.js';
import type { Long } from '@grpc/proto-loader';

export interface KeptProfilesRequest {
  'namespace'?: (string);
  'target'?: (string);
  'allKinds'?: (boolean);
  'kind'?: (_keeper_v1_ProfileKind);
  'sinceMs'?: (number | string | Long);
  'untilMs'?: (number | string | Long);
}

export interface KeptProfilesRequest__Output {
  'namespace': (string);
  'target': (string);
  'allKinds': (boolean);
  'kind': (_keeper_v1_ProfileKind__Output);
  'sinceMs': (string);
  'untilMs': (string);
}
