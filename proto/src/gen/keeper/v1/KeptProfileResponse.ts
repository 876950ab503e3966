// Original file: proto/keeper/v1/telemetry.proto

import type { KeptProfileView as _keeper_v1_KeptProfileView, KeptProfileView__Output as _keeper_v1_KeptProfileView__Output } from '../../keeper/v1/KeptProfileView.js';
import type { ProcessProfile as _keeper_v1_ProcessProfile, ProcessProfile__Output as _keeper_v1_ProcessProfile__Output } from '../../keeper/v1/ProcessProfile.js';

export interface KeptProfileResponse {
  'info'?: (_keeper_v1_KeptProfileView | null);
  'profile'?: (Buffer | Uint8Array | string);
  'before'?: (_keeper_v1_ProcessProfile)[];
  'unreachableMembers'?: (string)[];
  'pprof'?: (Buffer | Uint8Array | string);
}

export interface KeptProfileResponse__Output {
  'info': (_keeper_v1_KeptProfileView__Output | null);
  'profile': (Buffer);
  'before': (_keeper_v1_ProcessProfile__Output)[];
  'unreachableMembers': (string)[];
  'pprof': (Buffer);
}
