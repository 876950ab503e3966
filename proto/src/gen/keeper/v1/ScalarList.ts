// Original file: proto/keeper/v1/agent.proto

import type { Scalar as _keeper_v1_Scalar, Scalar__Output as _keeper_v1_Scalar__Output } from '../../keeper/v1/Scalar.js';

export interface ScalarList {
  'items'?: (_keeper_v1_Scalar)[];
}

export interface ScalarList__Output {
  'items': (_keeper_v1_Scalar__Output)[];
}
