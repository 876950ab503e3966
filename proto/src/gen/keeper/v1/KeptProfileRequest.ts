// Original file: proto/keeper/v1/telemetry.proto

import type { Long } from '@grpc/proto-loader';

export interface KeptProfileRequest {
  'namespace'?: (string);
  'id'?: (string);
  'beforeRevision'?: (number | string | Long);
  'withPprof'?: (boolean);
  'compare'?: (boolean);
}

export interface KeptProfileRequest__Output {
  'namespace': (string);
  'id': (string);
  'beforeRevision': (string);
  'withPprof': (boolean);
  'compare': (boolean);
}
