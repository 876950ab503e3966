// Original file: proto/keeper/v1/agent.proto

import type { AgentBindingList as _keeper_v1_AgentBindingList, AgentBindingList__Output as _keeper_v1_AgentBindingList__Output } from '../../keeper/v1/AgentBindingList.js';
import type { AgentPathList as _keeper_v1_AgentPathList, AgentPathList__Output as _keeper_v1_AgentPathList__Output } from '../../keeper/v1/AgentPathList.js';
import type { Long } from '@grpc/proto-loader';

export interface AgentAbility {
  'features'?: (string)[];
  'users'?: (string)[];
  'defaultUser'?: (string);
  'folders'?: (string)[];
  'bindings'?: (_keeper_v1_AgentBindingList | null);
  'memoryBytes'?: (number | string | Long);
  'data'?: (string)[];
  'exits'?: (_keeper_v1_AgentPathList | null);
  '_defaultUser'?: "defaultUser";
  '_bindings'?: "bindings";
  '_exits'?: "exits";
}

export interface AgentAbility__Output {
  'features': (string)[];
  'users': (string)[];
  'defaultUser'?: (string);
  'folders': (string)[];
  'bindings'?: (_keeper_v1_AgentBindingList__Output | null);
  'memoryBytes': (string);
  'data': (string)[];
  'exits'?: (_keeper_v1_AgentPathList__Output | null);
  '_defaultUser'?: "defaultUser";
  '_bindings'?: "bindings";
  '_exits'?: "exits";
}
