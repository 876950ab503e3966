// Original file: proto/keeper/v1/session.proto

import type { Sample as _keeper_v1_Sample, Sample__Output as _keeper_v1_Sample__Output } from '../../keeper/v1/Sample.js';
import type { MetricReading as _keeper_v1_MetricReading, MetricReading__Output as _keeper_v1_MetricReading__Output } from '../../keeper/v1/MetricReading.js';

export interface TelemetryBatch {
  'samples'?: (Buffer | Uint8Array | string);
  'list'?: (_keeper_v1_Sample)[];
  'totals'?: (_keeper_v1_MetricReading)[];
}

export interface TelemetryBatch__Output {
  'samples': (Buffer);
  'list': (_keeper_v1_Sample__Output)[];
  'totals': (_keeper_v1_MetricReading__Output)[];
}
