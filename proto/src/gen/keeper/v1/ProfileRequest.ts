// Original file: proto/keeper/v1/telemetry.proto

import type { Long } from '@grpc/proto-loader';

export interface ProfileRequest {
  'namespace'?: (string);
  'target'?: (string);
  'seconds'?: (number);
  'beforeRevision'?: (number | string | Long);
  'heap'?: (boolean);
  'allowLongPause'?: (boolean);
}

export interface ProfileRequest__Output {
  'namespace': (string);
  'target': (string);
  'seconds': (number);
  'beforeRevision': (string);
  'heap': (boolean);
  'allowLongPause': (boolean);
}
