// Original file: proto/keeper/v1/session.proto

import type { HistogramBucket as _keeper_v1_HistogramBucket, HistogramBucket__Output as _keeper_v1_HistogramBucket__Output } from '../../keeper/v1/HistogramBucket.js';

export interface Histogram {
  'buckets'?: (_keeper_v1_HistogramBucket)[];
}

export interface Histogram__Output {
  'buckets': (_keeper_v1_HistogramBucket__Output)[];
}
