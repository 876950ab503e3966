// Original file: proto/keeper/v1/operations.proto

import type { Long } from '@grpc/proto-loader';

export interface ProcessHealth {
  'state'?: (string);
  'reason'?: (string);
  'sinceMs'?: (number | string | Long);
  'cause'?: (string);
  'wantedProgram'?: (boolean);
}

export interface ProcessHealth__Output {
  'state': (string);
  'reason': (string);
  'sinceMs': (string);
  'cause': (string);
  'wantedProgram': (boolean);
}
