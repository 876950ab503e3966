// Original file: proto/keeper/v1/session.proto

import type { KvWatchRequest as _keeper_v1_KvWatchRequest, KvWatchRequest__Output as _keeper_v1_KvWatchRequest__Output } from '../../keeper/v1/KvWatchRequest.js';
import type { LockAcquire as _keeper_v1_LockAcquire, LockAcquire__Output as _keeper_v1_LockAcquire__Output } from '../../keeper/v1/LockAcquire.js';
import type { LockRelease as _keeper_v1_LockRelease, LockRelease__Output as _keeper_v1_LockRelease__Output } from '../../keeper/v1/LockRelease.js';
import type { LifeHidden as _keeper_v1_LifeHidden, LifeHidden__Output as _keeper_v1_LifeHidden__Output } from '../../keeper/v1/LifeHidden.js';
import type { ProfilePart as _keeper_v1_ProfilePart, ProfilePart__Output as _keeper_v1_ProfilePart__Output } from '../../keeper/v1/ProfilePart.js';
import type { StrategyQuestion as _keeper_v1_StrategyQuestion, StrategyQuestion__Output as _keeper_v1_StrategyQuestion__Output } from '../../keeper/v1/StrategyQuestion.js';
import type { CommandRun as _keeper_v1_CommandRun, CommandRun__Output as _keeper_v1_CommandRun__Output } from '../../keeper/v1/CommandRun.js';
import type { HandlersServe as _keeper_v1_HandlersServe, HandlersServe__Output as _keeper_v1_HandlersServe__Output } from '../../keeper/v1/HandlersServe.js';
import type { HandlersDone as _keeper_v1_HandlersDone, HandlersDone__Output as _keeper_v1_HandlersDone__Output } from '../../keeper/v1/HandlersDone.js';
import type { StrategyAnswer as _keeper_v1_StrategyAnswer, StrategyAnswer__Output as _keeper_v1_StrategyAnswer__Output } from '../../keeper/v1/StrategyAnswer.js';
import type { AgentFollow as _keeper_v1_AgentFollow, AgentFollow__Output as _keeper_v1_AgentFollow__Output } from '../../keeper/v1/AgentFollow.js';
import type { AgentReport as _keeper_v1_AgentReport, AgentReport__Output as _keeper_v1_AgentReport__Output } from '../../keeper/v1/AgentReport.js';
import type { AgentDrain as _keeper_v1_AgentDrain, AgentDrain__Output as _keeper_v1_AgentDrain__Output } from '../../keeper/v1/AgentDrain.js';
import type { AgentLogin as _keeper_v1_AgentLogin, AgentLogin__Output as _keeper_v1_AgentLogin__Output } from '../../keeper/v1/AgentLogin.js';
import type { AgentAnswer as _keeper_v1_AgentAnswer, AgentAnswer__Output as _keeper_v1_AgentAnswer__Output } from '../../keeper/v1/AgentAnswer.js';
import type { AgentStack as _keeper_v1_AgentStack, AgentStack__Output as _keeper_v1_AgentStack__Output } from '../../keeper/v1/AgentStack.js';
import type { Long } from '@grpc/proto-loader';

export interface Call {
  'id'?: (number | string | Long);
  'method'?: (string);
  'body'?: (Buffer | Uint8Array | string);
  'cancel'?: (boolean);
  'kvWatch'?: (_keeper_v1_KvWatchRequest | null);
  'lockAcquire'?: (_keeper_v1_LockAcquire | null);
  'lockRelease'?: (_keeper_v1_LockRelease | null);
  'lifeHidden'?: (_keeper_v1_LifeHidden | null);
  'profilePart'?: (_keeper_v1_ProfilePart | null);
  'discoverAsk'?: (_keeper_v1_StrategyQuestion | null);
  'commandRun'?: (_keeper_v1_CommandRun | null);
  'handlersServe'?: (_keeper_v1_HandlersServe | null);
  'handlersDone'?: (_keeper_v1_HandlersDone | null);
  'strategyAnswer'?: (_keeper_v1_StrategyAnswer | null);
  'agentFollow'?: (_keeper_v1_AgentFollow | null);
  'agentReport'?: (_keeper_v1_AgentReport | null);
  'agentDrain'?: (_keeper_v1_AgentDrain | null);
  'agentLogin'?: (_keeper_v1_AgentLogin | null);
  'agentAnswer'?: (_keeper_v1_AgentAnswer | null);
  'agentStack'?: (_keeper_v1_AgentStack | null);
  'request'?: "kvWatch"|"lockAcquire"|"lockRelease"|"lifeHidden"|"profilePart"|"discoverAsk"|"commandRun"|"handlersServe"|"handlersDone"|"strategyAnswer"|"agentFollow"|"agentReport"|"agentDrain"|"agentLogin"|"agentAnswer"|"agentStack";
}

export interface Call__Output {
  'id': (string);
  'method': (string);
  'body': (Buffer);
  'cancel': (boolean);
  'kvWatch'?: (_keeper_v1_KvWatchRequest__Output | null);
  'lockAcquire'?: (_keeper_v1_LockAcquire__Output | null);
  'lockRelease'?: (_keeper_v1_LockRelease__Output | null);
  'lifeHidden'?: (_keeper_v1_LifeHidden__Output | null);
  'profilePart'?: (_keeper_v1_ProfilePart__Output | null);
  'discoverAsk'?: (_keeper_v1_StrategyQuestion__Output | null);
  'commandRun'?: (_keeper_v1_CommandRun__Output | null);
  'handlersServe'?: (_keeper_v1_HandlersServe__Output | null);
  'handlersDone'?: (_keeper_v1_HandlersDone__Output | null);
  'strategyAnswer'?: (_keeper_v1_StrategyAnswer__Output | null);
  'agentFollow'?: (_keeper_v1_AgentFollow__Output | null);
  'agentReport'?: (_keeper_v1_AgentReport__Output | null);
  'agentDrain'?: (_keeper_v1_AgentDrain__Output | null);
  'agentLogin'?: (_keeper_v1_AgentLogin__Output | null);
  'agentAnswer'?: (_keeper_v1_AgentAnswer__Output | null);
  'agentStack'?: (_keeper_v1_AgentStack__Output | null);
  'request'?: "kvWatch"|"lockAcquire"|"lockRelease"|"lifeHidden"|"profilePart"|"discoverAsk"|"commandRun"|"handlersServe"|"handlersDone"|"strategyAnswer"|"agentFollow"|"agentReport"|"agentDrain"|"agentLogin"|"agentAnswer"|"agentStack";
}
