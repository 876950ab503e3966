// Original file: proto/keeper/v1/admin.proto

import type { Status as _keeper_v1_Status, Status__Output as _keeper_v1_Status__Output } from '../../keeper/v1/Status.js';

export interface ConfirmSnapshotResponse {
  'failure'?: (_keeper_v1_Status | null);
}

export interface ConfirmSnapshotResponse__Output {
  'failure': (_keeper_v1_Status__Output | null);
}
