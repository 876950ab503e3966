// Original file: proto/keeper/v1/deploy.proto

import type { Long } from '@grpc/proto-loader';

export interface ExitView {
  'wallMs'?: (number | string | Long);
  'reason'?: (string);
}

export interface ExitView__Output {
  'wallMs': (string);
  'reason': (string);
}
