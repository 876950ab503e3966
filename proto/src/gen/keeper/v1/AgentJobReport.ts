// Original file: proto/keeper/v1/agent.proto

import type { ProcessCause as _keeper_v1_ProcessCause, ProcessCause__Output as _keeper_v1_ProcessCause__Output } from '../../keeper/v1/ProcessCause.js';
import type { Long } from '@grpc/proto-loader';

// Original file: proto/keeper/v1/agent.proto

export const _keeper_v1_AgentJobReport_Result = {
  RESULT_UNSPECIFIED: 'RESULT_UNSPECIFIED',
  RESULT_SUCCEEDED: 'RESULT_SUCCEEDED',
  RESULT_FAILED: 'RESULT_FAILED',
  RESULT_TIMED_OUT: 'RESULT_TIMED_OUT',
  RESULT_UNKNOWN: 'RESULT_UNKNOWN',
} as const;

export type _keeper_v1_AgentJobReport_Result =
  | 'RESULT_UNSPECIFIED'
  | 0
  | 'RESULT_SUCCEEDED'
  | 1
  | 'RESULT_FAILED'
  | 2
  | 'RESULT_TIMED_OUT'
  | 3
  | 'RESULT_UNKNOWN'
  | 4

export type _keeper_v1_AgentJobReport_Result__Output = typeof _keeper_v1_AgentJobReport_Result[keyof typeof _keeper_v1_AgentJobReport_Result]

export interface AgentJobReport {
  'attempts'?: (number | string | Long);
  'failures'?: (number | string | Long);
  'startedWallMs'?: (number | string | Long);
  'endedWallMs'?: (number | string | Long);
  'reason'?: (string);
  'hasTimedOut'?: (boolean);
  'result'?: (_keeper_v1_AgentJobReport_Result);
  'cause'?: (_keeper_v1_ProcessCause | null);
  'unstarted'?: (number | string | Long);
  '_endedWallMs'?: "endedWallMs";
  '_hasTimedOut'?: "hasTimedOut";
  '_result'?: "result";
  '_cause'?: "cause";
  '_unstarted'?: "unstarted";
}

export interface AgentJobReport__Output {
  'attempts': (string);
  'failures': (string);
  'startedWallMs': (string);
  'endedWallMs'?: (string);
  'reason': (string);
  'hasTimedOut'?: (boolean);
  'result'?: (_keeper_v1_AgentJobReport_Result__Output);
  'cause'?: (_keeper_v1_ProcessCause__Output | null);
  'unstarted'?: (string);
  '_endedWallMs'?: "endedWallMs";
  '_hasTimedOut'?: "hasTimedOut";
  '_result'?: "result";
  '_cause'?: "cause";
  '_unstarted'?: "unstarted";
}
