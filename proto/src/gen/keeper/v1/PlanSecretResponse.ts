// Original file: proto/keeper/v1/secrets.proto

import type { Long } from '@grpc/proto-loader';

export interface PlanSecretResponse {
  'revision'?: (number | string | Long);
  'isLive'?: (boolean);
}

export interface PlanSecretResponse__Output {
  'revision': (string);
  'isLive': (boolean);
}
