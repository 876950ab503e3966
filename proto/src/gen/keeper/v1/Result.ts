// Original file: proto/keeper/v1/session.proto

import type { Status as _keeper_v1_Status, Status__Output as _keeper_v1_Status__Output } from '../../keeper/v1/Status.js';
import type { KvWatchResponse as _keeper_v1_KvWatchResponse, KvWatchResponse__Output as _keeper_v1_KvWatchResponse__Output } from '../../keeper/v1/KvWatchResponse.js';
import type { LockGrant as _keeper_v1_LockGrant, LockGrant__Output as _keeper_v1_LockGrant__Output } from '../../keeper/v1/LockGrant.js';
import type { StrategyChoice as _keeper_v1_StrategyChoice, StrategyChoice__Output as _keeper_v1_StrategyChoice__Output } from '../../keeper/v1/StrategyChoice.js';
import type { CommandAnswers as _keeper_v1_CommandAnswers, CommandAnswers__Output as _keeper_v1_CommandAnswers__Output } from '../../keeper/v1/CommandAnswers.js';
import type { HandlersWork as _keeper_v1_HandlersWork, HandlersWork__Output as _keeper_v1_HandlersWork__Output } from '../../keeper/v1/HandlersWork.js';
import type { AgentMessage as _keeper_v1_AgentMessage, AgentMessage__Output as _keeper_v1_AgentMessage__Output } from '../../keeper/v1/AgentMessage.js';
import type { AgentLoginAnswer as _keeper_v1_AgentLoginAnswer, AgentLoginAnswer__Output as _keeper_v1_AgentLoginAnswer__Output } from '../../keeper/v1/AgentLoginAnswer.js';
import type { ProcessStack as _keeper_v1_ProcessStack, ProcessStack__Output as _keeper_v1_ProcessStack__Output } from '../../keeper/v1/ProcessStack.js';
import type { Long } from '@grpc/proto-loader';

export interface Result {
  'id'?: (number | string | Long);
  'error'?: (_keeper_v1_Status | null);
  'value'?: (Buffer | Uint8Array | string);
  'more'?: (boolean);
  'kvWatch'?: (_keeper_v1_KvWatchResponse | null);
  'lockAcquire'?: (_keeper_v1_LockGrant | null);
  'discoverAsk'?: (_keeper_v1_StrategyChoice | null);
  'commandRun'?: (_keeper_v1_CommandAnswers | null);
  'handlersServe'?: (_keeper_v1_HandlersWork | null);
  'agentFollow'?: (_keeper_v1_AgentMessage | null);
  'agentLogin'?: (_keeper_v1_AgentLoginAnswer | null);
  'agentStack'?: (_keeper_v1_ProcessStack | null);
  'response'?: "kvWatch"|"lockAcquire"|"discoverAsk"|"commandRun"|"handlersServe"|"agentFollow"|"agentLogin"|"agentStack";
}

export interface Result__Output {
  'id': (string);
  'error': (_keeper_v1_Status__Output | null);
  'value': (Buffer);
  'more': (boolean);
  'kvWatch'?: (_keeper_v1_KvWatchResponse__Output | null);
  'lockAcquire'?: (_keeper_v1_LockGrant__Output | null);
  'discoverAsk'?: (_keeper_v1_StrategyChoice__Output | null);
  'commandRun'?: (_keeper_v1_CommandAnswers__Output | null);
  'handlersServe'?: (_keeper_v1_HandlersWork__Output | null);
  'agentFollow'?: (_keeper_v1_AgentMessage__Output | null);
  'agentLogin'?: (_keeper_v1_AgentLoginAnswer__Output | null);
  'agentStack'?: (_keeper_v1_ProcessStack__Output | null);
  'response'?: "kvWatch"|"lockAcquire"|"discoverAsk"|"commandRun"|"handlersServe"|"agentFollow"|"agentLogin"|"agentStack";
}
