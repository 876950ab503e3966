// Original file: proto/keeper/v1/access.proto

import type { Long } from '@grpc/proto-loader';

export interface TokenView {
  'name'?: (string);
  'state'?: (string);
  'author'?: (string);
  'createdMs'?: (number | string | Long);
  'endsMs'?: (number | string | Long);
}

export interface TokenView__Output {
  'name': (string);
  'state': (string);
  'author': (string);
  'createdMs': (string);
  'endsMs': (string);
}
