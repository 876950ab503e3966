// Original file: proto/keeper/v1/calls.proto

import type { StrategyQuestion as _keeper_v1_StrategyQuestion, StrategyQuestion__Output as _keeper_v1_StrategyQuestion__Output } from '../../keeper/v1/StrategyQuestion.js';
import type { Long } from '@grpc/proto-loader';

export interface StrategyAsk {
  'id'?: (number | string | Long);
  'question'?: (_keeper_v1_StrategyQuestion | null);
}

export interface StrategyAsk__Output {
  'id': (string);
  'question': (_keeper_v1_StrategyQuestion__Output | null);
}
