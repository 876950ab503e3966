// Original file: proto/keeper/v1/calls.proto

import type { StrategyAsk as _keeper_v1_StrategyAsk, StrategyAsk__Output as _keeper_v1_StrategyAsk__Output } from '../../keeper/v1/StrategyAsk.js';
import type { HandlerTask as _keeper_v1_HandlerTask, HandlerTask__Output as _keeper_v1_HandlerTask__Output } from '../../keeper/v1/HandlerTask.js';

export interface HandlersWork {
  'fault'?: (string);
  'ask'?: (_keeper_v1_StrategyAsk | null);
  'task'?: (_keeper_v1_HandlerTask | null);
  'kind'?: "fault"|"ask"|"task";
}

export interface HandlersWork__Output {
  'fault'?: (string);
  'ask'?: (_keeper_v1_StrategyAsk__Output | null);
  'task'?: (_keeper_v1_HandlerTask__Output | null);
  'kind'?: "fault"|"ask"|"task";
}
