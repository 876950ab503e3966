// Original file: proto/keeper/v1/deploy.proto

import type { Long } from '@grpc/proto-loader';

export interface OrderRequest {
  'namespace'?: (string);
  'revision'?: (number | string | Long);
}

export interface OrderRequest__Output {
  'namespace': (string);
  'revision': (string);
}
