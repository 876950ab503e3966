// Original file: proto/keeper/v1/rollout.proto

import type { ChangeVerdict as _keeper_v1_ChangeVerdict, ChangeVerdict__Output as _keeper_v1_ChangeVerdict__Output } from '../../keeper/v1/ChangeVerdict.js';
import type { Long } from '@grpc/proto-loader';

export interface WatchView {
  'revision'?: (number | string | Long);
  'changeSet'?: (string);
  'author'?: (string);
  'wallMs'?: (number | string | Long);
  'names'?: (string)[];
  'verdict'?: (_keeper_v1_ChangeVerdict | null);
}

export interface WatchView__Output {
  'revision': (string);
  'changeSet': (string);
  'author': (string);
  'wallMs': (string);
  'names': (string)[];
  'verdict': (_keeper_v1_ChangeVerdict__Output | null);
}
