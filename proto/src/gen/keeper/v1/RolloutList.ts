// Original file: proto/keeper/v1/rollout.proto

import type { RolloutView as _keeper_v1_RolloutView, RolloutView__Output as _keeper_v1_RolloutView__Output } from '../../keeper/v1/RolloutView.js';
import type { WatchView as _keeper_v1_WatchView, WatchView__Output as _keeper_v1_WatchView__Output } from '../../keeper/v1/WatchView.js';

export interface RolloutList {
  'rollouts'?: (_keeper_v1_RolloutView)[];
  'watches'?: (_keeper_v1_WatchView)[];
}

export interface RolloutList__Output {
  'rollouts': (_keeper_v1_RolloutView__Output)[];
  'watches': (_keeper_v1_WatchView__Output)[];
}
