// Original file: proto/keeper/v1/operations.proto

import type { InstanceView as _keeper_v1_InstanceView, InstanceView__Output as _keeper_v1_InstanceView__Output } from '../../keeper/v1/InstanceView.js';
import type { ProcessView as _keeper_v1_ProcessView, ProcessView__Output as _keeper_v1_ProcessView__Output } from '../../keeper/v1/ProcessView.js';
import type { PlacementView as _keeper_v1_PlacementView, PlacementView__Output as _keeper_v1_PlacementView__Output } from '../../keeper/v1/PlacementView.js';
import type { ProcessUsage as _keeper_v1_ProcessUsage, ProcessUsage__Output as _keeper_v1_ProcessUsage__Output } from '../../keeper/v1/ProcessUsage.js';
import type { ProcessHealth as _keeper_v1_ProcessHealth, ProcessHealth__Output as _keeper_v1_ProcessHealth__Output } from '../../keeper/v1/ProcessHealth.js';
import type { ProcessStatus as _keeper_v1_ProcessStatus, ProcessStatus__Output as _keeper_v1_ProcessStatus__Output } from '../../keeper/v1/ProcessStatus.js';

export interface ProcessEntry {
  'role'?: (string);
  'name'?: (string);
  'session'?: (_keeper_v1_InstanceView | null);
  'life'?: (_keeper_v1_ProcessView | null);
  'placement'?: (_keeper_v1_PlacementView | null);
  'usage'?: (_keeper_v1_ProcessUsage | null);
  'fenced'?: (_keeper_v1_InstanceView | null);
  'health'?: (_keeper_v1_ProcessHealth | null);
  'status'?: (_keeper_v1_ProcessStatus | null);
}

export interface ProcessEntry__Output {
  'role': (string);
  'name': (string);
  'session': (_keeper_v1_InstanceView__Output | null);
  'life': (_keeper_v1_ProcessView__Output | null);
  'placement': (_keeper_v1_PlacementView__Output | null);
  'usage': (_keeper_v1_ProcessUsage__Output | null);
  'fenced': (_keeper_v1_InstanceView__Output | null);
  'health': (_keeper_v1_ProcessHealth__Output | null);
  'status': (_keeper_v1_ProcessStatus__Output | null);
}
