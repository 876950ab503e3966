// Original file: proto/keeper/v1/agent.proto

import type { Scalar as _keeper_v1_Scalar, Scalar__Output as _keeper_v1_Scalar__Output } from '../../keeper/v1/Scalar.js';

export interface ScalarMap {
  'items'?: ({[key: string]: _keeper_v1_Scalar});
}

export interface ScalarMap__Output {
  'items': ({[key: string]: _keeper_v1_Scalar__Output});
}
