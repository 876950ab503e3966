// Original file: proto/keeper/v1/deploy.proto

import type { Long } from '@grpc/proto-loader';

export interface ChangeHostResponse {
  'processes'?: (number);
  'verdictRevision'?: (number | string | Long);
}

export interface ChangeHostResponse__Output {
  'processes': (number);
  'verdictRevision': (string);
}
