// Original file: proto/keeper/v1/telemetry.proto

import type { ProcessUsage as _keeper_v1_ProcessUsage, ProcessUsage__Output as _keeper_v1_ProcessUsage__Output } from '../../keeper/v1/ProcessUsage.js';
import type { ProfilingOff as _keeper_v1_ProfilingOff, ProfilingOff__Output as _keeper_v1_ProfilingOff__Output } from '../../keeper/v1/ProfilingOff.js';

export interface UsageResponse {
  'processes'?: (_keeper_v1_ProcessUsage)[];
  'unreachableMembers'?: (string)[];
  'profilingOff'?: (_keeper_v1_ProfilingOff | null);
}

export interface UsageResponse__Output {
  'processes': (_keeper_v1_ProcessUsage__Output)[];
  'unreachableMembers': (string)[];
  'profilingOff': (_keeper_v1_ProfilingOff__Output | null);
}
