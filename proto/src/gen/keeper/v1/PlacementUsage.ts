// Original file: proto/keeper/v1/deploy.proto

import type { Long } from '@grpc/proto-loader';

export interface PlacementUsage {
  'cpu'?: (number);
  'rssBytes'?: (number | string | Long);
  'descriptors'?: (number);
}

export interface PlacementUsage__Output {
  'cpu': (number);
  'rssBytes': (string);
  'descriptors': (number);
}
