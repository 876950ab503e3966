// Original file: proto/keeper/v1/problems.proto

import type { OtherProfile as _keeper_v1_OtherProfile, OtherProfile__Output as _keeper_v1_OtherProfile__Output } from '../../keeper/v1/OtherProfile.js';
import type { Long } from '@grpc/proto-loader';

export interface ProblemProfile {
  'state'?: (string);
  'kind'?: (string);
  'id'?: (string);
  'instance'?: (string);
  'beforeRevision'?: (number | string | Long);
  'reason'?: (string);
  'others'?: (_keeper_v1_OtherProfile)[];
}

export interface ProblemProfile__Output {
  'state': (string);
  'kind': (string);
  'id': (string);
  'instance': (string);
  'beforeRevision': (string);
  'reason': (string);
  'others': (_keeper_v1_OtherProfile__Output)[];
}
