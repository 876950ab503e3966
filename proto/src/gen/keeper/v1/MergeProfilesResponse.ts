// Original file: proto/keeper/v1/telemetry.proto

import type { ProcessProfile as _keeper_v1_ProcessProfile, ProcessProfile__Output as _keeper_v1_ProcessProfile__Output } from '../../keeper/v1/ProcessProfile.js';
import type { KeptProfileView as _keeper_v1_KeptProfileView, KeptProfileView__Output as _keeper_v1_KeptProfileView__Output } from '../../keeper/v1/KeptProfileView.js';

export interface MergeProfilesResponse {
  'profile'?: (Buffer | Uint8Array | string);
  'before'?: (_keeper_v1_ProcessProfile)[];
  'pprof'?: (Buffer | Uint8Array | string);
  'merged'?: (_keeper_v1_KeptProfileView)[];
  'kept'?: (number);
  'processes'?: (number);
  'ofOtherLanguage'?: (number);
  'unreadable'?: (number);
  'unreachableMembers'?: (string)[];
}

export interface MergeProfilesResponse__Output {
  'profile': (Buffer);
  'before': (_keeper_v1_ProcessProfile__Output)[];
  'pprof': (Buffer);
  'merged': (_keeper_v1_KeptProfileView__Output)[];
  'kept': (number);
  'processes': (number);
  'ofOtherLanguage': (number);
  'unreadable': (number);
  'unreachableMembers': (string)[];
}
