// Original file: proto/keeper/v1/agent.proto

import type { Long } from '@grpc/proto-loader';

// Original file: proto/keeper/v1/agent.proto

export const _keeper_v1_AgentQuestion_Kind = {
  KIND_UNSPECIFIED: 'KIND_UNSPECIFIED',
  KIND_LOGS: 'KIND_LOGS',
  KIND_USAGE: 'KIND_USAGE',
  KIND_REPORT: 'KIND_REPORT',
  KIND_DELETE_DATA: 'KIND_DELETE_DATA',
  KIND_EXITS: 'KIND_EXITS',
  KIND_START: 'KIND_START',
  KIND_CLOCK: 'KIND_CLOCK',
} as const;

export type _keeper_v1_AgentQuestion_Kind =
  | 'KIND_UNSPECIFIED'
  | 0
  | 'KIND_LOGS'
  | 1
  | 'KIND_USAGE'
  | 2
  | 'KIND_REPORT'
  | 3
  | 'KIND_DELETE_DATA'
  | 4
  | 'KIND_EXITS'
  | 5
  | 'KIND_START'
  | 6
  | 'KIND_CLOCK'
  | 7

export type _keeper_v1_AgentQuestion_Kind__Output = typeof _keeper_v1_AgentQuestion_Kind[keyof typeof _keeper_v1_AgentQuestion_Kind]

export interface AgentQuestion {
  'kind'?: (_keeper_v1_AgentQuestion_Kind);
  'path'?: (string);
  'lines'?: (number | string | Long);
  'cursor'?: (string);
  '_path'?: "path";
  '_lines'?: "lines";
  '_cursor'?: "cursor";
}

export interface AgentQuestion__Output {
  'kind': (_keeper_v1_AgentQuestion_Kind__Output);
  'path'?: (string);
  'lines'?: (string);
  'cursor'?: (string);
  '_path'?: "path";
  '_lines'?: "lines";
  '_cursor'?: "cursor";
}
