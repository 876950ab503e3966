// Original file: proto/keeper/v1/calls.proto

import type { ChosenInstance as _keeper_v1_ChosenInstance, ChosenInstance__Output as _keeper_v1_ChosenInstance__Output } from '../../keeper/v1/ChosenInstance.js';

export interface StrategyChoice {
  'instances'?: (_keeper_v1_ChosenInstance)[];
}

export interface StrategyChoice__Output {
  'instances': (_keeper_v1_ChosenInstance__Output)[];
}
