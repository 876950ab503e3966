// Original file: proto/keeper/v1/operations.proto

import type { CommandView as _keeper_v1_CommandView, CommandView__Output as _keeper_v1_CommandView__Output } from '../../keeper/v1/CommandView.js';
import type { ServedCommand as _keeper_v1_ServedCommand, ServedCommand__Output as _keeper_v1_ServedCommand__Output } from '../../keeper/v1/ServedCommand.js';

export interface CommandsResponse {
  'commands'?: (_keeper_v1_CommandView)[];
  'served'?: (_keeper_v1_ServedCommand)[];
  'unreachableMembers'?: (string)[];
}

export interface CommandsResponse__Output {
  'commands': (_keeper_v1_CommandView__Output)[];
  'served': (_keeper_v1_ServedCommand__Output)[];
  'unreachableMembers': (string)[];
}
