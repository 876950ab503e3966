// Original file: proto/keeper/v1/telemetry.proto

import type { SeriesPoint as _keeper_v1_SeriesPoint, SeriesPoint__Output as _keeper_v1_SeriesPoint__Output } from '../../keeper/v1/SeriesPoint.js';
import type { SeriesLoss as _keeper_v1_SeriesLoss, SeriesLoss__Output as _keeper_v1_SeriesLoss__Output } from '../../keeper/v1/SeriesLoss.js';
import type { SeriesConfig as _keeper_v1_SeriesConfig, SeriesConfig__Output as _keeper_v1_SeriesConfig__Output } from '../../keeper/v1/SeriesConfig.js';
import type { Long } from '@grpc/proto-loader';

export interface SeriesResponse {
  'points'?: (_keeper_v1_SeriesPoint)[];
  'metric'?: (string);
  'unreachableMembers'?: (string)[];
  'losses'?: (_keeper_v1_SeriesLoss)[];
  'startsMs'?: (number | string | Long)[];
  'configs'?: (_keeper_v1_SeriesConfig)[];
  'configsMs'?: (number | string | Long);
  'lagMeasured'?: (boolean);
}

export interface SeriesResponse__Output {
  'points': (_keeper_v1_SeriesPoint__Output)[];
  'metric': (string);
  'unreachableMembers': (string)[];
  'losses': (_keeper_v1_SeriesLoss__Output)[];
  'startsMs': (string)[];
  'configs': (_keeper_v1_SeriesConfig__Output)[];
  'configsMs': (string);
  'lagMeasured': (boolean);
}
