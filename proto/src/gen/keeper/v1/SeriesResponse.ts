// Original file: proto/keeper/v1/telemetry.proto

import type { SeriesPoint as _keeper_v1_SeriesPoint, SeriesPoint__Output as _keeper_v1_SeriesPoint__Output } from '../../keeper/v1/SeriesPoint.js';

export interface SeriesResponse {
  'points'?: (_keeper_v1_SeriesPoint)[];
  'metric'?: (string);
}

export interface SeriesResponse__Output {
  'points': (_keeper_v1_SeriesPoint__Output)[];
  'metric': (string);
}
