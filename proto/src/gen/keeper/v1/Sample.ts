// Original file: proto/keeper/v1/session.proto

import type { MetricReading as _keeper_v1_MetricReading, MetricReading__Output as _keeper_v1_MetricReading__Output } from '../../keeper/v1/MetricReading.js';
import type { Long } from '@grpc/proto-loader';

export interface Sample {
  'cpu'?: (number);
  'rssBytes'?: (number | string | Long);
  'lagUs'?: (number);
  'metrics'?: (Buffer | Uint8Array | string);
  'stallUs'?: (number);
  'stallAgoMs'?: (number);
  'readings'?: (_keeper_v1_MetricReading)[];
  'heapBytes'?: (number | string | Long);
  'gcPauseUs'?: (number);
  'goroutines'?: (number);
  'mutexWait'?: (number);
}

export interface Sample__Output {
  'cpu': (number);
  'rssBytes': (string);
  'lagUs': (number);
  'metrics': (Buffer);
  'stallUs': (number);
  'stallAgoMs': (number);
  'readings': (_keeper_v1_MetricReading__Output)[];
  'heapBytes': (string);
  'gcPauseUs': (number);
  'goroutines': (number);
  'mutexWait': (number);
}
