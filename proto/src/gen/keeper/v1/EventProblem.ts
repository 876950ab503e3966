// Original file: proto/keeper/v1/calls.proto

import type { Long } from '@grpc/proto-loader';

export interface EventProblem {
  'kind'?: (string);
  'subject'?: (string);
  'title'?: (string);
  'sinceMs'?: (number | string | Long);
  'endedMs'?: (number | string | Long);
  'processes'?: (string)[];
  'count'?: (number);
  '_endedMs'?: "endedMs";
}

export interface EventProblem__Output {
  'kind': (string);
  'subject': (string);
  'title': (string);
  'sinceMs': (string);
  'endedMs'?: (string);
  'processes': (string)[];
  'count': (number);
  '_endedMs'?: "endedMs";
}
