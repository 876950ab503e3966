// Original file: proto/keeper/v1/agent.proto

import type { AgentBindingList as _keeper_v1_AgentBindingList, AgentBindingList__Output as _keeper_v1_AgentBindingList__Output } from '../../keeper/v1/AgentBindingList.js';
import type { Long } from '@grpc/proto-loader';

export interface AgentAbility {
  'features'?: (string)[];
  'users'?: (string)[];
  'defaultUser'?: (string);
  'folders'?: (string)[];
  'bindings'?: (_keeper_v1_AgentBindingList | null);
  'memoryBytes'?: (number | string | Long);
  'data'?: (string)[];
  '_defaultUser'?: "defaultUser";
  '_bindings'?: "bindings";
}

export interface AgentAbility__Output {
  'features': (string)[];
  'users': (string)[];
  'defaultUser'?: (string);
  'folders': (string)[];
  'bindings'?: (_keeper_v1_AgentBindingList__Output | null);
  'memoryBytes': (string);
  'data': (string)[];
  '_defaultUser'?: "defaultUser";
  '_bindings'?: "bindings";
}
