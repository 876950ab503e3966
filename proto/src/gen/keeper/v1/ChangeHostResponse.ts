// Original file: proto/keeper/v1/deploy.proto

import type { Long } from '@grpc/proto-loader';

export interface ChangeHostResponse {
  'processes'?: (number);
  'order'?: (number | string | Long);
}

export interface ChangeHostResponse__Output {
  'processes': (number);
  'order': (string);
}
