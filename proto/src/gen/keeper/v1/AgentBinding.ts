// Original file: proto/keeper/v1/agent.proto


// Original file: proto/keeper/v1/agent.proto

export const _keeper_v1_AgentBinding_Kind = {
  KIND_UNSPECIFIED: 'KIND_UNSPECIFIED',
  KIND_USER: 'KIND_USER',
  KIND_FOLDER: 'KIND_FOLDER',
} as const;

export type _keeper_v1_AgentBinding_Kind =
  | 'KIND_UNSPECIFIED'
  | 0
  | 'KIND_USER'
  | 1
  | 'KIND_FOLDER'
  | 2

export type _keeper_v1_AgentBinding_Kind__Output = typeof _keeper_v1_AgentBinding_Kind[keyof typeof _keeper_v1_AgentBinding_Kind]

export interface AgentBinding {
  'kind'?: (_keeper_v1_AgentBinding_Kind);
  'name'?: (string);
  'roles'?: (string)[];
}

export interface AgentBinding__Output {
  'kind': (_keeper_v1_AgentBinding_Kind__Output);
  'name': (string);
  'roles': (string)[];
}
