// Original file: proto/keeper/v1/problems.proto

import type { Long } from '@grpc/proto-loader';

export interface ProblemSuspect {
  'revision'?: (number | string | Long);
  'wallMs'?: (number | string | Long);
  'action'?: (string);
  'author'?: (string);
  'reason'?: (string);
  'name'?: (string);
  'others'?: (number);
  'reachedMs'?: (number | string | Long);
}

export interface ProblemSuspect__Output {
  'revision': (string);
  'wallMs': (string);
  'action': (string);
  'author': (string);
  'reason': (string);
  'name': (string);
  'others': (number);
  'reachedMs': (string);
}
