// Original file: proto/keeper/v1/operations.proto

import type { ProcessEntry as _keeper_v1_ProcessEntry, ProcessEntry__Output as _keeper_v1_ProcessEntry__Output } from '../../keeper/v1/ProcessEntry.js';
import type { RoleSummary as _keeper_v1_RoleSummary, RoleSummary__Output as _keeper_v1_RoleSummary__Output } from '../../keeper/v1/RoleSummary.js';
import type { Long } from '@grpc/proto-loader';

export interface ProcessList {
  'processes'?: (_keeper_v1_ProcessEntry)[];
  'unreachableMembers'?: (string)[];
  'membersWithoutUsage'?: (string)[];
  'roles'?: (_keeper_v1_RoleSummary)[];
  'oldSinceMs'?: (number | string | Long);
}

export interface ProcessList__Output {
  'processes': (_keeper_v1_ProcessEntry__Output)[];
  'unreachableMembers': (string)[];
  'membersWithoutUsage': (string)[];
  'roles': (_keeper_v1_RoleSummary__Output)[];
  'oldSinceMs': (string);
}
