// Original file: proto/keeper/v1/telemetry.proto

import type { Long } from '@grpc/proto-loader';

export interface SeriesPoint {
  'wallMs'?: (number | string | Long);
  'cpu'?: (number);
  'rssBytes'?: (number | string | Long);
  'lagUs'?: (number);
  'metric'?: (number | string);
  'stallUs'?: (number);
  'first'?: (boolean);
  'noMetric'?: (boolean);
  'heapBytes'?: (number | string | Long);
  'gcPauseUs'?: (number);
  'goroutines'?: (number);
  'mutexWait'?: (number);
}

export interface SeriesPoint__Output {
  'wallMs': (string);
  'cpu': (number);
  'rssBytes': (string);
  'lagUs': (number);
  'metric': (number);
  'stallUs': (number);
  'first': (boolean);
  'noMetric': (boolean);
  'heapBytes': (string);
  'gcPauseUs': (number);
  'goroutines': (number);
  'mutexWait': (number);
}
