// Original file: proto/keeper/v1/control.proto

import type { ConfigDelta as _keeper_v1_ConfigDelta, ConfigDelta__Output as _keeper_v1_ConfigDelta__Output } from '../../keeper/v1/ConfigDelta.js';
import type { SecretChange as _keeper_v1_SecretChange, SecretChange__Output as _keeper_v1_SecretChange__Output } from '../../keeper/v1/SecretChange.js';
import type { ChangeVerdict as _keeper_v1_ChangeVerdict, ChangeVerdict__Output as _keeper_v1_ChangeVerdict__Output } from '../../keeper/v1/ChangeVerdict.js';
import type { Long } from '@grpc/proto-loader';

export interface ChangeSetView {
  'revision'?: (number | string | Long);
  'id'?: (string);
  'names'?: (string)[];
  'removed'?: (string)[];
  'author'?: (string);
  'reason'?: (string);
  'source'?: (string);
  'action'?: (string);
  'wallMs'?: (number | string | Long);
  'approvedBy'?: (string);
  'approvedReason'?: (string);
  'deltas'?: (_keeper_v1_ConfigDelta)[];
  'secret'?: (_keeper_v1_SecretChange | null);
  'undoneBy'?: (string);
  'undone'?: (boolean);
  'waveEnded'?: (boolean);
  'rolloutRestored'?: (boolean);
  'isRevert'?: (boolean);
  'verdict'?: (_keeper_v1_ChangeVerdict | null);
  'isKept'?: (boolean);
  'isDoubted'?: (boolean);
}

export interface ChangeSetView__Output {
  'revision': (string);
  'id': (string);
  'names': (string)[];
  'removed': (string)[];
  'author': (string);
  'reason': (string);
  'source': (string);
  'action': (string);
  'wallMs': (string);
  'approvedBy': (string);
  'approvedReason': (string);
  'deltas': (_keeper_v1_ConfigDelta__Output)[];
  'secret': (_keeper_v1_SecretChange__Output | null);
  'undoneBy': (string);
  'undone': (boolean);
  'waveEnded': (boolean);
  'rolloutRestored': (boolean);
  'isRevert': (boolean);
  'verdict': (_keeper_v1_ChangeVerdict__Output | null);
  'isKept': (boolean);
  'isDoubted': (boolean);
}
