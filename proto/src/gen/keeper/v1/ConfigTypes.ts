// Original file: proto/keeper/v1/session.proto

import type { ConfigType as _keeper_v1_ConfigType, ConfigType__Output as _keeper_v1_ConfigType__Output } from '../../keeper/v1/ConfigType.js';

export interface ConfigTypes {
  'name'?: (string);
  'types'?: (_keeper_v1_ConfigType)[];
}

export interface ConfigTypes__Output {
  'name': (string);
  'types': (_keeper_v1_ConfigType__Output)[];
}
