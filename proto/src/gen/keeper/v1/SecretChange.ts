// Original file: proto/keeper/v1/admin.proto

import type { ChangeVerdict as _keeper_v1_ChangeVerdict, ChangeVerdict__Output as _keeper_v1_ChangeVerdict__Output } from '../../keeper/v1/ChangeVerdict.js';
import type { Long } from '@grpc/proto-loader';

export interface SecretChange {
  'name'?: (string);
  'version'?: (number | string | Long);
  'revision'?: (number | string | Long);
  'changeSet'?: (string);
  'author'?: (string);
  'reason'?: (string);
  'action'?: (string);
  'wallMs'?: (number | string | Long);
  'verdict'?: (_keeper_v1_ChangeVerdict | null);
}

export interface SecretChange__Output {
  'name': (string);
  'version': (string);
  'revision': (string);
  'changeSet': (string);
  'author': (string);
  'reason': (string);
  'action': (string);
  'wallMs': (string);
  'verdict': (_keeper_v1_ChangeVerdict__Output | null);
}
