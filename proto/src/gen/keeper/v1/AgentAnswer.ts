// Original file: proto/keeper/v1/agent.proto

import type { AgentLogPage as _keeper_v1_AgentLogPage, AgentLogPage__Output as _keeper_v1_AgentLogPage__Output } from '../../keeper/v1/AgentLogPage.js';
import type { AgentUsageMap as _keeper_v1_AgentUsageMap, AgentUsageMap__Output as _keeper_v1_AgentUsageMap__Output } from '../../keeper/v1/AgentUsageMap.js';
import type { KeptExitList as _keeper_v1_KeptExitList, KeptExitList__Output as _keeper_v1_KeptExitList__Output } from '../../keeper/v1/KeptExitList.js';
import type { Long } from '@grpc/proto-loader';

export interface AgentAnswer {
  'id'?: (string);
  'error'?: (string);
  'logs'?: (_keeper_v1_AgentLogPage | null);
  'usage'?: (_keeper_v1_AgentUsageMap | null);
  'exits'?: (_keeper_v1_KeptExitList | null);
  'wallMs'?: (number | string | Long);
  'kind'?: "error"|"logs"|"usage"|"exits"|"wallMs";
}

export interface AgentAnswer__Output {
  'id': (string);
  'error'?: (string);
  'logs'?: (_keeper_v1_AgentLogPage__Output | null);
  'usage'?: (_keeper_v1_AgentUsageMap__Output | null);
  'exits'?: (_keeper_v1_KeptExitList__Output | null);
  'wallMs'?: (string);
  'kind'?: "error"|"logs"|"usage"|"exits"|"wallMs";
}
