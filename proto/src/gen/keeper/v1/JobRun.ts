// Original file: proto/keeper/v1/deploy.proto

import type { Long } from '@grpc/proto-loader';

export interface JobRun {
  'role'?: (string);
  'name'?: (string);
  'firingMs'?: (number | string | Long);
  'cause'?: (string);
  'host'?: (string);
  'attempts'?: (number);
  'startedMs'?: (number | string | Long);
  'endedMs'?: (number | string | Long);
  'result'?: (string);
  'reason'?: (string);
  'skipped'?: (number);
}

export interface JobRun__Output {
  'role': (string);
  'name': (string);
  'firingMs': (string);
  'cause': (string);
  'host': (string);
  'attempts': (number);
  'startedMs': (string);
  'endedMs': (string);
  'result': (string);
  'reason': (string);
  'skipped': (number);
}
