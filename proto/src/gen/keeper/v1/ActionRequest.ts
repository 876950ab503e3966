// Original file: proto/keeper/v1/deploy.proto

import type { Long } from '@grpc/proto-loader';

export interface ActionRequest {
  'namespace'?: (string);
  'revision'?: (number | string | Long);
}

export interface ActionRequest__Output {
  'namespace': (string);
  'revision': (string);
}
