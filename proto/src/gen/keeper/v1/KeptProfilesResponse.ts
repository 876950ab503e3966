// Original file: proto/keeper/v1/telemetry.proto

import type { KeptProfileView as _keeper_v1_KeptProfileView, KeptProfileView__Output as _keeper_v1_KeptProfileView__Output } from '../../keeper/v1/KeptProfileView.js';

export interface KeptProfilesResponse {
  'profiles'?: (_keeper_v1_KeptProfileView)[];
  'offBy'?: (string);
  'unreachableMembers'?: (string)[];
  'more'?: (boolean);
}

export interface KeptProfilesResponse__Output {
  'profiles': (_keeper_v1_KeptProfileView__Output)[];
  'offBy': (string);
  'unreachableMembers': (string)[];
  'more': (boolean);
}
