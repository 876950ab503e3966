// Original file: proto/keeper/v1/admin.proto

import type { PathChange as _keeper_v1_PathChange, PathChange__Output as _keeper_v1_PathChange__Output } from '../../keeper/v1/PathChange.js';
import type { SecretChange as _keeper_v1_SecretChange, SecretChange__Output as _keeper_v1_SecretChange__Output } from '../../keeper/v1/SecretChange.js';
import type { Difference as _keeper_v1_Difference, Difference__Output as _keeper_v1_Difference__Output } from '../../keeper/v1/Difference.js';
import type { ChangeVerdict as _keeper_v1_ChangeVerdict, ChangeVerdict__Output as _keeper_v1_ChangeVerdict__Output } from '../../keeper/v1/ChangeVerdict.js';
import type { Long } from '@grpc/proto-loader';

export interface HistoryEntry {
  'revision'?: (number | string | Long);
  'author'?: (string);
  'reason'?: (string);
  'source'?: (string);
  'action'?: (string);
  'wallMs'?: (number | string | Long);
  'removed'?: (boolean);
  'changeSet'?: (string);
  'hash'?: (string);
  'file'?: (string);
  'fileHash'?: (string);
  'approvedBy'?: (string);
  'paths'?: (_keeper_v1_PathChange)[];
  'pathsTotal'?: (number);
  'fileHashes'?: (string)[];
  'secretChanges'?: (_keeper_v1_SecretChange)[];
  'diff'?: (_keeper_v1_Difference | null);
  'fromRevision'?: (number | string | Long);
  'verdict'?: (_keeper_v1_ChangeVerdict | null);
  'reverted'?: (boolean);
  'approvedReason'?: (string);
}

export interface HistoryEntry__Output {
  'revision': (string);
  'author': (string);
  'reason': (string);
  'source': (string);
  'action': (string);
  'wallMs': (string);
  'removed': (boolean);
  'changeSet': (string);
  'hash': (string);
  'file': (string);
  'fileHash': (string);
  'approvedBy': (string);
  'paths': (_keeper_v1_PathChange__Output)[];
  'pathsTotal': (number);
  'fileHashes': (string)[];
  'secretChanges': (_keeper_v1_SecretChange__Output)[];
  'diff': (_keeper_v1_Difference__Output | null);
  'fromRevision': (string);
  'verdict': (_keeper_v1_ChangeVerdict__Output | null);
  'reverted': (boolean);
  'approvedReason': (string);
}
