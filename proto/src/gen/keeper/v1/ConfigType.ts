// Original file: proto/keeper/v1/session.proto

import type { TypeNode as _keeper_v1_TypeNode, TypeNode__Output as _keeper_v1_TypeNode__Output } from '../../keeper/v1/TypeNode.js';

export interface ConfigType {
  'nodes'?: (_keeper_v1_TypeNode)[];
}

export interface ConfigType__Output {
  'nodes': (_keeper_v1_TypeNode__Output)[];
}
