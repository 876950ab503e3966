// Original file: proto/keeper/v1/telemetry.proto

import type { Long } from '@grpc/proto-loader';

export interface RevisionUsage {
  'revision'?: (number | string | Long);
  'version'?: (string);
  'processes'?: (number);
  'samples'?: (number);
  'cpu'?: (number);
  'rssBytes'?: (number | string | Long);
  'lagUs'?: (number);
  'metricsJson'?: (string);
  'histograms'?: (string)[];
  'stallUs'?: (number);
  'rssGrowthBytes'?: (number | string);
}

export interface RevisionUsage__Output {
  'revision': (string);
  'version': (string);
  'processes': (number);
  'samples': (number);
  'cpu': (number);
  'rssBytes': (string);
  'lagUs': (number);
  'metricsJson': (string);
  'histograms': (string)[];
  'stallUs': (number);
  'rssGrowthBytes': (number);
}
