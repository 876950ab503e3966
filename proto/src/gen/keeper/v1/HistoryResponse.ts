// Original file: proto/keeper/v1/admin.proto

import type { HistoryEntry as _keeper_v1_HistoryEntry, HistoryEntry__Output as _keeper_v1_HistoryEntry__Output } from '../../keeper/v1/HistoryEntry.js';
import type { Long } from '@grpc/proto-loader';

export interface HistoryResponse {
  'entries'?: (_keeper_v1_HistoryEntry)[];
  'oldSinceMs'?: (number | string | Long);
}

export interface HistoryResponse__Output {
  'entries': (_keeper_v1_HistoryEntry__Output)[];
  'oldSinceMs': (string);
}
