// Original file: proto/keeper/v1/operations.proto

import type { ProcessEntry as _keeper_v1_ProcessEntry, ProcessEntry__Output as _keeper_v1_ProcessEntry__Output } from '../../keeper/v1/ProcessEntry.js';

export interface ProcessList {
  'processes'?: (_keeper_v1_ProcessEntry)[];
  'unreachableMembers'?: (string)[];
  'membersWithoutUsage'?: (string)[];
}

export interface ProcessList__Output {
  'processes': (_keeper_v1_ProcessEntry__Output)[];
  'unreachableMembers': (string)[];
  'membersWithoutUsage': (string)[];
}
