// Original file: proto/keeper/v1/session.proto

import type { TypeKind as _keeper_v1_TypeKind, TypeKind__Output as _keeper_v1_TypeKind__Output } from '../../keeper/v1/TypeKind.js';
import type { TypeField as _keeper_v1_TypeField, TypeField__Output as _keeper_v1_TypeField__Output } from '../../keeper/v1/TypeField.js';

export interface TypeNode {
  'kind'?: (_keeper_v1_TypeKind);
  'fields'?: (_keeper_v1_TypeField)[];
  'element'?: (number);
  'inferred'?: (boolean);
}

export interface TypeNode__Output {
  'kind': (_keeper_v1_TypeKind__Output);
  'fields': (_keeper_v1_TypeField__Output)[];
  'element': (number);
  'inferred': (boolean);
}
