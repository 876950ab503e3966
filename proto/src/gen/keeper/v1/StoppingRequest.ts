// Original file: proto/keeper/v1/operations.proto

import type { Long } from '@grpc/proto-loader';

export interface StoppingRequest {
  'namespace'?: (string);
  'processes'?: (string)[];
  'revision'?: (number | string | Long);
}

export interface StoppingRequest__Output {
  'namespace': (string);
  'processes': (string)[];
  'revision': (string);
}
