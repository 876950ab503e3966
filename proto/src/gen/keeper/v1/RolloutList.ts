// Original file: proto/keeper/v1/rollout.proto

import type { RolloutView as _keeper_v1_RolloutView, RolloutView__Output as _keeper_v1_RolloutView__Output } from '../../keeper/v1/RolloutView.js';

export interface RolloutList {
  'rollouts'?: (_keeper_v1_RolloutView)[];
}

export interface RolloutList__Output {
  'rollouts': (_keeper_v1_RolloutView__Output)[];
}
