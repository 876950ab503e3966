// Original file: proto/keeper/v1/session.proto

import type { Histogram as _keeper_v1_Histogram, Histogram__Output as _keeper_v1_Histogram__Output } from '../../keeper/v1/Histogram.js';

export interface MetricReading {
  'name'?: (string);
  'value'?: (number | string);
  'rate'?: (number | string);
  'histogram'?: (_keeper_v1_Histogram | null);
  'fault'?: (string);
  'kind'?: "value"|"rate"|"histogram"|"fault";
}

export interface MetricReading__Output {
  'name': (string);
  'value'?: (number);
  'rate'?: (number);
  'histogram'?: (_keeper_v1_Histogram__Output | null);
  'fault'?: (string);
  'kind'?: "value"|"rate"|"histogram"|"fault";
}
