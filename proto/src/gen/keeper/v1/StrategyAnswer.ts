// Original file: proto/keeper/v1/calls.proto

import type { Long } from '@grpc/proto-loader';

export interface StrategyAnswer {
  'id'?: (number | string | Long);
  'names'?: (string)[];
  'reason'?: (string);
  '_reason'?: "reason";
}

export interface StrategyAnswer__Output {
  'id': (string);
  'names': (string)[];
  'reason'?: (string);
  '_reason'?: "reason";
}
