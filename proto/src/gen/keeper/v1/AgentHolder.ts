// Original file: proto/keeper/v1/agent.proto

import type { AgentHolderSlot as _keeper_v1_AgentHolderSlot, AgentHolderSlot__Output as _keeper_v1_AgentHolderSlot__Output } from '../../keeper/v1/AgentHolderSlot.js';

// Original file: proto/keeper/v1/agent.proto

export const _keeper_v1_AgentHolder_State = {
  STATE_UNSPECIFIED: 'STATE_UNSPECIFIED',
  STATE_JOINED: 'STATE_JOINED',
  STATE_READY: 'STATE_READY',
  STATE_BUSY: 'STATE_BUSY',
} as const;

export type _keeper_v1_AgentHolder_State =
  | 'STATE_UNSPECIFIED'
  | 0
  | 'STATE_JOINED'
  | 1
  | 'STATE_READY'
  | 2
  | 'STATE_BUSY'
  | 3

export type _keeper_v1_AgentHolder_State__Output = typeof _keeper_v1_AgentHolder_State[keyof typeof _keeper_v1_AgentHolder_State]

export interface AgentHolder {
  'session'?: (string);
  'machine'?: (string);
  'pid'?: (number);
  'state'?: (_keeper_v1_AgentHolder_State);
  'slot'?: (_keeper_v1_AgentHolderSlot | null);
  'stopsUnhealthy'?: (boolean);
  '_slot'?: "slot";
  '_stopsUnhealthy'?: "stopsUnhealthy";
}

export interface AgentHolder__Output {
  'session': (string);
  'machine': (string);
  'pid': (number);
  'state': (_keeper_v1_AgentHolder_State__Output);
  'slot'?: (_keeper_v1_AgentHolderSlot__Output | null);
  'stopsUnhealthy'?: (boolean);
  '_slot'?: "slot";
  '_stopsUnhealthy'?: "stopsUnhealthy";
}
