// Original file: proto/keeper/v1/calls.proto

import type { ProfileKind as _keeper_v1_ProfileKind, ProfileKind__Output as _keeper_v1_ProfileKind__Output } from '../../keeper/v1/ProfileKind.js';

export interface ProfileOrder {
  'kind'?: (_keeper_v1_ProfileKind);
  'seconds'?: (number);
  'allowLongPause'?: (boolean);
  'routine'?: (boolean);
  'unasked'?: (boolean);
}

export interface ProfileOrder__Output {
  'kind': (_keeper_v1_ProfileKind__Output);
  'seconds': (number);
  'allowLongPause': (boolean);
  'routine': (boolean);
  'unasked': (boolean);
}
