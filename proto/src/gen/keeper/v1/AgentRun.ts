// Original file: proto/keeper/v1/agent.proto

import type { AgentExit as _keeper_v1_AgentExit, AgentExit__Output as _keeper_v1_AgentExit__Output } from '../../keeper/v1/AgentExit.js';
import type { AgentJobReport as _keeper_v1_AgentJobReport, AgentJobReport__Output as _keeper_v1_AgentJobReport__Output } from '../../keeper/v1/AgentJobReport.js';
import type { AgentEndedSession as _keeper_v1_AgentEndedSession, AgentEndedSession__Output as _keeper_v1_AgentEndedSession__Output } from '../../keeper/v1/AgentEndedSession.js';
import type { ProcessCause as _keeper_v1_ProcessCause, ProcessCause__Output as _keeper_v1_ProcessCause__Output } from '../../keeper/v1/ProcessCause.js';
import type { AgentHighMemory as _keeper_v1_AgentHighMemory, AgentHighMemory__Output as _keeper_v1_AgentHighMemory__Output } from '../../keeper/v1/AgentHighMemory.js';
import type { AgentSlotHeir as _keeper_v1_AgentSlotHeir, AgentSlotHeir__Output as _keeper_v1_AgentSlotHeir__Output } from '../../keeper/v1/AgentSlotHeir.js';
import type { Long } from '@grpc/proto-loader';

// Original file: proto/keeper/v1/agent.proto

export const _keeper_v1_AgentRun_State = {
  STATE_UNSPECIFIED: 'STATE_UNSPECIFIED',
  STATE_PLACED: 'STATE_PLACED',
  STATE_FETCHING: 'STATE_FETCHING',
  STATE_FAILED: 'STATE_FAILED',
  STATE_LAUNCHING: 'STATE_LAUNCHING',
  STATE_RUNNING: 'STATE_RUNNING',
  STATE_BACKOFF: 'STATE_BACKOFF',
  STATE_STOPPING: 'STATE_STOPPING',
  STATE_STOPPED: 'STATE_STOPPED',
  STATE_DONE: 'STATE_DONE',
} as const;

export type _keeper_v1_AgentRun_State =
  | 'STATE_UNSPECIFIED'
  | 0
  | 'STATE_PLACED'
  | 1
  | 'STATE_FETCHING'
  | 2
  | 'STATE_FAILED'
  | 3
  | 'STATE_LAUNCHING'
  | 4
  | 'STATE_RUNNING'
  | 5
  | 'STATE_BACKOFF'
  | 6
  | 'STATE_STOPPING'
  | 7
  | 'STATE_STOPPED'
  | 8
  | 'STATE_DONE'
  | 9

export type _keeper_v1_AgentRun_State__Output = typeof _keeper_v1_AgentRun_State[keyof typeof _keeper_v1_AgentRun_State]

export interface AgentRun {
  'path'?: (string);
  'generation'?: (number | string | Long);
  'state'?: (_keeper_v1_AgentRun_State);
  'sinceWallMs'?: (number | string | Long);
  'reason'?: (string);
  'pid'?: (number);
  'version'?: (string);
  'addresses'?: ({[key: string]: string});
  'hasJoined'?: (boolean);
  'credential'?: (string);
  'restarts'?: (number | string | Long);
  'exits'?: (_keeper_v1_AgentExit)[];
  'job'?: (_keeper_v1_AgentJobReport | null);
  'restartFor'?: (string);
  'revision'?: (number | string | Long);
  'keysFault'?: (string);
  'ended'?: (_keeper_v1_AgentEndedSession | null);
  'probeFault'?: (string);
  'cause'?: (_keeper_v1_ProcessCause | null);
  'highMemory'?: (_keeper_v1_AgentHighMemory | null);
  'slotHeir'?: (_keeper_v1_AgentSlotHeir | null);
  'secretsVersion'?: (string);
  '_job'?: "job";
  '_restartFor'?: "restartFor";
  '_revision'?: "revision";
  '_keysFault'?: "keysFault";
  '_ended'?: "ended";
  '_probeFault'?: "probeFault";
  '_cause'?: "cause";
  '_highMemory'?: "highMemory";
  '_slotHeir'?: "slotHeir";
  '_secretsVersion'?: "secretsVersion";
}

export interface AgentRun__Output {
  'path': (string);
  'generation': (string);
  'state': (_keeper_v1_AgentRun_State__Output);
  'sinceWallMs': (string);
  'reason': (string);
  'pid': (number);
  'version': (string);
  'addresses': ({[key: string]: string});
  'hasJoined': (boolean);
  'credential': (string);
  'restarts': (string);
  'exits': (_keeper_v1_AgentExit__Output)[];
  'job'?: (_keeper_v1_AgentJobReport__Output | null);
  'restartFor'?: (string);
  'revision'?: (string);
  'keysFault'?: (string);
  'ended'?: (_keeper_v1_AgentEndedSession__Output | null);
  'probeFault'?: (string);
  'cause'?: (_keeper_v1_ProcessCause__Output | null);
  'highMemory'?: (_keeper_v1_AgentHighMemory__Output | null);
  'slotHeir'?: (_keeper_v1_AgentSlotHeir__Output | null);
  'secretsVersion'?: (string);
  '_job'?: "job";
  '_restartFor'?: "restartFor";
  '_revision'?: "revision";
  '_keysFault'?: "keysFault";
  '_ended'?: "ended";
  '_probeFault'?: "probeFault";
  '_cause'?: "cause";
  '_highMemory'?: "highMemory";
  '_slotHeir'?: "slotHeir";
  '_secretsVersion'?: "secretsVersion";
}
