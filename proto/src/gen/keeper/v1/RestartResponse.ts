// Original file: proto/keeper/v1/deploy.proto

import type { Long } from '@grpc/proto-loader';

export interface RestartResponse {
  'processes'?: (string)[];
  'order'?: (number | string | Long);
}

export interface RestartResponse__Output {
  'processes': (string)[];
  'order': (string);
}
