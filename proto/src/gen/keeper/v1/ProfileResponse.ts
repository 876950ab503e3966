// Original file: proto/keeper/v1/telemetry.proto

import type { ProcessProfile as _keeper_v1_ProcessProfile, ProcessProfile__Output as _keeper_v1_ProcessProfile__Output } from '../../keeper/v1/ProcessProfile.js';

export interface ProfileResponse {
  'profiles'?: (_keeper_v1_ProcessProfile)[];
  'processes'?: (number);
  'before'?: (_keeper_v1_ProcessProfile)[];
  'unreachableMembers'?: (string)[];
}

export interface ProfileResponse__Output {
  'profiles': (_keeper_v1_ProcessProfile__Output)[];
  'processes': (number);
  'before': (_keeper_v1_ProcessProfile__Output)[];
  'unreachableMembers': (string)[];
}
