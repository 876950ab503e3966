// Original file: proto/keeper/v1/agent.proto

import type { Long } from '@grpc/proto-loader';

// Original file: proto/keeper/v1/agent.proto

export const _keeper_v1_ProcessCause_Kind = {
  KIND_UNSPECIFIED: 'KIND_UNSPECIFIED',
  KIND_OTHER: 'KIND_OTHER',
  KIND_EXITED: 'KIND_EXITED',
  KIND_SIGNALLED: 'KIND_SIGNALLED',
  KIND_EXIT_LOST: 'KIND_EXIT_LOST',
  KIND_MEMORY_LIMIT: 'KIND_MEMORY_LIMIT',
  KIND_STOP_TIMEOUT: 'KIND_STOP_TIMEOUT',
  KIND_SLOT_LOST: 'KIND_SLOT_LOST',
  KIND_LATE: 'KIND_LATE',
  KIND_JOB_TIMEOUT: 'KIND_JOB_TIMEOUT',
  KIND_PORT_TAKEN: 'KIND_PORT_TAKEN',
  KIND_NAME_TAKEN: 'KIND_NAME_TAKEN',
  KIND_STOPPED_ON_HOST: 'KIND_STOPPED_ON_HOST',
  KIND_STOPPED_BY_OPERATOR: 'KIND_STOPPED_BY_OPERATOR',
  KIND_HOST_SHUTDOWN: 'KIND_HOST_SHUTDOWN',
  KIND_UNHEALTHY: 'KIND_UNHEALTHY',
  KIND_NOT_ADMITTED: 'KIND_NOT_ADMITTED',
  KIND_BACKGROUND: 'KIND_BACKGROUND',
} as const;

export type _keeper_v1_ProcessCause_Kind =
  | 'KIND_UNSPECIFIED'
  | 0
  | 'KIND_OTHER'
  | 1
  | 'KIND_EXITED'
  | 2
  | 'KIND_SIGNALLED'
  | 3
  | 'KIND_EXIT_LOST'
  | 4
  | 'KIND_MEMORY_LIMIT'
  | 5
  | 'KIND_STOP_TIMEOUT'
  | 6
  | 'KIND_SLOT_LOST'
  | 7
  | 'KIND_LATE'
  | 8
  | 'KIND_JOB_TIMEOUT'
  | 9
  | 'KIND_PORT_TAKEN'
  | 10
  | 'KIND_NAME_TAKEN'
  | 11
  | 'KIND_STOPPED_ON_HOST'
  | 12
  | 'KIND_STOPPED_BY_OPERATOR'
  | 13
  | 'KIND_HOST_SHUTDOWN'
  | 14
  | 'KIND_UNHEALTHY'
  | 15
  | 'KIND_NOT_ADMITTED'
  | 16
  | 'KIND_BACKGROUND'
  | 17

export type _keeper_v1_ProcessCause_Kind__Output = typeof _keeper_v1_ProcessCause_Kind[keyof typeof _keeper_v1_ProcessCause_Kind]

export interface ProcessCause {
  'kind'?: (_keeper_v1_ProcessCause_Kind);
  'exitCode'?: (number);
  'signal'?: (string);
  'limitMs'?: (number | string | Long);
  'limitBytes'?: (number | string | Long);
  'ageMs'?: (number | string | Long);
  'peakBytes'?: (number | string | Long);
  'port'?: (number);
  'pid'?: (number);
  '_exitCode'?: "exitCode";
  '_signal'?: "signal";
  '_limitMs'?: "limitMs";
  '_limitBytes'?: "limitBytes";
  '_ageMs'?: "ageMs";
  '_peakBytes'?: "peakBytes";
  '_port'?: "port";
  '_pid'?: "pid";
}

export interface ProcessCause__Output {
  'kind': (_keeper_v1_ProcessCause_Kind__Output);
  'exitCode'?: (number);
  'signal'?: (string);
  'limitMs'?: (string);
  'limitBytes'?: (string);
  'ageMs'?: (string);
  'peakBytes'?: (string);
  'port'?: (number);
  'pid'?: (number);
  '_exitCode'?: "exitCode";
  '_signal'?: "signal";
  '_limitMs'?: "limitMs";
  '_limitBytes'?: "limitBytes";
  '_ageMs'?: "ageMs";
  '_peakBytes'?: "peakBytes";
  '_port'?: "port";
  '_pid'?: "pid";
}
