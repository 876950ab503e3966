// Original file: proto/keeper/v1/telemetry.proto

import type { Long } from '@grpc/proto-loader';

export interface ProfilingOff {
  'author'?: (string);
  'reason'?: (string);
  'wallMs'?: (number | string | Long);
}

export interface ProfilingOff__Output {
  'author': (string);
  'reason': (string);
  'wallMs': (string);
}
