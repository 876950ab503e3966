// Original file: proto/keeper/v1/changes.proto

import type { LedgerRow as _keeper_v1_LedgerRow, LedgerRow__Output as _keeper_v1_LedgerRow__Output } from '../../keeper/v1/LedgerRow.js';
import type { Settling as _keeper_v1_Settling, Settling__Output as _keeper_v1_Settling__Output } from '../../keeper/v1/Settling.js';
import type { UnbridgedNode as _keeper_v1_UnbridgedNode, UnbridgedNode__Output as _keeper_v1_UnbridgedNode__Output } from '../../keeper/v1/UnbridgedNode.js';
import type { ChangeVerdict as _keeper_v1_ChangeVerdict, ChangeVerdict__Output as _keeper_v1_ChangeVerdict__Output } from '../../keeper/v1/ChangeVerdict.js';
import type { Long } from '@grpc/proto-loader';

export interface FollowView {
  'processes'?: (number);
  'applied'?: (number);
  'rejected'?: (number);
  'failed'?: (number);
  'away'?: (number);
  'unknown'?: (number);
  'pending'?: (number);
  'waiting'?: (number);
  'ended'?: (boolean);
  'enough'?: (boolean);
  'missing'?: (_keeper_v1_LedgerRow)[];
  'unreachableMembers'?: (string)[];
  'revision'?: (number | string | Long);
  'settling'?: (_keeper_v1_Settling | null);
  'written'?: (number);
  'signalled'?: (number);
  'joining'?: (number);
  'unbridged'?: (_keeper_v1_UnbridgedNode)[];
  'needsRestart'?: (number);
  'verdict'?: (_keeper_v1_ChangeVerdict | null);
  'unchanged'?: (number);
}

export interface FollowView__Output {
  'processes': (number);
  'applied': (number);
  'rejected': (number);
  'failed': (number);
  'away': (number);
  'unknown': (number);
  'pending': (number);
  'waiting': (number);
  'ended': (boolean);
  'enough': (boolean);
  'missing': (_keeper_v1_LedgerRow__Output)[];
  'unreachableMembers': (string)[];
  'revision': (string);
  'settling': (_keeper_v1_Settling__Output | null);
  'written': (number);
  'signalled': (number);
  'joining': (number);
  'unbridged': (_keeper_v1_UnbridgedNode__Output)[];
  'needsRestart': (number);
  'verdict': (_keeper_v1_ChangeVerdict__Output | null);
  'unchanged': (number);
}
