// Original file: proto/keeper/v1/telemetry.proto

import type { Long } from '@grpc/proto-loader';

export interface SeriesLoss {
  'member'?: (string);
  'fromMs'?: (number | string | Long);
  'untilMs'?: (number | string | Long);
  'cause'?: (string);
}

export interface SeriesLoss__Output {
  'member': (string);
  'fromMs': (string);
  'untilMs': (string);
  'cause': (string);
}
