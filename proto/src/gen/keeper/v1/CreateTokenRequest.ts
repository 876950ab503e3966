// Original file: proto/keeper/v1/access.proto

import type { Long } from '@grpc/proto-loader';

export interface CreateTokenRequest {
  'name'?: (string);
  'hash'?: (string);
  'ttlMs'?: (number | string | Long);
  'author'?: (string);
}

export interface CreateTokenRequest__Output {
  'name': (string);
  'hash': (string);
  'ttlMs': (string);
  'author': (string);
}
