// Original file: proto/keeper/v1/admin.proto

import type { TouchGroup as _keeper_v1_TouchGroup, TouchGroup__Output as _keeper_v1_TouchGroup__Output } from '../../keeper/v1/TouchGroup.js';

export interface ProcessTouches {
  'groups'?: (_keeper_v1_TouchGroup)[];
}

export interface ProcessTouches__Output {
  'groups': (_keeper_v1_TouchGroup__Output)[];
}
