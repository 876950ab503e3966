// Original file: proto/keeper/v1/telemetry.proto

import type { Long } from '@grpc/proto-loader';

export interface ProcessUsage {
  'role'?: (string);
  'name'?: (string);
  'version'?: (string);
  'cpu'?: (number);
  'rssBytes'?: (number | string | Long);
  'lagUs'?: (number);
  'ageMs'?: (number);
  'metricsJson'?: (string);
  'slow'?: (boolean);
  'stallUs'?: (number);
  'heapBytes'?: (number | string | Long);
  'gcPauseUs'?: (number);
  'goroutines'?: (number);
  'mutexWait'?: (number);
}

export interface ProcessUsage__Output {
  'role': (string);
  'name': (string);
  'version': (string);
  'cpu': (number);
  'rssBytes': (string);
  'lagUs': (number);
  'ageMs': (number);
  'metricsJson': (string);
  'slow': (boolean);
  'stallUs': (number);
  'heapBytes': (string);
  'gcPauseUs': (number);
  'goroutines': (number);
  'mutexWait': (number);
}
