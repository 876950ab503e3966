// Original file: proto/keeper/v1/deploy.proto

import type { Long } from '@grpc/proto-loader';

export interface RestartResponse {
  'processes'?: (string)[];
  'verdictRevision'?: (number | string | Long);
}

export interface RestartResponse__Output {
  'processes': (string)[];
  'verdictRevision': (string);
}
