// Original file: proto/keeper/v1/problems.proto

import type { Long } from '@grpc/proto-loader';

export interface ProblemConfig {
  'wanted'?: (number | string | Long);
  'runs'?: (number | string | Long);
  'of'?: (number);
}

export interface ProblemConfig__Output {
  'wanted': (string);
  'runs': (string);
  'of': (number);
}
