// Original file: proto/keeper/v1/telemetry.proto

import type { Long } from '@grpc/proto-loader';

export interface KeptProfileView {
  'id'?: (string);
  'instance'?: (string);
  'wallMs'?: (number | string | Long);
  'revision'?: (number | string | Long);
  'kind'?: (string);
  'purpose'?: (string);
  'problem'?: (string);
  'version'?: (string);
  'amount'?: (number | string);
}

export interface KeptProfileView__Output {
  'id': (string);
  'instance': (string);
  'wallMs': (string);
  'revision': (string);
  'kind': (string);
  'purpose': (string);
  'problem': (string);
  'version': (string);
  'amount': (number);
}
