// Original file: proto/keeper/v1/telemetry.proto

import type { Long } from '@grpc/proto-loader';

export interface SeriesConfig {
  'name'?: (string);
  'revision'?: (number | string | Long);
  'wantedRevision'?: (number | string | Long);
  'state'?: (string);
  'reason'?: (string);
}

export interface SeriesConfig__Output {
  'name': (string);
  'revision': (string);
  'wantedRevision': (string);
  'state': (string);
  'reason': (string);
}
