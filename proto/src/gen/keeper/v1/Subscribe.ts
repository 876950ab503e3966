// Original file: proto/keeper/v1/session.proto

import type { HeldConfig as _keeper_v1_HeldConfig, HeldConfig__Output as _keeper_v1_HeldConfig__Output } from '../../keeper/v1/HeldConfig.js';
import type { ConfigTypes as _keeper_v1_ConfigTypes, ConfigTypes__Output as _keeper_v1_ConfigTypes__Output } from '../../keeper/v1/ConfigTypes.js';
import type { Long } from '@grpc/proto-loader';

export interface Subscribe {
  'id'?: (number | string | Long);
  'names'?: (string)[];
  'cancel'?: (string)[];
  'held'?: (_keeper_v1_HeldConfig)[];
  'types'?: (_keeper_v1_ConfigTypes)[];
}

export interface Subscribe__Output {
  'id': (string);
  'names': (string)[];
  'cancel': (string)[];
  'held': (_keeper_v1_HeldConfig__Output)[];
  'types': (_keeper_v1_ConfigTypes__Output)[];
}
