// Original file: proto/keeper/v1/deploy.proto

import type { ProcessCause as _keeper_v1_ProcessCause, ProcessCause__Output as _keeper_v1_ProcessCause__Output } from '../../keeper/v1/ProcessCause.js';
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
  'endCause'?: (_keeper_v1_ProcessCause | null);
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
  'endCause': (_keeper_v1_ProcessCause__Output | null);
}
