// Original file: proto/keeper/v1/agent.proto

import type { AgentProgram as _keeper_v1_AgentProgram, AgentProgram__Output as _keeper_v1_AgentProgram__Output } from '../../keeper/v1/AgentProgram.js';
import type { AgentJobRules as _keeper_v1_AgentJobRules, AgentJobRules__Output as _keeper_v1_AgentJobRules__Output } from '../../keeper/v1/AgentJobRules.js';
import type { AgentHolder as _keeper_v1_AgentHolder, AgentHolder__Output as _keeper_v1_AgentHolder__Output } from '../../keeper/v1/AgentHolder.js';
import type { ProcessCause as _keeper_v1_ProcessCause, ProcessCause__Output as _keeper_v1_ProcessCause__Output } from '../../keeper/v1/ProcessCause.js';
import type { AgentEnvSecrets as _keeper_v1_AgentEnvSecrets, AgentEnvSecrets__Output as _keeper_v1_AgentEnvSecrets__Output } from '../../keeper/v1/AgentEnvSecrets.js';
import type { Long } from '@grpc/proto-loader';

// Original file: proto/keeper/v1/agent.proto

export const _keeper_v1_AgentOrder_Pin = {
  PIN_UNSPECIFIED: 'PIN_UNSPECIFIED',
  PIN_NEW: 'PIN_NEW',
  PIN_MADE: 'PIN_MADE',
} as const;

export type _keeper_v1_AgentOrder_Pin =
  | 'PIN_UNSPECIFIED'
  | 0
  | 'PIN_NEW'
  | 1
  | 'PIN_MADE'
  | 2

export type _keeper_v1_AgentOrder_Pin__Output = typeof _keeper_v1_AgentOrder_Pin[keyof typeof _keeper_v1_AgentOrder_Pin]

// Original file: proto/keeper/v1/agent.proto

export const _keeper_v1_AgentOrder_Want = {
  WANT_UNSPECIFIED: 'WANT_UNSPECIFIED',
  WANT_RUN: 'WANT_RUN',
  WANT_LEAVE: 'WANT_LEAVE',
  WANT_STOP: 'WANT_STOP',
  WANT_KILL: 'WANT_KILL',
} as const;

export type _keeper_v1_AgentOrder_Want =
  | 'WANT_UNSPECIFIED'
  | 0
  | 'WANT_RUN'
  | 1
  | 'WANT_LEAVE'
  | 2
  | 'WANT_STOP'
  | 3
  | 'WANT_KILL'
  | 4

export type _keeper_v1_AgentOrder_Want__Output = typeof _keeper_v1_AgentOrder_Want[keyof typeof _keeper_v1_AgentOrder_Want]

export interface AgentOrder {
  'path'?: (string);
  'want'?: (_keeper_v1_AgentOrder_Want);
  'generation'?: (number | string | Long);
  'program'?: (_keeper_v1_AgentProgram | null);
  'revision'?: (number | string | Long);
  'isJob'?: (boolean);
  'job'?: (_keeper_v1_AgentJobRules | null);
  'hasSlots'?: (boolean);
  'startMs'?: (number | string | Long);
  'stopMs'?: (number | string | Long);
  'why'?: (string);
  'holder'?: (_keeper_v1_AgentHolder | null);
  'pin'?: (_keeper_v1_AgentOrder_Pin);
  'storeEpoch'?: (number | string | Long);
  'wantsStack'?: (boolean);
  'cause'?: (_keeper_v1_ProcessCause | null);
  'takesCompanion'?: (boolean);
  'startsInSlot'?: (boolean);
  'secrets'?: (_keeper_v1_AgentEnvSecrets | null);
  '_job'?: "job";
  '_holder'?: "holder";
  '_pin'?: "pin";
  '_storeEpoch'?: "storeEpoch";
  '_wantsStack'?: "wantsStack";
  '_cause'?: "cause";
  '_takesCompanion'?: "takesCompanion";
  '_startsInSlot'?: "startsInSlot";
  '_secrets'?: "secrets";
}

export interface AgentOrder__Output {
  'path': (string);
  'want': (_keeper_v1_AgentOrder_Want__Output);
  'generation': (string);
  'program': (_keeper_v1_AgentProgram__Output | null);
  'revision': (string);
  'isJob': (boolean);
  'job'?: (_keeper_v1_AgentJobRules__Output | null);
  'hasSlots': (boolean);
  'startMs': (string);
  'stopMs': (string);
  'why': (string);
  'holder'?: (_keeper_v1_AgentHolder__Output | null);
  'pin'?: (_keeper_v1_AgentOrder_Pin__Output);
  'storeEpoch'?: (string);
  'wantsStack'?: (boolean);
  'cause'?: (_keeper_v1_ProcessCause__Output | null);
  'takesCompanion'?: (boolean);
  'startsInSlot'?: (boolean);
  'secrets'?: (_keeper_v1_AgentEnvSecrets__Output | null);
  '_job'?: "job";
  '_holder'?: "holder";
  '_pin'?: "pin";
  '_storeEpoch'?: "storeEpoch";
  '_wantsStack'?: "wantsStack";
  '_cause'?: "cause";
  '_takesCompanion'?: "takesCompanion";
  '_startsInSlot'?: "startsInSlot";
  '_secrets'?: "secrets";
}
