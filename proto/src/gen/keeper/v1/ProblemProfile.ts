// Original file: proto/keeper/v1/problems.proto

import type { Long } from '@grpc/proto-loader';

export interface ProblemProfile {
  'state'?: (string);
  'kind'?: (string);
  'id'?: (string);
  'instance'?: (string);
  'beforeRevision'?: (number | string | Long);
  'reason'?: (string);
}

export interface ProblemProfile__Output {
  'state': (string);
  'kind': (string);
  'id': (string);
  'instance': (string);
  'beforeRevision': (string);
  'reason': (string);
}
