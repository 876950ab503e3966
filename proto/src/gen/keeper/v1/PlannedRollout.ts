// Original file: proto/keeper/v1/rollout.proto

import type { PlannedStep as _keeper_v1_PlannedStep, PlannedStep__Output as _keeper_v1_PlannedStep__Output } from '../../keeper/v1/PlannedStep.js';
import type { Long } from '@grpc/proto-loader';

export interface PlannedRollout {
  'role'?: (string);
  'steps'?: (_keeper_v1_PlannedStep)[];
  'watchMs'?: (number);
  'restarts'?: (number);
  'restartsAtOnce'?: (number);
  'estimateMs'?: (number | string | Long);
}

export interface PlannedRollout__Output {
  'role': (string);
  'steps': (_keeper_v1_PlannedStep__Output)[];
  'watchMs': (number);
  'restarts': (number);
  'restartsAtOnce': (number);
  'estimateMs': (string);
}
